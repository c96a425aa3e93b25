import { errorNumber, present, RequestError } from '@moldau/base';
import { alterReplicaLogDirs } from '@moldau/kafka-protocol';
import { requestDiskMoves } from '../../requests/admin/request-disk-moves.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** Moves replicas between the data directories of this broker. The directory that a replica is in cancels its move. */
export function alterReplicaLogDirsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(alterReplicaLogDirs, async ({ dirs }, call) => {
    const topics = dirs.flatMap(({ path, topics }) => topics.map((topic) => ({ ...topic, path })));
    const moves = topics.flatMap(({ name, partitions, path }) =>
      partitions.map((partition) => ({ topic: name, partition, path })),
    );
    const outcomes = await requestDiskMoves(context.authorizer.admit(call), context.moves, moves).catch(
      (error: unknown) => {
        if (!(error instanceof RequestError)) throw error;
        return moves.map(() => ({ errorCode: errorNumber(error.code), message: error.message }));
      },
    );
    // The response has no messages, and this code alone does not say what to do.
    const reason = outcomes.find(({ errorCode }) => errorCode === errorNumber('POLICY_VIOLATION'))?.message;
    if (reason !== undefined) context.requests.logger.warn('replicas cannot move between directories', { reason });
    let index = 0;
    const results = topics.map(({ name, partitions }) => ({
      topicName: name,
      partitions: partitions.map((partitionIndex) => ({
        partitionIndex,
        errorCode: present(outcomes[index++], 'the outcome of a move').errorCode,
      })),
    }));
    return { results };
  });
}
