import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';
import { whileEach } from './while-each.ts';

type FreezeSpec = Extract<FaultSpec, { kind: 'freeze' }>;

/** Suspends the nodes, which keeps their connections open, and lets them continue. */
export async function freeze({ node, forMs }: FreezeSpec, context: FaultContext): Promise<void> {
  const { nodes } = context;
  const names = await context.victims(node);
  context.begins(`${names.join(', ')} frozen`);
  await whileEach(names, { cause: nodes.freeze, revert: nodes.thaw }, async () => {
    await context.pause(forMs);
    // With all brokers frozen, no partition is acknowledged before they continue.
    if (node !== 'all-brokers') await context.untilHeard();
    context.repairs(`${names.join(', ')} running again`);
  });
}
