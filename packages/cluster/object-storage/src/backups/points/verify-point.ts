import { present, RequestError } from '@moldau/base';
import type { VerifyBackupRequest, VerifyBackupResponse } from '@moldau/proto';
import type { KeeperContext } from '../../coordinator/coordinator-context.ts';
import { verifyHeads } from '../../reads/verify.ts';
import { emptyCache } from '../forks/fork-survey.ts';
import { findPoint, openPoint } from './point-access.ts';
import { describePoint } from './point-content.ts';

/** One call of a verification begins no download after this time. */
const VERIFY_STEP_MS = 2000;
const CURSOR = /^(\d{1,9}):(\d{1,16}):(.+)$/;

/** Reads the next part of a restore point. The cursor has all state. @throws RequestError, errors of the storage */
export async function verifyPoint(context: KeeperContext, request: VerifyBackupRequest): Promise<VerifyBackupResponse> {
  const [cursor = '', index = 0, offset = 0, point = request.pointId] = CURSOR.exec(request.cursor) ?? [];
  if (cursor !== request.cursor) throw new RequestError('INVALID_REQUEST', 'The cursor is not that of a response.');
  const { store, note } = await findPoint(context, { store: request.storeId, point });
  const { image, heads } = await openPoint(context, note);
  const partitions = [...image.topics.values()].flatMap(({ name: topic, tierId }) =>
    (heads.get(tierId) ?? []).map((head, partition) => ({ topic, partition, head })),
  );
  const endMs = context.clock.nowMs() + VERIFY_STEP_MS;
  const { next, bytes, extents, damages } = await verifyHeads(
    emptyCache(context),
    partitions.map(({ head }) => head),
    { index: Number(index), offset: Number(offset) },
    () => context.clock.nowMs() < endMs,
  );
  // The sweep may delete the objects of a point that has expired meanwhile.
  if (damages.length > 0) await findPoint(context, { store, point: note.id });
  return {
    pointId: note.id,
    point: describePoint(note),
    cursor: next === undefined ? '' : `${next.index}:${next.offset}:${note.id}`,
    bytes,
    blobs: extents,
    damages: damages.map((each) => {
      const { topic, partition } = present(partitions[each.index], 'the partition of a damage');
      const { base, end, reason } = each.damage;
      return { topic, partition, base, end, reason };
    }),
  };
}
