import type { ErrorCode } from '@moldau/base';
import { alterReplicaLogDirs } from '@moldau/kafka-protocol';
import { topicByName } from '@moldau/metadata';
import type { KafkaContext } from '../kafka-context.ts';
import { outcomeNumber } from '../kafka-errors.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** The rejection of a move. The response has no message, so the broker also logs why. */
const NOT_MOVED = 'POLICY_VIOLATION';

/**
 * Confirms replicas that lie in the named directory, as the rollback plan of `kafka-reassign-partitions` asks. Replicas
 * do not move between directories.
 */
export function alterReplicaLogDirsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(alterReplicaLogDirs, ({ dirs }, call) => {
    const denial = context.authorizer.admit(call).clusterRejection('alterReplicaLogDirs');
    const moves: { readonly topic: string; readonly partition: number; readonly path: string }[] = [];
    const results = dirs.flatMap(({ path, topics }) =>
      topics.map(({ name: topic, partitions }) => ({
        topicName: topic,
        partitions: partitions.map((partition) => {
          const replica = { topic, partition, path };
          const error = denial?.code ?? placeFault(context, replica);
          if (error === NOT_MOVED) moves.push(replica);
          return { partitionIndex: partition, errorCode: outcomeNumber(error) };
        }),
      })),
    );
    if (moves.length > 0) {
      const fields = { ...moves[0], replicas: moves.length };
      context.requests.logger.warn('replicas cannot move between directories; write "any" in log_dirs', fields);
    }
    return { results };
  });
}

/** Returns why the replica is not in the directory; undefined if it is. */
function placeFault(
  { requests, directories }: KafkaContext,
  { topic, partition, path }: { readonly topic: string; readonly partition: number; readonly path: string },
): ErrorCode | undefined {
  const directory = directories.online.find((each) => each.path === path);
  if (directory === undefined)
    return directories.offline.some((each) => each.path === path) ? 'KAFKA_STORAGE_ERROR' : 'LOG_DIR_NOT_FOUND';
  const topicId = topicByName(requests.image(), topic)?.topicId;
  // The tool asks again until a reassignment has created the replica.
  if (topicId === undefined || requests.partition(topicId, partition) === undefined) return 'REPLICA_NOT_AVAILABLE';
  return directory.get(topicId, partition) === undefined ? NOT_MOVED : undefined;
}
