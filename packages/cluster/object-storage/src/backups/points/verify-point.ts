import { present, RequestError } from '@moldau/base';
import type { VerifyBackupRequest, VerifyBackupResponse } from '@moldau/proto';
import type { CoordinatorContext } from '../../coordinator/coordinator-context.ts';
import { verifyManifests } from '../../reads/verify.ts';
import { emptyCache } from '../forks/fork-survey.ts';
import { findPoint, openPoint } from './point-access.ts';
import { describePoint } from './point-content.ts';

/** One call of a verification starts no new download after this time. */
const VERIFY_STEP_MS = 2000;
const CURSOR = /^(\d{1,9}):(\d{1,16}):(.+)$/;

/**
 * Verifies the next part of a restore point. The cursor in the request holds all state between calls.
 *
 * @throws RequestError, errors of object storage
 */
export async function verifyPoint(
  context: CoordinatorContext,
  request: VerifyBackupRequest,
): Promise<VerifyBackupResponse> {
  const [cursor = '', index = 0, offset = 0, point = request.pointId] = CURSOR.exec(request.cursor) ?? [];
  if (cursor !== request.cursor)
    throw new RequestError(
      'INVALID_REQUEST',
      'The cursor is not valid. Pass the cursor of the previous response, or none.',
    );
  const { folder, entry } = await findPoint(context, { folder: request.storeId, point });
  const { image, manifests } = await openPoint(context, entry);
  const partitions = [...image.topics.values()].flatMap(({ name: topic, tierId }) =>
    (manifests.get(tierId) ?? []).map((manifest, partition) => ({ topic, partition, manifest })),
  );
  using blobs = emptyCache(context);
  const endMs = context.clock.nowMs() + VERIFY_STEP_MS;
  const { next, bytes, extents, damages } = await verifyManifests(
    blobs,
    partitions.map(({ manifest }) => manifest),
    { index: Number(index), offset: Number(offset) },
    () => context.clock.nowMs() < endMs,
  );
  // Before reporting damage, check that the point still exists. If it has expired, garbage collection may have deleted
  // its objects.
  if (damages.length > 0) await findPoint(context, { folder, point: entry.id });
  return {
    pointId: entry.id,
    point: describePoint(entry),
    cursor: next === undefined ? '' : `${next.index}:${next.offset}:${entry.id}`,
    bytes,
    blobs: extents,
    damages: damages.map((each) => {
      const { topic, partition } = present(partitions[each.index], 'the partition of a damage');
      const { base, end, reason } = each.damage;
      return { topic, partition, base, end, reason };
    }),
  };
}
