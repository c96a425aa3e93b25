import { MoldauError } from '@moldau/client';
import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type RestartSpec = Extract<FaultSpec, { kind: 'restart' }>;

/** Stops the nodes cleanly, which moves leadership first, and starts them again at once. */
export async function restart({ node }: RestartSpec, context: FaultContext): Promise<void> {
  const names = await context.victims(node);
  context.begins(`clean restart of ${names.join(', ')}`);
  await Promise.all(names.map((name) => restartNode(name, context)));
}

/** Restarts each node in turn, as in an upgrade: controllers first, and each node as soon as the controllers allow it. */
export async function rollingRestart(what: 'clean restart' | 'upgrade', context: FaultContext): Promise<void> {
  const all = context.nodes.all.filter(({ name }) => !context.spared.includes(name));
  context.begins(`${what} of ${all.map(({ name }) => name).join(', ')}, one after the other`);
  for (const { name, id } of all) {
    await untilMayStop(id, context);
    await restartNode(name, context);
  }
  await context.untilInSync();
}

async function untilMayStop(nodeId: number, context: FaultContext): Promise<void> {
  const admin = context.client.admin();
  let reasons: readonly string[] = [];
  const isAllowed = async (): Promise<boolean> => {
    const response = await admin.mayStop(nodeId);
    reasons = response.reasons;
    return response.allowed;
  };
  try {
    await context.until(isAllowed, () => `node ${nodeId} to be allowed to stop (${reasons.join('; ')})`);
  } catch (error) {
    // The Kafka protocol does not have the question.
    if (!(error instanceof MoldauError && error.code === 'UNSUPPORTED_VERSION')) throw error;
    await context.untilInSync();
  }
}

async function restartNode(name: string, { nodes }: FaultContext): Promise<void> {
  await nodes.stop(name);
  await nodes.start(name);
  await nodes.untilReady(name);
}
