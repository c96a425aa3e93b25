import type { Offset } from '@moldau/base';
import type { RefillPart } from '@moldau/log';
import { type TreeEntry, untimedAgeMs } from '../formats/tree-entry.ts';
import { DamagedRange, type RemoteLog } from '../reads/remote-log.ts';
import { isInPeriod, writtenMsOf } from '../uploads/tree/retention.ts';

interface PartTask {
  /** The first offset that the log should have. */
  readonly from: Offset;
  /** The log starts at `start`, and the refill must supply the batches up to `end`. */
  readonly log: { readonly start: Offset; readonly end: Offset };
  readonly bytesMax: number;
  readonly segmentMsMax: number;
  readonly wallMs: number;
}

/**
 * Chooses the next part for a refill, which downloads older records that a replica lacks. The part has the newest
 * missing extents, up to a size limit or the time span of one segment. A log cannot have holes, so a refill works
 * backwards, and ends at lost records. This function downloads no extent.
 */
export async function refillPart(remote: RemoteLog, task: PartTask): Promise<RefillPart> {
  const { from, log } = task;
  const extents: TreeEntry[] = [];
  let [start, bytes] = [log.end, 0];
  for await (const entry of extentsBackwards(remote, from, log.end)) {
    const [last] = extents;
    const isFull = last !== undefined && (bytes >= task.bytesMax || !isInPeriod(entry, last, task.segmentMsMax));
    if (start < log.start && (isFull || entry.at === undefined)) break;
    if (entry.at === undefined) throw new DamagedRange(entry);
    extents.push(entry);
    [start, bytes] = [entry.base, bytes + entry.bytes];
  }
  const pieces = extents.toReversed().map((entry) => ({
    writtenMs: Math.max(writtenMsOf(entry, task.wallMs), task.wallMs - untimedAgeMs(entry, remote.manifest)),
    read: () => remote.batches(entry),
  }));
  const { manifest } = remote;
  return { start: Math.max(start, from), bytes, epochs: manifest.epochs, purges: manifest, pieces };
}

async function* extentsBackwards(remote: RemoteLog, from: Offset, end: Offset): AsyncGenerator<TreeEntry> {
  const stack = from < end ? [...(await remote.root()).entries] : [];
  for (let entry = stack.pop(); entry !== undefined && entry.end > from; entry = stack.pop()) {
    if (entry.base >= end) continue;
    if (entry.height === 0) yield entry;
    else stack.push(...(await remote.children(entry)));
  }
}
