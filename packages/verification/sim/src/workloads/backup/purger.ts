import type { Ports } from '@moldau/base';
import { type Client, string } from '@moldau/client';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { Machine } from '../../world/machine.ts';
import { PURGED_TOPIC } from '../../world/topics.ts';
import { ACT_CODES } from '../administrator.ts';
import { COORDINATOR_CODES, clientMachine, expectMoldauError } from '../client-machine.ts';
import type { WorkloadContext } from '../context.ts';

const CALL = { timeoutMs: 3_000 };
const WAIT_MS_MAX = 3_000;
const CODES = ['OUTCOME_UNKNOWN', ...COORDINATOR_CODES] as const;
const PLACE = { topic: PURGED_TOPIC, partition: 0 };

/** During the passes of each point, it writes a record, commits its end, and deletes those before it, as streams do. */
export function purgerMachine(context: WorkloadContext): Machine<Client> {
  return clientMachine(context.world, 'purger', (client, ports) => {
    run(context, client, ports).catch((error: unknown) => context.world.fail(error));
  });
}

async function run(context: WorkloadContext, client: Client, { timers }: Ports): Promise<void> {
  const { world } = context;
  const [admin, producer] = [client.admin(), client.producer({ value: string(), lingerMs: 0 })];
  const known = world.ghost.partition(partitionKey(world.ghost.topicIds.get(PURGED_TOPIC) ?? '', 0));
  const tolerate = (error: unknown): unknown => expectMoldauError(world, error, [...ACT_CODES, ...CODES]);
  const purge = async (): Promise<void> => {
    const { offset } = await producer.send(PURGED_TOPIC, { value: `purged at ${world.nowMs}` });
    await admin.alterGroupOffsets('purger', [{ ...PLACE, offset: offset + 1n }], CALL);
    if (offset <= 0n) return;
    known?.deletionAsked(Number(offset), world.nowMs);
    // It waits for the end of the point.
    admin.deleteRecords([{ ...PLACE, before: offset }], CALL).catch(tolerate);
  };
  while (context.loading) {
    await purge().catch(tolerate);
    await world.bucket?.steps.after('mark', timers, WAIT_MS_MAX);
  }
}
