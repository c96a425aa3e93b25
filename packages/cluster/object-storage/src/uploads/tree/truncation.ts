/**
 * A restored or forked partition starts with the manifest of another partition, plus a truncation point: the offset or
 * time at which the records that it takes over end. Its first leader performs the truncation. Until then nobody reads
 * the records, and garbage collection treats the manifest like any other.
 */
import { type Checksum, concatBytes, type Offset, type ProducerEpoch } from '@moldau/base';
import { purgesBelow } from '@moldau/log';
import { TierEntry, TierRoot, type TierTransaction, type TierTruncation } from '@moldau/proto';
import { assignBatch, batchEndOffset, isControl, markerBatch, producerResetBatch, splitBatches } from '@moldau/records';
import type { BlobWriter } from '../../formats/blob-writer.ts';
import { emptyAt, type PartitionManifest } from '../../formats/partition-manifest.ts';
import { bytesOf, joined, lastTimestampOf, type TreeEntry } from '../../formats/tree-entry.ts';
import { DamagedRange, type RemoteLog } from '../../reads/remote-log.ts';
import { type Piece, writeExtent, writeRoot } from './tree-writing.ts';
import { UploadScan } from './upload-scan.ts';

/**
 * The producer epoch of the markers that abort the transactions which are open at the end of a restored or forked
 * partition. The tree does not record producer epochs, so the markers use the highest possible one.
 */
const FENCING_EPOCH: ProducerEpoch = 0x7fff;
/** How far producers' clocks and retries commonly put timestamps out of order. */
const USUAL_DISORDER_MS = 60_000;
/** How many extents of one partition a search for damage downloads at once. */
const CHECK_LANES = 8;

interface TruncationTask {
  readonly out: BlobWriter;
  readonly checksum: Checksum;
  readonly wallMs: number;
  /**
   * If this is given, damage does not stop the truncation. The records from the damage to the truncation point are
   * marked as lost, and their range is passed here.
   */
  readonly onLoss?: ((lost: DamagedRange) => void) | undefined;
}

interface Edge {
  readonly end: Offset;
  readonly open: readonly TierTransaction[];
  readonly entries: TreeEntry[];
  /** If the truncation point lies within an extent, the batches of that extent before the truncation point. */
  readonly trimmed: readonly Piece[];
  readonly lostAtTruncation?: PartitionManifest['lostAtTruncation'];
}

/**
 * Returns the manifest for a new partition that ends at this truncation point. If the source manifest has a truncation
 * point that is not applied yet, the earlier of the two points applies, since the source never had later records.
 */
export function withTruncation(manifest: PartitionManifest, truncation: Partial<TierTruncation>): PartitionManifest {
  const lower = (field: keyof TierTruncation): number | undefined => {
    const [pending, own] = [manifest.truncation?.[field], truncation[field]];
    return pending === undefined ? own : Math.min(pending, own ?? pending);
  };
  return { ...manifest, lostAtTruncation: undefined, truncation: { end: lower('end'), timeMs: lower('timeMs') } };
}

/**
 * Ends a restored or forked partition at its truncation point, and returns the manifest to commit. The new manifest has
 * the records before the truncation point, an abort marker for each transaction that is open there, and a batch that
 * resets all producers, whose ids may be from another cluster.
 */
export async function performTruncation(
  remote: RemoteLog,
  { out, checksum, wallMs, onLoss }: TruncationTask,
): Promise<PartitionManifest> {
  const { end, open, entries, trimmed, lostAtTruncation } = await edgeOf(remote).catch(async (error: unknown) => {
    if (!(error instanceof DamagedRange) || onLoss === undefined) throw error;
    const edge = await lostEdge(remote, error, wallMs);
    onLoss(
      new DamagedRange(
        { base: error.base, end: edge.end },
        `a restore or fork has given them up, because ${error.reason}`,
      ),
    );
    return edge;
  });
  const { start, leaderEpoch } = remote.manifest;
  const manifest = { ...endingAt(remote.manifest, end), lostAtTruncation, producerIdMax: -1 };
  if (end === start) return emptyAt(manifest, start);
  // Give the abort markers the time of the last records. With the current time they would delay retention, and lookups
  // by time would find them.
  const whole = joined([...entries, ...trimmed]);
  const { newestMs, maxTimestamp } = whole;
  const timestamp = lastTimestampOf(whole);
  const markers = open.map(({ producerId, firstOffset }, index) => {
    const transaction = { firstOffset, stableOffset: open[index + 1]?.firstOffset ?? end + open.length };
    const producer = { producerId, producerEpoch: FENCING_EPOCH };
    return markerBatch({ outcome: 'abort', coordinatorEpoch: 0, transaction }, producer, timestamp, checksum);
  });
  const batches = [...markers, producerResetBatch(end + open.length, timestamp, checksum)];
  for (const [index, batch] of batches.entries()) assignBatch(batch, 0, { baseOffset: end + index, leaderEpoch });
  const scan = new UploadScan({ ...manifest, newestMs: Math.max(newestMs, maxTimestamp) }, { entries, open }, wallMs);
  entries.push(...(await writeExtent(out, [...trimmed, scan.add(concatBytes(batches))], 'packed')));
  const root = await writeRoot(out, remote.blobs, { entries, open: [] });
  return { ...manifest, ...scan.facts, root, bytes: bytesOf(entries) };
}

/**
 * Ends a partition at its truncation point for a failback, and returns the manifest to commit. Transactions that are open
 * there stay open, because the mirror copies their markers. The point may lie below the log start offset.
 */
export async function withoutTail(remote: RemoteLog, out: BlobWriter): Promise<PartitionManifest> {
  const end = await truncationEnd(remote);
  const manifest = { ...endingAt(remote.manifest, end), evictedTimes: undefined };
  if (end <= manifest.start) return emptyAt(manifest, end);
  const { open, entries, trimmed } = await edgeOf(remote);
  entries.push(...(await writeExtent(out, trimmed, 'packed', end)));
  const root = await writeRoot(out, remote.blobs, { entries, open });
  const stableEnd = Math.max(manifest.start, open[0]?.firstOffset ?? end);
  return { ...manifest, root, stableEnd, bytes: bytesOf(entries) };
}

/** Returns the manifest with its offsets and epochs limited to a lower end. Its tree is still the old one. */
function endingAt(manifest: PartitionManifest, end: Offset): PartitionManifest {
  const { compactedEnd, firstCopyEnd, wholeFrom, epochs } = manifest;
  return {
    ...manifest,
    truncation: undefined,
    end,
    compactedEnd: Math.min(compactedEnd, end),
    firstCopyEnd: Math.min(firstCopyEnd, end),
    wholeFrom: Math.min(wholeFrom, end),
    ...purgesBelow(manifest, end),
    epochs: epochs.filter(({ startOffset }) => startOffset < end),
  };
}

/**
 * Whether a restored or forked partition will still have all records below the offset after its truncation, and none of
 * them is in a transaction that is open at the truncation point. It rarely needs to download an extent.
 */
export async function truncationKeeps(remote: RemoteLog, offset: Offset): Promise<boolean> {
  const { start, stableEnd } = remote.manifest;
  const extent = await dividedExtent(remote);
  if (offset <= Math.max(start, extent?.openFrom ?? stableEnd)) return true;
  if (extent === undefined || offset >= extent.end) return false;
  const { end, open } = await edgeOf(remote);
  return offset <= (open[0]?.firstOffset ?? end);
}

/**
 * Whether truncating a partition at a time drops batches that are over a minute older than that time, because they
 * follow a batch with a later timestamp.
 *
 * @param isThorough download the extent at the truncation point even if no timestamp in it is later than its upload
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
 * Whether the first leader of a restored or forked partition will run into damage in the bucket. This reads the same
 * blobs that the leader will read to truncate the partition.
 *
 * @param isWhole also read all records before the truncation point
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
      await Promise.all(extents.slice(at, at + CHECK_LANES).map((entry) => remote.withBatches(entry, () => undefined)));
    return false;
  } catch (error) {
    if (error instanceof DamagedRange) return true;
    throw error;
  }
}

/** Returns the first extent from which the truncation removes records. */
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
    const { base, openFrom, newestMs, uploadedMs, untimedLedMs } = entry;
    if (entry.end > end) trimmed.push({ ...piece, base, end, openFrom, newestMs, uploadedMs, untimedLedMs });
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
  // Mark the transactions that were open before the lost records as aborted. Their markers are lost too, and their
  // records must not be read as committed.
  const abortedFrom = openFrom < base ? openFrom : undefined;
  const times = { maxTimestamp: -1, oldestMs: wallMs, newestMs: wallMs, uploadedMs: wallMs };
  // A tree entry must cover at least one offset, even if the damage begins at the truncation point.
  const lost = TierEntry.create({ base, end: Math.max(end, base + 1), openFrom, abortedFrom, ...times });
  const entries = [...all.filter((entry) => entry.end <= base), lost];
  return { end: lost.end, open: [], entries, trimmed: [], lostAtTruncation: { base, end: lost.end } };
}

async function truncationEnd(remote: RemoteLog): Promise<Offset> {
  const { manifest } = remote;
  const { end = manifest.end, timeMs = Infinity } = manifest.truncation ?? {};
  for await (const entry of remote.extents(manifest.start, ({ maxTimestamp }) => maxTimestamp > timeMs)) {
    for (const { header } of await remote.withBatches(entry, splitBatches)) {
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
