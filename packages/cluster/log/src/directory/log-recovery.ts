import type { Checksum, Disk, Offset } from '@moldau/base';
import { type BatchHeader, batchEndOffset, markerIn } from '@moldau/records';
import { EpochHistory } from '../epoch-history.ts';
import { truncatedLineage } from '../lineage.ts';
import { LOG_CONFIG_DEFAULT, type LogConfig } from '../log-config.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { LogHost } from '../partition/log-host.ts';
import type { RedoOperation } from '../partition/log-types.ts';
import { ProducerState } from '../partition/producer-state.ts';
import { restoreProducers } from '../partition/rebuild-producers.ts';
import { ReplicaLog } from '../partition/replica-log.ts';
import { StateFiles } from '../partition/state-files.ts';
import { type AbortedTransaction, abortedBy } from '../segment/aborted-transactions.ts';
import type { OpenSegments } from '../segment/open-segments.ts';
import { type SegmentFacts, segmentName } from '../segment/segment.ts';
import { scanSegment } from '../segment/segment-scan.ts';
import { SegmentStore } from '../segment/segment-store.ts';
import type { LogRedo } from './redo.ts';
import { replicaDirectoryName } from './replica-directory.ts';

export interface RecoveryPorts {
  readonly disk: Disk;
  readonly checksum: Checksum;
  readonly openSegments: OpenSegments;
  readonly host: LogHost;
  readonly directory: string;
  /** Whether the last stop was clean. Recovery then does not read batches whose producer state is saved in a file. */
  readonly isClean: boolean;
}

/**
 * The config of a recovered log until it gets that of its topic. The topic's configs are unknown until the broker has
 * registered, which may take long. Nothing may expire before then, because the topic may keep its records for longer
 * than the default.
 */
const UNTIL_CONFIGURED: LogConfig = { ...LOG_CONFIG_DEFAULT, retentionMs: -1, retentionBytes: -1 };

/** The result of reading the segments up to their end, or up to the first damaged batch. */
interface ScanResult {
  readonly producers: ProducerState;
  readonly damage: { readonly offset: Offset; readonly positionBytes: number } | undefined;
  /** Size of the batches that had to be read because they follow the newest saved producer state. */
  readonly bytesRead: number;
  /** The aborted transactions that the scan found and that no `.aborted` file lists yet. */
  readonly aborted: readonly AbortedTransaction[];
}

/** What the recovery of the data directory has found out before it recovers a single log. */
interface Findings {
  /** Whether the journal is intact. Bytes of a segment that it does not mention were then never reported as durable. */
  readonly isJournalIntact: boolean;
  readonly hasDirectory: boolean;
}

/**
 * Recovers one log: truncates its segments to the offset up to which they are valid ({@link LogRedo}'s `base`),
 * rebuilds the producer state, and loads the later appends from the shared file and the journal into memory.
 */
export async function recoverLog(ports: RecoveryPorts, redo: LogRedo, found: Findings): Promise<HostedLog> {
  const { isJournalIntact, hasDirectory } = found;
  const directory = `${ports.directory}/${replicaDirectoryName(redo.name)}`;
  // A log without a directory has no files. The checkpoint says whether it should have any.
  const names = hasDirectory ? (await ports.disk.list(directory)).map((entry) => entry.name) : [];
  const facts = redo.reset === undefined ? redo.segments.filter((each) => each.baseOffset < redo.base) : [];
  const kept = facts.filter((each) => names.includes(`${segmentName(each)}.log`));
  const missing = firstMissing(facts, kept, redo);
  const heldEnd = redo.segments.find((each) => each.baseOffset >= redo.base)?.baseOffset ?? redo.segmentsEnd;
  const held = { facts: kept, endOffset: heldEnd, hasDirectory };
  const segments = new SegmentStore(ports, ports.openSegments, directory, held);
  if (missing !== undefined || redo.reset !== undefined || redo.lost !== undefined) await segments.makeDirectory();
  await segments.removeUnlisted(names);
  if (redo.reset === undefined && redo.base < redo.segmentsEnd && missing === undefined) {
    const { startOffset, base } = redo;
    const truncation = {
      startOffset,
      truncationPoint: base,
      chunks: [],
      aborted: [],
      endOffset: base,
      hasParities: false,
      limits: LOG_CONFIG_DEFAULT,
      nowMs: ports.host.ageClock.nowMs(),
    };
    await segments.apply(truncation);
    await segments.trim(truncation);
  }
  const stateFiles = new StateFiles(ports, directory, names);
  stateFiles.truncateTo(redo.reset === undefined ? redo.base : -1);
  const epochs = new EpochHistory();
  epochs.replaceWith(redo.reset?.epochs ?? redo.epochs);
  const scan = await scanUpToDamage(ports, redo, { segments, stateFiles, epochs }, missing);
  const { damage } = scan;
  if (damage === undefined && isJournalIntact && !ports.isClean) await segments.truncateTail('bulk');
  const endOffset = damage?.offset ?? redo.base;
  epochs.truncateTo(endOffset);
  const { lost } = redo;
  const damagedAt = damage?.offset ?? lost?.offset;
  const areFilesBehind = redo.areFilesBehind || damagedAt !== undefined || stateFiles.hasObsolete;
  const parts = { number: redo.number, name: redo.name, directory, segments, stateFiles };
  const log = new ReplicaLog(ports.host, parts, UNTIL_CONFIGURED, {
    startOffset: Math.min(redo.startOffset, endOffset),
    endOffset,
    highWatermark: 0,
    damagedAt: damagedAt ?? redo.damagedAt,
    isIntactBefore: redo.damagedAt === undefined,
    epochs: epochs.entries,
    producers: scan.producers.encode(),
    bytesSinceState: scan.bytesRead,
    areFilesBehind,
    compactedEnd: Math.min(redo.compactedEnd, endOffset),
    lineage: truncatedLineage(redo.lineage, damagedAt ?? redo.end),
    aborted: scan.aborted.filter(({ markerOffset }) => markerOffset < endOffset),
    abortedEnd: Math.min(redo.abortedEnd, endOffset),
  });
  if (damagedAt === undefined) log.replay({ ...redo, shared: areFilesBehind ? undefined : redo.shared });
  else {
    const operations = redo.operations.filter((operation) => isBelow(operation, damagedAt));
    if (damage === undefined)
      log.replay({ operations, startOffset: redo.startOffset, end: damagedAt, shared: undefined });
    await saveUnappendable(ports.disk, directory, redo, damagedAt);
  }
  log.setHighWatermark(Math.min(Math.max(redo.highWatermark, log.startOffset), log.endOffset));
  return log;
}

function isBelow(operation: RedoOperation, offset: Offset): boolean {
  return operation.kind === 'epoch' ? operation.startOffset < offset : operation.endOffset <= offset;
}

/**
 * Saves the appends that follow the damage of a log to a `.log.damaged` file. They come from the shared file and the
 * journal, and cannot be appended because a log cannot have holes. Most are intact, though, and may be the only copy of
 * these records, so they are saved before the journal is trimmed.
 */
async function saveUnappendable(disk: Disk, directory: string, redo: LogRedo, damagedAt: Offset): Promise<void> {
  const appends = redo.operations
    .filter((operation) => operation.kind === 'append')
    .filter((append) => !isBelow(append, damagedAt));
  const { offset: baseOffset = 0, parts = [] } = redo.lost ?? {};
  const pieces = [...parts.map((batches) => ({ baseOffset, batches })), ...appends];
  pieces.sort((left, right) => left.baseOffset - right.baseOffset);
  const [first] = pieces;
  if (first === undefined) return;
  const path = `${directory}/${segmentName({ baseOffset: first.baseOffset, generation: 0 })}.log.damaged`;
  const file = await disk.open(path, { lane: 'checkpoint', mode: 'createOrOpen' });
  try {
    await file.truncate(0);
    let position = 0;
    for (const { batches } of pieces) {
      await file.write(position, [batches]);
      position += batches.length;
    }
    await file.sync();
  } finally {
    await file.close();
  }
  await disk.syncDirectory(directory);
}

/** Returns where the log is damaged if a segment is missing that the checkpoint lists and that is still needed. */
function firstMissing(
  facts: readonly SegmentFacts[],
  kept: readonly SegmentFacts[],
  redo: LogRedo,
): ScanResult['damage'] {
  for (const [index, each] of facts.entries()) {
    const end = facts[index + 1]?.baseOffset ?? redo.base;
    if (!kept.includes(each) && end > redo.startOffset) {
      return { offset: each.baseOffset, positionBytes: facts[index - 1]?.sizeBytes ?? 0 };
    }
  }
  return undefined;
}

function earlierDamage(left: ScanResult['damage'], right: ScanResult['damage']): ScanResult['damage'] {
  if (left === undefined || right === undefined) return left ?? right;
  return left.offset <= right.offset ? left : right;
}

interface Sources {
  readonly segments: SegmentStore;
  readonly stateFiles: StateFiles;
  readonly epochs: EpochHistory;
}

/**
 * Reads the producer state, and sets the segments aside from the first damage on. A saved producer state may include
 * batches after the damage, such as the marker of a transaction that is now open again. The state is then read again
 * without that file.
 *
 * @param known damage that is known before the segments are read
 */
async function scanUpToDamage(
  ports: RecoveryPorts,
  redo: LogRedo,
  sources: Sources,
  known: ScanResult['damage'],
): Promise<ScanResult> {
  let scan = await scanSegments(ports, redo, sources);
  let damage = earlierDamage(known, scan.damage);
  while (damage !== undefined) {
    await sources.segments.quarantineFrom(damage.offset, damage.positionBytes);
    sources.stateFiles.truncateTo(damage.offset);
    if (!scan.producers.reachesBeyond(damage.offset)) break;
    scan = await scanSegments(ports, { ...redo, base: damage.offset }, sources);
    if (scan.damage === undefined || scan.damage.offset >= damage.offset) break;
    damage = scan.damage;
  }
  return { ...scan, damage };
}

async function scanSegments(
  ports: RecoveryPorts,
  redo: LogRedo,
  { segments, stateFiles, epochs }: Sources,
): Promise<ScanResult> {
  const producers = new ProducerState();
  if (redo.reset !== undefined) {
    producers.replaceWith(redo.reset.producers);
    await stateFiles.save({ offset: redo.base, producers: redo.reset.producers });
    await stateFiles.tidy();
    return { producers, damage: undefined, bytesRead: 0, aborted: [] };
  }
  const state = await stateFiles.load(redo.base);
  const known = restoreProducers(producers, state, segments.segments[0]?.baseOffset ?? redo.base);
  // If batches after the loaded producer state have been deleted, use a state file from above the log's new end and
  // roll it back. That file may be the only one that still knows the deleted batches.
  const later = (state?.offset ?? 0) < known ? await stateFiles.loadObsolete() : undefined;
  if (later !== undefined) {
    producers.replaceWith(later.producers);
    producers.rewind({ startOffset: known, endOffset: redo.base });
  }
  // In that case, make the next checkpoint save the producer state, because it removes the state file that was used.
  let bytesRead = later === undefined ? 0 : Number.POSITIVE_INFINITY;
  if (ports.isClean && known === redo.base && redo.abortedEnd === redo.base)
    return { producers, damage: undefined, bytesRead, aborted: [] };
  const nowMs = ports.host.ageClock.nowMs();
  const aborted: AbortedTransaction[] = [];
  const take = (batch: Uint8Array, header: BatchHeader): void => {
    const found = header.baseOffset < redo.abortedEnd ? undefined : abortedBy(batch, header);
    if (found !== undefined) aborted.push(found);
    // A state that was saved at the log start lacks the batch within which that start lies.
    if (batchEndOffset(header) <= known) return;
    producers.apply(header, nowMs, markerIn(batch, header));
    bytesRead += header.sizeBytes;
  };
  // Read at least the last batch: this detects a file that has become shorter.
  const from = Math.min(known, redo.abortedEnd, Math.max(redo.base - 1, 0));
  const damage = await scanFrom({ segments, epochs, checksum: ports.checksum }, from, redo.base, take);
  const last = segments.segments.at(-1);
  // Check whether the truncation of the segments met damage. It then ended at the last valid batch, and the records
  // from there up to `redo.base` are lost.
  const lostFrom = segments.takeDamage();
  const short = lostFrom === undefined ? undefined : { offset: lostFrom, positionBytes: last?.sizeBytes ?? 0 };
  return { producers, damage: damage ?? short, bytesRead, aborted };
}

async function scanFrom(
  log: { readonly segments: SegmentStore; readonly epochs: EpochHistory; readonly checksum: Checksum },
  from: Offset,
  logEnd: Offset,
  take: (batch: Uint8Array, header: BatchHeader) => void,
): Promise<ScanResult['damage']> {
  const { segments: store, epochs, checksum } = log;
  const historyStart = epochs.entries[0]?.startOffset ?? logEnd;
  let end: Offset = from;
  for (let segment = store.segmentFor(from); segment !== undefined; segment = store.next(segment)) {
    const current = segment;
    const positionBytes = await store.use(current, async (open) => {
      const startBytes = open.index.positionBelow(from);
      const firstOffset = open.index.offsetAt(startBytes) ?? current.baseOffset;
      const endOffset = store.next(current)?.baseOffset ?? logEnd;
      const range = { startBytes, endBytes: current.sizeBytes, firstOffset, endOffset, parities: open.index.parities };
      end = firstOffset;
      let wrongAt: number | undefined;
      const { fault, endBytes } = await scanSegment(open.file, range, checksum, (batch, header, position) => {
        const batchEnd = batchEndOffset(header);
        // Use the last offset of the batch: the log may start within the batch, and the epochs below the start are
        // unknown.
        const isWrong = batchEnd > historyStart && header.leaderEpoch !== epochs.epochAt(batchEnd - 1);
        if (isWrong) wrongAt = position;
        else {
          end = batchEnd;
          take(batch, header);
        }
        return !isWrong;
      });
      return wrongAt ?? (fault === undefined ? undefined : endBytes);
    });
    if (positionBytes !== undefined) return { offset: end, positionBytes };
  }
  return undefined;
}
