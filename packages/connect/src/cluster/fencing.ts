import type { Client } from '@moldau/client';
import type { ConfigStore } from '../storage/config-store.ts';
import { transactionalId, withoutZombies } from '../storage/connector-record.ts';

/**
 * Fences the producers of a connector's earlier tasks, which may have read the same source partitions. Their ids have
 * another epoch, so any worker may do this at any time without harm to the present tasks. @throws MoldauError
 */
export async function fenceZombies(
  { client, configs, groupId }: { readonly client: Client; readonly configs: ConfigStore; readonly groupId: string },
  connector: string,
): Promise<void> {
  const { zombies } = configs.get(connector);
  if (zombies.length === 0) return;
  for (const { epoch, taskCount } of zombies) {
    const fence = async (task: number): Promise<void> => {
      const producer = client.producer({ transactionalId: transactionalId(groupId, { connector, task }, epoch) });
      await producer.transaction(() => undefined).finally(() => producer.close());
    };
    await Promise.all(Array.from({ length: taskCount }, (_, task) => fence(task)));
  }
  await configs.update(connector, (current) => withoutZombies(current, zombies));
}
