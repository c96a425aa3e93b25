import type { Logger } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import type { Connector } from '../sdk/connector.ts';
import type { ConfigStore } from '../storage/config-store.ts';
import { type TaskId, taskKey, transactionalId, withoutZombies } from '../storage/connector-record.ts';

const FENCE_MS_MAX = 10_000;
/** Each outage that begins within a transaction takes one batch id until it ends. */
const BATCH_IDS = 8;
/** A stuck batch id never answers, and delays the start of its task by this time. */
const ABORT_MS_MAX = 3000;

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
    const ids = Array.from({ length: taskCount }, (_, task) => transactionalId(groupId, { connector, task }, epoch));
    await Promise.all(ids.map((id) => fence(client, id)));
  }
  await configs.update(connector, (current) => withoutZombies(current, zombies));
}

/** Aborts the open transaction of an id, and lets its producer begin no other. @throws MoldauError */
export async function fence(client: Client, id: string, signal?: AbortSignal): Promise<void> {
  const producer = client.producer({ transactionalId: id, deliveryTimeoutMs: FENCE_MS_MAX });
  try {
    // In a cluster without transactions, no task with such an id has ever written.
    await unlessError(
      'UNSUPPORTED_VERSION',
      producer.transaction(() => undefined, signal && { signal }),
    );
  } finally {
    await producer.close();
  }
}

/** Returns the further transactional ids of a task with transactions. They fence nobody, so they need no epoch. */
export function batchIds(groupId: string, id: TaskId, connector: Connector | undefined): string[] {
  const length = connector?.type === 'source' && connector.isolatesOutages ? BATCH_IDS : 0;
  return Array.from({ length }, (_, index) => `${groupId}/${taskKey(id)}/batch-${index}`);
}

/**
 * Aborts the open transactions of batch ids, and returns the ids that the cluster denies. A failure is only logged: readers
 * then wait for the transaction's timeout.
 */
export async function abortBatches(client: Client, ids: readonly string[], logger: Logger): Promise<string[]> {
  const denied: string[] = [];
  const abort = (id: string): Promise<void> =>
    fence(client, id, AbortSignal.timeout(ABORT_MS_MAX)).catch((error: unknown) => {
      if (!(error instanceof MoldauError)) throw error;
      if (error.code === 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED') denied.push(id);
      logger.info('connect.batch_id_skipped', { id, reason: error.message });
    });
  await Promise.all(ids.map(abort));
  return denied;
}
