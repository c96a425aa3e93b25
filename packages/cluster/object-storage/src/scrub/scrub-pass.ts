/**
 * One pass of the scrub. It reads all blobs that the current partition manifests refer to. Then it reads the restore
 * points from the newest on, and skips the blobs that each shares with the next newer one.
 */
import { type ManifestItem, type PointEntry, ScrubCursor, type TierSuspect } from '@moldau/proto';
import { type ManifestKey, manifestName } from '../coordinator/coordinator-records.ts';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import { POINT_ENTRIES } from '../formats/manifest-entries.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { readPoint } from '../formats/point-objects.ts';
import { isUnreadable } from '../formats/second-copy.ts';
import { inspect } from '../reads/inspection.ts';
import type { ScrubReads } from './scrub-reads.ts';

type Manifests = ReadonlyMap<string, Pick<ManifestItem, 'tierId' | 'partition' | 'manifest'>>;

interface StepTask {
  readonly goesOn: () => boolean;
  readonly onSuspect: (suspect: TierSuspect) => void;
  readonly onUnreadablePoint: () => void;
}

/**
 * Continues the scrub's pass over the bucket from the cursor, and always makes some progress. Returns the new cursor,
 * or undefined at the end.
 *
 * @throws ObjectStoreError, RequestError
 */
export async function scrubStep(
  coordinator: ActiveCoordinator,
  reads: ScrubReads,
  from: ScrubCursor,
  task: StepTask,
): Promise<ScrubCursor | undefined> {
  using probe = reads.newProbe();
  const points = [...coordinator.state.entriesOf(POINT_ENTRIES).values()].sort(
    (left, right) => right.sequence - left.sequence,
  );
  const manifestsOf = async (point: PointEntry | undefined): Promise<Manifests> => {
    if (point === undefined) return coordinator.state.manifests;
    try {
      return new Map((await readPoint(reads.bucket, point)).manifests.map((each) => [manifestName(each), each]));
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      task.onUnreadablePoint();
      return new Map();
    }
  };
  const sources = [undefined, ...points];
  let newer: Manifests | undefined;
  for (const [index, point] of sources.entries()) {
    const sequence = point?.sequence;
    if ((sequence ?? Infinity) > (from.sequence ?? Infinity)) continue;
    const first = sequence === from.sequence ? from : ScrubCursor.create({ sequence });
    if (first !== from && !task.goesOn()) return first;
    if (point !== undefined) newer ??= await manifestsOf(sources[index - 1]);
    const manifests = await manifestsOf(point);
    for (const key of [...manifests.values()].filter((each) => byKey(each, first) >= 0).sort(byKey)) {
      const { tierId, partition } = key;
      // Look up the partition's current manifest. It may have changed since this loop began, and garbage collection may
      // have deleted the objects of the earlier manifest.
      const manifest: PartitionManifest | undefined = manifests.get(manifestName(key))?.manifest;
      const range = { base: byKey(key, first) === 0 ? first.offset : 0, end: Infinity };
      const rules = point === undefined ? { wantsCopies: true } : { except: newer?.get(manifestName(key))?.manifest };
      for await (const { next, suspect } of manifest === undefined
        ? []
        : inspect(probe, manifest, { range, ...rules })) {
        if (suspect !== undefined) task.onSuspect({ tierId, partition, ...suspect });
        await reads.pace();
        if (next > Math.max(range.base, manifest?.start ?? 0) && !task.goesOn())
          return { sequence, tierId, partition, offset: next };
      }
    }
    await reads.pace();
    newer = manifests;
  }
  return undefined;
}

function byKey(left: ManifestKey, right: ManifestKey): number {
  if (left.tierId === right.tierId) return left.partition - right.partition;
  return left.tierId < right.tierId ? -1 : 1;
}
