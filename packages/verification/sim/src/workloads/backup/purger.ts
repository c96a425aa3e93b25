import type { Client } from '@moldau/client';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { Machine } from '../../world/machine.ts';
import { ACT_CODES } from '../administrator.ts';
import { clientMachine, expectMoldauError } from '../client-machine.ts';
import type { WorkloadContext } from '../context.ts';

const CALL = { timeoutMs: 3_000 };
const WAIT_MS_MAX = 3_000;

/** Commits the end of a temporary topic and deletes the records before it, as streams do, while a point is cut. */
export function purgerMachine(context: WorkloadContext): Machine<Client> {
  const { world, topics } = context;
  const { ghost } = world;
  const purge = async (client: Client, topic: string): Promise<void> => {
    const known = ghost.partition(partitionKey(ghost.topicIds.get(topic) ?? '', 0));
    if (known === undefined) return;
    const offset = BigInt(known.committedEnd);
    await client.admin().alterGroupOffsets('purger', [{ topic, partition: 0, offset }], CALL);
    known.deletionAsked(Number(offset), world.nowMs);
    await client.admin().deleteRecords([{ topic, partition: 0, before: offset }], CALL);
  };
  return clientMachine(world, 'purger', (client, { timers }) => {
    const run = async (): Promise<void> => {
      while (context.loading) {
        await world.bucket?.steps.after('mark', timers, WAIT_MS_MAX);
        const topic = topics.names().find((name) => name.startsWith('passing-'));
        if (topic !== undefined && context.loading)
          await purge(client, topic).catch((error: unknown) => expectMoldauError(world, error, ACT_CODES));
      }
    };
    run().catch((error: unknown) => world.fail(error));
  });
}
