import { enforce, outcomeNumber } from '@moldau/base';
import type { Outcome, ReplicaLogDirMove } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import type { DiskMoves } from '../../partitions/disk-moves/disk-moves.ts';
import { withAudit } from '../forwarding/forward.ts';

/** Starts or cancels moves between the data directories of this broker. @throws RequestError */
export async function requestDiskMoves(
  access: Access,
  diskMoves: DiskMoves,
  moves: readonly ReplicaLogDirMove[],
): Promise<Outcome[]> {
  enforce(access.clusterRejection('alterReplicaLogDirs'));
  const request = async (): Promise<Outcome[]> =>
    (await diskMoves.request(moves)).map((rejection) => ({
      errorCode: outcomeNumber(rejection?.code),
      message: rejection?.message ?? '',
    }));
  return await withAudit(access, request, (outcomes) =>
    moves.map(({ topic, partition, path }, index) => ({
      action: 'alterReplicaLogDirs',
      resource: `replica ${topic}/${partition} to ${path}`,
      outcome: outcomes?.[index],
    })),
  );
}
