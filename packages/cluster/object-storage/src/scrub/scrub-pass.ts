/** One pass of the scrub reads all that the heads reach, and then what each restore point has beyond the next newer one. */
import { type HeadItem, type PointNote, ScrubCursor, type TierSuspect } from '@moldau/proto';
import { type HeadKey, headName } from '../coordinator/coordinator-records.ts';
import type { ActiveKeeper } from '../coordinator/coordinator-task.ts';
import { POINT_NOTES } from '../formats/manifest-entries.ts';
import type { Head } from '../formats/partition-manifest.ts';
import { readPoint } from '../formats/point-objects.ts';
import { isUnreadable } from '../formats/second-copy.ts';
import { inspect } from '../reads/inspection.ts';
import type { ScrubReads } from './scrub-reads.ts';

type Heads = ReadonlyMap<string, Pick<HeadItem, 'tierId' | 'partition' | 'head'>>;

interface StepJob {
  /** Whether pages should have second copies. */
  readonly wantsCopies: boolean;
  readonly goesOn: () => boolean;
  readonly onSuspect: (suspect: TierSuspect) => void;
  readonly onUnreadablePoint: () => void;
}

/** Reads on from the cursor, and gets further in each call. Returns undefined after the end. @throws ObjectStoreError, RequestError */
export async function scrubStep(
  keeper: ActiveKeeper,
  reads: ScrubReads,
  from: ScrubCursor,
  job: StepJob,
): Promise<ScrubCursor | undefined> {
  const probe = reads.newProbe();
  const points = [...keeper.state.notesOf(POINT_NOTES).values()].sort((left, right) => right.sequence - left.sequence);
  const headsOf = async (point: PointNote | undefined): Promise<Heads> => {
    if (point === undefined) return keeper.state.heads;
    try {
      return new Map((await readPoint(reads.bucket, point)).heads.map((each) => [headName(each), each]));
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      job.onUnreadablePoint();
      return new Map();
    }
  };
  const sources = [undefined, ...points];
  let newer: Heads | undefined;
  for (const [index, point] of sources.entries()) {
    const sequence = point?.sequence;
    if ((sequence ?? Infinity) > (from.sequence ?? Infinity)) continue;
    const first = sequence === from.sequence ? from : ScrubCursor.create({ sequence });
    if (first !== from && !job.goesOn()) return first;
    if (point !== undefined) newer ??= await headsOf(sources[index - 1]);
    const heads = await headsOf(point);
    for (const key of [...heads.values()].filter((each) => byKey(each, first) >= 0).sort(byKey)) {
      const { tierId, partition } = key;
      // The current head, whose objects no sweep has deleted.
      const head: Head | undefined = heads.get(headName(key))?.head;
      const range = { base: byKey(key, first) === 0 ? first.offset : 0, end: Infinity };
      const rules =
        point === undefined ? { wantsCopies: job.wantsCopies } : { except: newer?.get(headName(key))?.head };
      for await (const { next, suspect } of head === undefined ? [] : inspect(probe, head, { range, ...rules })) {
        if (suspect !== undefined) job.onSuspect({ tierId, partition, ...suspect });
        await reads.pace();
        if (next > Math.max(range.base, head?.start ?? 0) && !job.goesOn())
          return { sequence, tierId, partition, offset: next };
      }
    }
    await reads.pace();
    newer = heads;
  }
  return undefined;
}

function byKey(left: HeadKey, right: HeadKey): number {
  if (left.tierId === right.tierId) return left.partition - right.partition;
  return left.tierId < right.tierId ? -1 : 1;
}
