/**
 * A suspect is a range of offsets where a read from the bucket has failed, which is only a hint. A review reads those
 * ranges again, to find out which partition manifests and restore points really are damaged.
 */
import { type ClusterImage, decodeSnapshot } from '@moldau/metadata';
import type { ManifestItem, PointEntry, PointOmission, TierSuspect } from '@moldau/proto';
import { manifestName } from '../coordinator/coordinator-records.ts';
import { tieredTopics } from '../coordinator/coordinator-state.ts';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import { POINT_ENTRIES } from '../formats/manifest-entries.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { readPoint } from '../formats/point-objects.ts';
import { isUnreadable } from '../formats/second-copy.ts';
import { inspect } from '../reads/inspection.ts';
import type { Probe } from '../reads/probe.ts';
import { firstOf } from '../reads/ranges.ts';
import type { DamagedRange } from '../reads/remote-log.ts';
import type { ScrubReads } from './scrub-reads.ts';

/** The most topics with damaged records that the entry of a restore point names. */
const DAMAGED_TOPICS_MAX = 10;

export interface Review {
  /**
   * The checked ranges in which a current partition manifest needs a repair. Each maps to the records that cannot be
   * read, or to undefined if only a second copy is missing or damaged.
   */
  readonly ofManifests: ReadonlyMap<TierSuspect, DamagedRange | undefined>;
  /**
   * The damaged topics of each restore point, by its id; an intact point has an empty list. An empty topic name means
   * that the restore point itself cannot be read.
   */
  readonly ofPoints: ReadonlyMap<string, readonly PointOmission[]>;
  /** The checked ranges in which damage was confirmed, in a current partition manifest or in a restore point. */
  readonly confirmed: ReadonlySet<TierSuspect>;
}

/** @throws ObjectStoreError, RequestError */
export async function review(
  coordinator: ActiveCoordinator,
  reads: ScrubReads,
  suspects: readonly TierSuspect[],
): Promise<Review> {
  using probe = reads.newProbe();
  const ofManifests = new Map<TierSuspect, DamagedRange | undefined>();
  for (const suspect of suspects) {
    const found = await lookAt(probe, coordinator.state.manifests.get(manifestName(suspect))?.manifest, suspect);
    if (found !== undefined) ofManifests.set(suspect, found.loss);
    await reads.pace();
  }
  const confirmed = new Set(ofManifests.keys());
  const ofPoints = new Map<string, readonly PointOmission[]>();
  const damageOf = async (point: PointEntry): Promise<readonly PointOmission[]> => {
    const { manifests, metadata } = await readPoint(reads.bucket, point);
    const losses = await lossesIn(probe, manifests, suspects, () => reads.pace());
    for (const suspect of losses.keys()) confirmed.add(suspect);
    return losses.size === 0 ? [] : damagedTopics(decodeSnapshot(metadata), losses);
  };
  for (const point of coordinator.state.entriesOf(POINT_ENTRIES).values()) {
    const damaged = await damageOf(point).catch((error: unknown) => {
      if (!isUnreadable(error)) throw error;
      return [{ topic: '', reason: error.message }];
    });
    ofPoints.set(point.id, damaged);
    await reads.pace();
  }
  return { ofManifests, ofPoints, confirmed };
}

/**
 * Reads the ranges with possible damage (`suspects`) in these partition manifests. Returns one unreadable range for
 * each of the first few damaged topics.
 *
 * @throws ObjectStoreError
 */
export async function lossesIn(
  probe: Probe,
  items: readonly ManifestItem[],
  suspects: readonly TierSuspect[],
  pace?: () => Promise<void>,
): Promise<Map<TierSuspect, DamagedRange>> {
  const manifests = new Map(items.map((each) => [manifestName(each), each.manifest]));
  const losses = new Map<TierSuspect, DamagedRange>();
  for (const suspect of suspects) {
    if (losses.size === DAMAGED_TOPICS_MAX) break;
    if ([...losses.keys()].some(({ tierId }) => tierId === suspect.tierId)) continue;
    const { loss } = (await lookAt(probe, manifests.get(manifestName(suspect)), suspect)) ?? {};
    if (loss !== undefined) losses.set(suspect, loss);
    await pace?.();
  }
  return losses;
}

export function damagedTopics(image: ClusterImage, losses: ReadonlyMap<TierSuspect, DamagedRange>): PointOmission[] {
  return [...losses].map(([suspect, loss]) => ({
    topic: tieredTopics(image).get(suspect.tierId)?.name ?? '',
    reason: lossText(suspect, loss),
  }));
}

export function lossText({ partition }: Pick<TierSuspect, 'partition'>, { message }: DamagedRange): string {
  return `in partition ${partition}, ${message}`;
}

/**
 * Reads the extent with the first offset of a range with possible damage, and the root and pages that lead to it.
 * Returns undefined if all of them are intact.
 */
async function lookAt(
  probe: Probe,
  manifest: PartitionManifest | undefined,
  { base, end }: TierSuspect,
): Promise<{ readonly loss: DamagedRange | undefined } | undefined> {
  if (manifest === undefined) return undefined;
  // One offset is enough, because the whole extent or page that contains it is checked.
  const range = firstOf({ base: Math.max(base, manifest.start), end });
  let isWeak = false;
  for await (const { loss, suspect } of inspect(probe, manifest, { range, wantsCopies: true })) {
    if (loss !== undefined) return { loss };
    isWeak ||= suspect !== undefined;
  }
  return isWeak ? { loss: undefined } : undefined;
}
