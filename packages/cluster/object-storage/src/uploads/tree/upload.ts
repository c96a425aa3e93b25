import type { Offset } from '@moldau/base';
import type { PartitionLog } from '@moldau/log';
import { batchEndOffset, splitBatches } from '@moldau/records';
import type { BlobWriter } from '../../formats/blob-writer.ts';
import type { TierLimits } from '../../formats/limits.ts';
import { type PartitionManifest, purgesWith } from '../../formats/partition-manifest.ts';
import { bytesOf, looseIndex, mayJoin, type RemoteConfig, type TreeEntry } from '../../formats/tree-entry.ts';
import { DamagedRange, type RemoteLog } from '../../reads/remote-log.ts';
import { batchesOf, type LocalLog, localBatches } from './local-batches.ts';
import { grouped, type Piece, writeExtent, writeRoot } from './tree-writing.ts';
import { UploadScan } from './upload-scan.ts';
import { producersToUpload } from './uploaded-producers.ts';

interface UploadTask {
  readonly out: BlobWriter;
  readonly log: LocalLog;
  readonly config: RemoteConfig;
  /** The offset up to which batches are uploaded; at most the high watermark. */
  readonly end: Offset;
  /** The upload starts no further extent after this many new bytes. */
  readonly bytesMax: number;
  readonly wallMs: number;
  /** If set, only full extents are uploaded. The remaining batches wait for a later upload. */
  readonly sealsOnly: boolean;
  /**
   * If set, the partition's extents in packs, the objects that it shares with other partitions, are written again. The
   * old packs can then be deleted.
   */
  readonly repacks: boolean;
  /** Set for a topic with declared queues and no compaction by key. The duplicate jobs that it drops were never in its log. */
  readonly dropsDuplicates?: boolean;
  /** Set for a topic with `key.index`, unless it is a mirror's copy. The records that it drops for conflicts leave gaps too. */
  readonly dropsConflicts?: boolean;
  /** What the bucket keeps besides the batches. */
  readonly state: { readonly log: Pick<PartitionLog, 'producerSnapshot' | 'ageNowMs'>; readonly ledMs: number };
  /** Called for damage that does not stop the upload. */
  readonly onDamage: (damage: DamagedRange) => void;
}

/**
 * Whether the partition's blobs in packs, the objects that it shares with other partitions, are due to be written
 * again. All partitions are due at the same fixed times, so they share one download of each old pack.
 */
export function isRepackDue({ root, packedMs }: PartitionManifest, { repackMs }: TierLimits, wallMs: number): boolean {
  return root !== undefined && Math.floor(packedMs / repackMs) !== Math.floor(wallMs / repackMs);
}

/**
 * Uploads the log's batches after the manifest's end offset. Returns the manifest to commit, or the unchanged manifest
 * if there is nothing to do.
 */
export async function upload(remote: RemoteLog, task: UploadTask): Promise<PartitionManifest> {
  const { manifest, blobs } = remote;
  const { log, wallMs, state } = task;
  const root = await remote.root();
  const scan = new UploadScan(manifest, root, wallMs);
  const entries = root.entries.filter(({ end }) => end > manifest.start);
  if (log.startOffset > manifest.end) {
    const lost = scan.lose(log);
    entries.push(lost);
    task.onDamage(new DamagedRange(lost));
  }
  const loose: (TreeEntry | Piece)[] = entries.splice(looseIndex(entries));
  let newBytes = 0;
  while (scan.end < task.end && newBytes < task.bytesMax) {
    const bytes = blobs.limits.extentBytes - bytesOf(loose);
    const batches = await localBatches(log, { base: scan.end, end: task.end, bytes });
    const seals = batches.length >= bytes;
    if (batches.length === 0 || (task.sealsOnly && !seals)) break;
    newBytes += batches.length;
    const to = splitBatches(batches).reduce((_, { header }) => batchEndOffset(header), scan.end);
    loose.push(scan.add(batches, { ageMs: log.appendAges({ from: scan.end, to }).ageMsMin, ledMs: state.ledMs }));
    if (seals) entries.push(...(await merged(remote, loose.splice(0), task, 'alone')));
  }
  if (scan.end === manifest.end && !task.repacks) return manifest;
  scan.agreeWith(log);
  const producers = producersToUpload(state.log, scan.facts);
  entries.push(...(await merged(remote, loose, task, 'packed')));
  // When the extents in packs are rewritten, do not describe the new root by its difference from the earlier root. That
  // would keep the earlier root's pack from being deleted.
  const earlier = manifest.root === undefined || task.repacks ? undefined : { at: manifest.root, root };
  const hasGaps = scan.hasGaps || (scan.hasAppendTimeGaps && !task.dropsDuplicates);
  return {
    ...manifest,
    ...scan.facts,
    root: await writeRoot(task.out, blobs, { entries, open: scan.open, producers }, earlier),
    bytes: manifest.bytes + newBytes,
    wholeFrom: Math.max(manifest.wholeFrom, uploadedReach(task, hasGaps)),
    ...purgesWith(manifest, log, { base: manifest.end, end: scan.end }),
    ledMs: state.ledMs,
    packedMs: task.repacks || manifest.root === undefined ? wallMs : manifest.packedMs,
  };
}

/** Returns the offset below which compaction may have removed records from the uploaded batches. */
function uploadedReach({ log, dropsConflicts }: UploadTask, hasGaps: boolean): Offset {
  if (dropsConflicts) return hasGaps ? Math.min(log.lineage.supersedingEnd, log.endOffset) : 0;
  // If the uploaded batches have gaps, assume that compaction has reached the log end. It is unknown how far an
  // unfinished compaction got, or that of another replica. Otherwise use the log's compacted end, because manifests
  // written at level 15 of `metadata.version` have recorded no gaps.
  return hasGaps ? log.endOffset : log.compactedEnd;
}

/**
 * Writes a partition's new batches as extents, together with its earlier small extents that are due to be joined or
 * rewritten. Returns the tree entries of all of `loose`.
 */
async function merged(
  remote: RemoteLog,
  loose: readonly (TreeEntry | Piece)[],
  task: UploadTask,
  place: 'packed' | 'alone',
): Promise<TreeEntry[]> {
  const { looseMax, mergeMs } = remote.blobs.limits;
  const movesAll = place === 'alone' || task.repacks;
  const period = (timeMs: number): number => Math.floor(timeMs / mergeMs);
  const joins = (earlier: TreeEntry, later: TreeEntry): boolean => {
    // New records must not take over the age of compacted ones, or their compaction would be overdue at once.
    if (task.config.compaction !== undefined && earlier.end === remote.manifest.compactedEnd) return false;
    const own = period(later.uploadedMs);
    const isDue = own === period(earlier.uploadedMs) && own < period(task.wallMs);
    return (isDue || movesAll || loose.length >= looseMax) && mayJoin({ earlier, later }, task.config, task.wallMs);
  };
  const entries: TreeEntry[] = [];
  for (const group of grouped(loose, joins)) {
    const pieces: Piece[] = [];
    for (const entry of group) {
      const piece = 'batches' in entry ? entry : (movesAll || group.length > 1) && (await loaded(remote, entry, task));
      if (piece === false)
        entries.push(...(await writeExtent(task.out, pieces.splice(0), place, task.log.startOffset)), entry);
      else pieces.push(piece);
    }
    entries.push(...(await writeExtent(task.out, pieces, place, task.log.startOffset)));
  }
  return entries;
}

/**
 * Loads the batches of an extent. Returns false if it is damaged; its tree entry then stays, so that readers see the
 * damage and uploads go on.
 */
async function loaded(remote: RemoteLog, entry: TreeEntry, { log, onDamage }: UploadTask): Promise<Piece | false> {
  try {
    return { ...entry, batches: await batchesOf(entry, remote, log) };
  } catch (error) {
    if (!(error instanceof DamagedRange)) throw error;
    onDamage(error);
    return false;
  }
}
