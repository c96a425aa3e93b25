import { present, type TopicId } from '@moldau/base';
import type { Admin, ClientErrorCode } from '@moldau/client';
import { TIERED_DELETION_CODES } from '../workloads/administrator.ts';
import { COORDINATOR_CODES } from '../workloads/client-machine.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import type { Stage } from './stage.ts';

export const CALL = { timeoutMs: 5_000 };

/** Repeats a request of the operator until it succeeds, or until the metadata shows that an earlier attempt has. */
export async function insistOn(
  stage: Stage,
  name: string,
  request: (admin: Admin) => Promise<unknown>,
  { isDone, codes }: { readonly isDone?: () => boolean; readonly codes?: readonly ClientErrorCode[] } = {},
): Promise<void> {
  await stage.errand(name, ({ client, insist }) =>
    insist(async () => isDone?.() || (await request(client.admin()).then(() => true)), codes),
  );
}

/** Deletes a topic so that its name can be used again. Returns its id. */
export async function deleteTopic(stage: Stage, name: string): Promise<TopicId> {
  const { world } = stage;
  const topicId = present(world.ghost.topicIds.get(name), 'the id of a topic to delete');
  world.ghost.markDeletionRequested(name);
  await insistOn(stage, 'deleter', (admin) => admin.deleteTopics([name], CALL), {
    isDone: () => partitionsOfTopic(world, name).length === 0,
    codes: ['UNKNOWN_TOPIC_OR_PARTITION', ...TIERED_DELETION_CODES, ...COORDINATOR_CODES],
  });
  world.ghost.markDeleted(name);
  return topicId;
}
