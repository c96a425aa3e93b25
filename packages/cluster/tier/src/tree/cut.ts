/**
 * A restored or forked partition begins with the head of another one, and a pending cut. Its first leader performs the
 * cut. Until then the head is an ordinary one for the sweep, and nobody reads its records.
 */
import { type Checksum, concatBytes, type Offset, type ProducerEpoch } from '@moldau/base';
import { type TierCut, TierRoot, type TierTransaction } from '@moldau/proto';
import { assignBatch, batchEndOffset, markerBatch, producerResetBatch, splitBatches } from '@moldau/records';
import type { BlobWriter } from '../blobs/blob-writer.ts';
import { bytesOf, type Entry, joined } from './entry.ts';
import { emptyAt, type Head } from './head.ts';
import type { RemoteLog } from './remote-log.ts';
import { type Piece, writeExtent, writeRoot } from './tree-writing.ts';
import { UploadScan } from './upload-scan.ts';

/** The tree does not know the epochs of producers. None is above this one. */
const FENCING_EPOCH: ProducerEpoch = 0x7fff;

interface CutJob {
  readonly out: BlobWriter;
  readonly checksum: Checksum;
  readonly wallMs: number;
}

interface Edge {
  readonly end: Offset;
  readonly open: readonly TierTransaction[];
  /** What remains of the extent that the cut divides. */
  readonly trimmed: readonly Piece[];
}

/** Returns the head for a new partition. A cut that is still pending counts too: its partition never had later records. */
export function withCut(head: Head, cut: Partial<TierCut>): Head {
  const lower = (field: keyof TierCut): number | undefined => {
    const [pending, own] = [head.cut?.[field], cut[field]];
    return pending === undefined ? own : Math.min(pending, own ?? pending);
  };
  return { ...head, cut: { end: lower('end'), timeMs: lower('timeMs') } };
}

/**
 * Returns the head to commit. It has the records before the cut, an abort marker for each transaction that is open there,
 * and a producer reset: the producer ids may be those of another cluster.
 */
export async function performCut(remote: RemoteLog, { out, checksum, wallMs }: CutJob): Promise<Head> {
  const { end, open, trimmed } = await edgeOf(remote);
  const { start, compactedEnd, firstCopyEnd, wholeFrom, epochs, leaderEpoch } = remote.head;
  const head = {
    ...remote.head,
    cut: undefined,
    end,
    compactedEnd: Math.min(compactedEnd, end),
    firstCopyEnd: Math.min(firstCopyEnd, end),
    wholeFrom: Math.min(wholeFrom, end),
    epochs: epochs.filter(({ startOffset }) => startOffset < end),
    producerIdMax: -1,
  };
  if (end === start) return emptyAt(head, start);
  const entries = (await remote.entriesSplitAt([start, end])).filter((entry) => entry.end <= end);
  // Markers of the present time would delay retention, and a search by time would find them.
  const { newestMs, maxTimestamp } = joined([...entries, ...trimmed]);
  const markers = open.map(({ producerId, firstOffset }, index) => {
    const transaction = { firstOffset, stableOffset: open[index + 1]?.firstOffset ?? end + open.length };
    const producer = { producerId, producerEpoch: FENCING_EPOCH };
    return markerBatch({ outcome: 'abort', coordinatorEpoch: 0, transaction }, producer, newestMs, checksum);
  });
  const batches = [...markers, producerResetBatch(end + open.length, newestMs, checksum)];
  for (const [index, batch] of batches.entries()) assignBatch(batch, 0, { baseOffset: end + index, leaderEpoch });
  const scan = new UploadScan({ ...head, newestMs: Math.max(newestMs, maxTimestamp) }, { entries, open }, wallMs);
  entries.push(...(await writeExtent(out, [...trimmed, scan.add(concatBytes(batches))], 'packed')));
  const root = await writeRoot(out, remote.blobs, { entries, open: [] });
  return { ...head, ...scan.facts, root, bytes: bytesOf(entries) };
}

/** Whether the pending cut leaves all records below the offset, and decided. Mostly it downloads no extent. */
export async function cutKeeps(remote: RemoteLog, offset: Offset): Promise<boolean> {
  const { start, stableEnd } = remote.head;
  const extent = await dividedExtent(remote);
  if (offset <= Math.max(start, extent?.openFrom ?? stableEnd)) return true;
  if (extent === undefined || offset >= extent.end) return false;
  const { end, open } = await edgeOf(remote);
  return offset <= (open[0]?.firstOffset ?? end);
}

/** Returns the first extent of which the cut removes something. */
function dividedExtent(remote: RemoteLog): Promise<Entry | undefined> {
  const { end = Infinity, timeMs = Infinity } = remote.head.cut ?? {};
  return remote.firstExtent(remote.head.start, (entry) => entry.end > end || entry.maxTimestamp > timeMs);
}

async function edgeOf(remote: RemoteLog): Promise<Edge> {
  const { head } = remote;
  const end = Math.max(head.start, await cutEnd(remote));
  const divided = await remote.firstExtent(end);
  if (divided === undefined) return { end, open: (await remote.root()).open, trimmed: [] };
  const from = Math.max(divided.openFrom, head.start);
  const scan = new UploadScan({ ...head, end: from, epochs: [] }, TierRoot.create({}), divided.newestMs);
  const trimmed: Piece[] = [];
  for await (const entry of remote.extents(from, ({ base }) => Math.max(base, from) < end)) {
    const piece = scan.add(batchesWithin(await remote.batches(entry), { from, end }));
    const { base, openFrom, uploadedMs } = entry;
    if (entry.end > end) trimmed.push({ ...piece, base, end, openFrom, uploadedMs });
  }
  return { end, open: scan.open, trimmed };
}

async function cutEnd(remote: RemoteLog): Promise<Offset> {
  const { head } = remote;
  const { end = head.end, timeMs = Infinity } = head.cut ?? {};
  for await (const entry of remote.extents(head.start, ({ maxTimestamp }) => maxTimestamp > timeMs)) {
    for (const { header } of splitBatches(await remote.batches(entry))) {
      const isLater = header.recordCount > 0 && header.maxTimestamp > timeMs;
      if (isLater && batchEndOffset(header) > head.start) return Math.min(header.baseOffset, end);
    }
  }
  return Math.min(end, head.end);
}

function batchesWithin(extent: Uint8Array, { from, end }: { from: Offset; end: Offset }): Uint8Array {
  const batches = splitBatches(extent);
  const positionOf = (offset: Offset): number =>
    batches.find(({ header }) => batchEndOffset(header) > offset)?.position ?? extent.length;
  return extent.subarray(positionOf(from), positionOf(end));
}
