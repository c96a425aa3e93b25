import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';
import { whileEach } from './while-each.ts';

type KillSpec = Extract<FaultSpec, { kind: 'kill' }>;

/** Kills the nodes with kill -9, and starts them again. */
export async function kill({ node, downMs }: KillSpec, context: FaultContext): Promise<void> {
  const { nodes } = context;
  const names = await context.victims(node);
  context.begins(`kill -9 of ${names.map((name) => `${name} (${nodes.whereIs(name)})`).join(', ')}`);
  await whileEach(names, { cause: nodes.kill, revert: nodes.start }, async () => {
    // Without any broker, no partition is acknowledged before the restart.
    if (node !== 'all-brokers') await context.untilHeard();
    await context.pause(downMs);
    if (node !== 'all-brokers') context.repairs(`start of ${names.join(', ')}`);
  });
  await Promise.all(names.map(nodes.untilReady));
}
