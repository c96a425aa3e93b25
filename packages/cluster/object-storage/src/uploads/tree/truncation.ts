/**
 * A restored or forked partition begins with the head of another one, and a pending cut. Its first leader performs the
 * cut. Until then the head is an ordinary one for the sweep, and nobody reads its records.
 */
import { type Checksum, concatBytes, type Offset, type ProducerEpoch } from '@moldau/base';
import { TierEntry, TierRoot, type TierTransaction, type TierTruncation } from '@moldau/proto';
import { assignBatch, batchEndOffset, isControl, markerBatch, producerResetBatch, splitBatches } from '@moldau/records';
import type { BlobWriter } from '../../formats/blob-writer.ts';
import { emptyAt, type PartitionManifest } from '../../formats/partition-manifest.ts';
import { bytesOf, joined, type TreeEntry } from '../../formats/tree-entry.ts';
import { DamagedRange, type RemoteLog } from '../../reads/remote-log.ts';
import { type Piece, writeExtent, writeRoot } from './tree-writing.ts';
import { UploadScan } from './upload-scan.ts';

/** The tree does not know the epochs of producers. None is above this one. */
const FENCING_EPOCH: ProducerEpoch = 0x7fff;
/** Producers' clocks and retries disorder timestamps by up to this much. */
const USUAL_DISORDER_MS = 60_000;
/** Extents of one partition that a search for damage downloads at once. */
const CHECK_LANES = 8;

interface TruncationJob {
  readonly out: BlobWriter;
  readonly checksum: Checksum;
  readonly wallMs: number;
  /** If present, damage does not stop the cut. It gets the records from there to the cut, which become a lost entry. */
  readonly onLoss?: ((lost: DamagedRange) => void) | undefined;
}

interface Edge {
  readonly end: Offset;
  readonly open: readonly TierTransaction[];
  readonly entries: TreeEntry[];
  /** What remains of the extent that the cut divides. */
  readonly trimmed: readonly Piece[];
  readonly lostAtTruncation?: PartitionManifest['lostAtTruncation'];
}

/** Returns the head for a new partition. A cut that is still pending counts too: its partition never had later records. */
export function withTruncation(manifest: PartitionManifest, truncation: Partial<TierTruncation>): PartitionManifest {
  const lower = (field: keyof TierTruncation): number | undefined => {
    const [pending, own] = [manifest.truncation?.[field], truncation[field]];
    return pending === undefined ? own : Math.min(pending, own ?? pending);
  };
  return { ...manifest, lostAtTruncation: undefined, truncation: { end: lower('end'), timeMs: lower('timeMs') } };
}

/**
 * Returns the head to commit. It has the records before the cut, an abort marker for each transaction that is open there,
 * and a producer reset: the producer ids may be those of another cluster.
 */
export async function performTruncation(
  remote: RemoteLog,
  { out, checksum, wallMs, onLoss }: TruncationJob,
): Promise<PartitionManifest> {
  const { end, open, entries, trimmed, lostAtTruncation } = await edgeOf(remote).catch(async (error: unknown) => {
    if (!(error instanceof DamagedRange) || onLoss === undefined) throw error;
    const edge = await lostEdge(remote, error, wallMs);
    onLoss(
      new DamagedRange({ base: error.base, end: edge.end }, `a restore or fork has given them up, as ${error.reason}`),
    );
    return edge;
  });
  const { start, compactedEnd, firstCopyEnd, wholeFrom, epochs, leaderEpoch } = remote.manifest;
  const manifest = {
    ...remote.manifest,
    truncation: undefined,
    lostAtTruncation,
    end,
    compactedEnd: Math.min(compactedEnd, end),
    firstCopyEnd: Math.min(firstCopyEnd, end),
    wholeFrom: Math.min(wholeFrom, end),
    epochs: epochs.filter(({ startOffset }) => startOffset < end),
    producerIdMax: -1,
  };
  if (end === start) return emptyAt(manifest, start);
  // Markers of the present time would delay retention, and a search by time would find them.
  const { newestMs, maxTimestamp } = joined([...entries, ...trimmed]);
  const markers = open.map(({ producerId, firstOffset }, index) => {
    const transaction = { firstOffset, stableOffset: open[index + 1]?.firstOffset ?? end + open.length };
    const producer = { producerId, producerEpoch: FENCING_EPOCH };
    return markerBatch({ outcome: 'abort', coordinatorEpoch: 0, transaction }, producer, newestMs, checksum);
  });
  const batches = [...markers, producerResetBatch(end + open.length, newestMs, checksum)];
  for (const [index, batch] of batches.entries()) assignBatch(batch, 0, { baseOffset: end + index, leaderEpoch });
  const scan = new UploadScan({ ...manifest, newestMs: Math.max(newestMs, maxTimestamp) }, { entries, open }, wallMs);
  entries.push(...(await writeExtent(out, [...trimmed, scan.add(concatBytes(batches))], 'packed')));
  const root = await writeRoot(out, remote.blobs, { entries, open: [] });
  return { ...manifest, ...scan.facts, root, bytes: bytesOf(entries) };
}

/** Whether the pending cut leaves all records below the offset, and decided. Mostly it downloads no extent. */
export async function truncationKeeps(remote: RemoteLog, offset: Offset): Promise<boolean> {
  const { start, stableEnd } = remote.manifest;
  const extent = await dividedExtent(remote);
  if (offset <= Math.max(start, extent?.openFrom ?? stableEnd)) return true;
  if (extent === undefined || offset >= extent.end) return false;
  const { end, open } = await edgeOf(remote);
  return offset <= (open[0]?.firstOffset ?? end);
}

/**
 * Whether a cut by time removes batches from well before that time, because one with a later timestamp precedes them.
 *
 * @param isThorough downloads the extent at the cut even if no timestamp in it is ahead of its upload
 */
export async function truncationDropsEarlier(
  remote: RemoteLog,
  { isThorough }: { readonly isThorough: boolean },
): Promise<boolean> {
  const { end = Infinity, timeMs } = remote.manifest.truncation ?? {};
  const extent = timeMs === undefined ? undefined : await dividedExtent(remote);
  if (timeMs === undefined || extent === undefined) return false;
  const isEarlier = (eachMs: number): boolean => eachMs >= 0 && eachMs < timeMs - USUAL_DISORDER_MS;
  if (await remote.firstExtent(extent.end, ({ base, oldestMs }) => base < end && isEarlier(oldestMs))) return true;
  if (!isEarlier(extent.oldestMs) || !(isThorough || extent.maxTimestamp > extent.newestMs)) return false;
  const dropped = batchesWithin(await remote.batches(extent), { from: await truncationEnd(remote), end });
  return splitBatches(dropped).some(({ header }) => !isControl(header) && isEarlier(header.maxTimestamp));
}

/**
 * Whether the first leader will meet damage. It reads what the cut reads.
 *
 * @param isWhole also reads all records before the cut
 */
export async function truncationMeetsDamage(
  remote: RemoteLog,
  { isWhole }: { readonly isWhole: boolean },
): Promise<boolean> {
  try {
    const { end } = await edgeOf(remote);
    if (!isWhole) return false;
    const extents: TreeEntry[] = [];
    for await (const entry of remote.extents(remote.manifest.start, ({ base }) => base < end)) extents.push(entry);
    for (let at = 0; at < extents.length; at += CHECK_LANES)
      await Promise.all(extents.slice(at, at + CHECK_LANES).map((entry) => remote.batches(entry)));
    return false;
  } catch (error) {
    if (error instanceof DamagedRange) return true;
    throw error;
  }
}

/** Returns the first extent of which the cut removes something. */
function dividedExtent(remote: RemoteLog): Promise<TreeEntry | undefined> {
  const { end = Infinity, timeMs = Infinity } = remote.manifest.truncation ?? {};
  return remote.firstExtent(remote.manifest.start, (entry) => entry.end > end || entry.maxTimestamp > timeMs);
}

async function edgeOf(remote: RemoteLog): Promise<Edge> {
  const { manifest } = remote;
  const end = Math.max(manifest.start, await truncationEnd(remote));
  const entries = (await remote.entriesSplitAt([end])).filter((entry) => entry.end <= end);
  const divided = await remote.firstExtent(end);
  if (divided === undefined) return { end, open: (await remote.root()).open, entries, trimmed: [] };
  const from = Math.max(divided.openFrom, manifest.start);
  const scan = new UploadScan({ ...manifest, end: from, epochs: [] }, TierRoot.create({}), divided.newestMs);
  const trimmed: Piece[] = [];
  for await (const entry of remote.extents(from, ({ base }) => Math.max(base, from) < end)) {
    const piece = scan.add(batchesWithin(await remote.batches(entry), { from, end }));
    const { base, openFrom, uploadedMs } = entry;
    if (entry.end > end) trimmed.push({ ...piece, base, end, openFrom, uploadedMs });
  }
  return { end, open: scan.open, entries, trimmed };
}

async function lostEdge(remote: RemoteLog, damage: DamagedRange, wallMs: number): Promise<Edge> {
  const { start, truncation } = remote.manifest;
  const found = await truncationEnd(remote).catch((error: unknown) => {
    if (!(error instanceof DamagedRange)) throw error;
    return Math.min(error.end, truncation?.end ?? Infinity);
  });
  const [base, end] = [Math.max(start, damage.base), Math.max(start, found)];
  const all = base === start ? [] : await remote.entriesSplitAt([base]);
  const { openFrom = base } = all.find((entry) => entry.end > base) ?? {};
  // The markers of open transactions are lost too. Their records must not be read as committed.
  const abortedFrom = openFrom < base ? openFrom : undefined;
  const times = { maxTimestamp: -1, oldestMs: wallMs, newestMs: wallMs, uploadedMs: wallMs };
  // An entry needs an offset, also when the damage begins at the cut.
  const lost = TierEntry.create({ base, end: Math.max(end, base + 1), openFrom, abortedFrom, ...times });
  const entries = [...all.filter((entry) => entry.end <= base), lost];
  return { end: lost.end, open: [], entries, trimmed: [], lostAtTruncation: { base, end: lost.end } };
}

async function truncationEnd(remote: RemoteLog): Promise<Offset> {
  const { manifest } = remote;
  const { end = manifest.end, timeMs = Infinity } = manifest.truncation ?? {};
  for await (const entry of remote.extents(manifest.start, ({ maxTimestamp }) => maxTimestamp > timeMs)) {
    for (const { header } of splitBatches(await remote.batches(entry))) {
      const isLater = header.recordCount > 0 && header.maxTimestamp > timeMs;
      if (isLater && batchEndOffset(header) > manifest.start) return Math.min(header.baseOffset, end);
    }
  }
  return Math.min(end, manifest.end);
}

function batchesWithin(extent: Uint8Array, { from, end }: { from: Offset; end: Offset }): Uint8Array {
  const batches = splitBatches(extent);
  const positionOf = (offset: Offset): number =>
    batches.find(({ header }) => batchEndOffset(header) > offset)?.position ?? extent.length;
  return extent.subarray(positionOf(from), positionOf(end));
}
