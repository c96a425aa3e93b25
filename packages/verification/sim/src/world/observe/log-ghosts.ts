/**
 * Keeps the ghost's copy of each log: every change given to the log, and after a start the recovered log. Its segments are
 * read from the simulated disk, without asking the broker.
 */

import { type DirectoryId, MalformedBytesError, type NodeId, type Offset, pureChecksum } from '@moldau/base';
import type { BrokerInspection } from '@moldau/broker';
import { type ObservedLog, type PartitionFrame, segmentName } from '@moldau/log';
import type { DirectoryVerdict } from '@moldau/proto';
import { BATCH_HEADER_BYTES, type BatchHeader, isChecksumRight, parseBatchHeader } from '@moldau/records';
import type { Coverage } from '../../coverage.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { ReplicaCopies } from '../../ghost/replica-copies.ts';
import type { ReplicaLog } from '../../ghost/replica-log.ts';
import type { BrokerView } from '../../observation.ts';
import { noteAppended } from './transaction-ghosts.ts';

/** The parts of {@link World} that this module needs. */
export interface LogContext {
  readonly ghost: Ghost;
  readonly coverage: Pick<Coverage, 'truncations' | 'logResets' | 'compactions' | 'diskMoves'>;
  readonly watch: { readonly observation: { readonly brokers: readonly BrokerView[] } };
  readonly brokers: ReadonlyMap<NodeId, LogHost>;
}

interface LogHost {
  readonly disk: { contents(path: string): Uint8Array | undefined };
  /** Files with a flipped bit. */
  readonly rottenPaths: Set<string>;
  readonly node: { inspect(): Pick<BrokerInspection, 'brokerEpoch' | 'image'> } | undefined;
}

/** The parts of a log that its observer needs. */
export type SeenLog = Pick<
  ObservedLog,
  | 'name'
  | 'directory'
  | 'startOffset'
  | 'endOffset'
  | 'highWatermark'
  | 'damagedAt'
  | 'segmentFacts'
  | 'unwrittenChunks'
>;

export interface SeenDirectory {
  readonly path: string;
  readonly directoryId: DirectoryId;
  readonly verdict: DirectoryVerdict;
  logs(): Iterable<SeenLog>;
}

/** {@link LogObserver} for {@link SeenLog}. */
export interface SeenLogObserver {
  opened(directory: SeenDirectory): void;
  changed(log: SeenLog, frame: PartitionFrame): void;
  compacted(log: SeenLog): void;
  replaced(log: SeenLog, copy: SeenLog): void;
  refilled(log: SeenLog, end: Offset): void;
  moves(log: SeenLog, step: 'copied' | 'switched' | 'failed', directory: string): void;
}

export function logGhosts(world: LogContext, brokerId: NodeId): SeenLogObserver {
  const copiesOf = ({ name }: SeenLog): ReplicaCopies =>
    world.ghost.copies(brokerId, partitionKey(name.topicId, name.partition));
  return {
    opened(data) {
      world.ghost.directoryOpened(brokerId, data.path, data.directoryId);
      const there = new Set<string>();
      for (const log of data.logs()) {
        there.add(log.directory);
        const copies = copiesOf(log);
        // A directory that returns may hold an old copy. The broker goes on to serve the newer one in another directory.
        const isServed = copies.place === undefined || copies.place === log.directory;
        recover(world, brokerId, log, isServed ? copies.serve(log.directory) : copies.at(log.directory));
        noteRecovered(world.ghost, brokerId, log, copies.at(log.directory));
        noteThinned(world.ghost, log, copies.at(log.directory));
        if (data.verdict === 'damaged') noteDamaged(world.ghost, brokerId, log, copies.at(log.directory));
      }
      for (const copies of world.ghost.copiesOn(brokerId)) {
        for (const { directory } of [...copies.all()])
          if (directory.startsWith(`${data.path}/`) && !there.has(directory)) copies.giveUp(directory);
      }
    },
    changed(log, frame) {
      const key = partitionKey(log.name.topicId, log.name.partition);
      world.ghost.touched.add(key);
      noteFaults(world, brokerId, log, frame);
      if (frame.kind === 'start') noteStart(world, brokerId, log, frame.startOffset);
      change(world, key, copiesOf(log), log.directory, frame);
      noteAppended(world.ghost, log, frame);
    },
    moves(log, step, directory) {
      const copies = copiesOf(log);
      if (step === 'failed') copies.giveUp(directory);
      else if (step === 'switched') {
        world.coverage.diskMoves++;
        copies.move({ from: log.directory, to: directory });
      } else {
        copies.addCopy(directory);
        // A move copies a flipped bit that no checksum covers.
        const rotten = world.brokers.get(brokerId)?.rottenPaths;
        for (const path of [...(rotten ?? [])]) rotten?.add(path.replace(log.directory, directory));
      }
    },
    refilled(log, end) {
      world.ghost.touched.add(partitionKey(log.name.topicId, log.name.partition));
      const paths = log
        .segmentFacts()
        .flatMap((segment) => (segment.baseOffset < end ? `${log.directory}/${segmentName(segment)}.log` : []));
      const { disk } = world.brokers.get(brokerId) ?? {};
      const batches = paths.map((path) => intactPrefix(disk?.contents(path) ?? new Uint8Array(0)));
      copiesOf(log).at(log.directory).refill(log.startOffset, end, batches);
    },
    replaced(log, copy) {
      world.ghost.touched.add(partitionKey(log.name.topicId, log.name.partition));
      world.coverage.logResets++;
      recover(world, brokerId, copy, copiesOf(log).at(log.directory));
      const { startOffset, highWatermark } = copy;
      noteThinned(world.ghost, { name: log.name, startOffset, highWatermark }, copiesOf(log).at(log.directory));
      const rotten = world.brokers.get(brokerId)?.rottenPaths;
      for (const path of [...(rotten ?? [])]) rotten?.add(path.replace(copy.directory, log.directory));
    },
    compacted(log) {
      world.ghost.touched.add(partitionKey(log.name.topicId, log.name.partition));
      world.coverage.compactions++;
      compact(world, brokerId, log, copiesOf(log).at(log.directory));
      noteThinned(world.ghost, log, copiesOf(log).at(log.directory));
    },
  };
}

/** Rebuilds the ghost's copy from the segments, and from the batches that the log has recovered from the shared file. */
function recover(world: LogContext, brokerId: NodeId, log: SeenLog, ghost: ReplicaLog): void {
  const host = world.brokers.get(brokerId);
  const segments = log.segmentFacts();
  const before = ghost.copy();
  // The first batch may begin below the log start, or above it after a compaction.
  ghost.resetTo(Math.min(segments[0]?.baseOffset ?? log.startOffset, log.startOffset));
  for (const [index, { baseOffset, generation, sizeBytes }] of segments.entries()) {
    const path = `${log.directory}/${segmentName({ baseOffset, generation })}.log`;
    const bytes = host?.disk.contents(path);
    const end = segments[index + 1]?.baseOffset ?? log.unwrittenChunks[0]?.baseOffset ?? log.endOffset;
    if (host?.rottenPaths.has(path)) {
      // The log still claims to hold records that have rotted unnoticed. It verifies records before it returns them.
      ghost.recall(before, baseOffset, end);
      // The ghost may have dropped these records in a reset that did not become durable.
      if (bytes !== undefined) ghost.complete(intactPrefix(bytes.subarray(0, sizeBytes)));
    } else if (bytes !== undefined) ghost.append(bytes.subarray(0, sizeBytes));
  }
  for (const { bytes } of log.unwrittenChunks) ghost.append(bytes);
  ghost.advanceStart(log.startOffset);
  ghost.endAt(log.endOffset);
}

/** Judges only records written since an unclean election: older ones may have been replicated before it lost them. */
function noteRecovered(ghost: Ghost, brokerId: NodeId, { name, highWatermark }: SeenLog, recovered: ReplicaLog): void {
  const key = partitionKey(name.topicId, name.partition);
  const partition = ghost.partition(key);
  if (partition === undefined || partition.uncleanEpoch === 0 || highWatermark <= partition.committedEnd) return;
  const last = recovered.at(highWatermark - 1);
  if (last === undefined || last.epoch < partition.uncleanEpoch) return;
  ghost.unfoundedHighWatermarks.push(
    `broker ${brokerId} recovers ${key} with high watermark ${highWatermark}, but it is replicated up to ${partition.committedEnd}`,
  );
  ghost.isAlarmed = true;
}

/** Damage may undo the truncation after an unclean election. The replica is then in no ISR, and truncates again. */
function noteDamaged(ghost: Ghost, brokerId: NodeId, { name, endOffset }: SeenLog, recovered: ReplicaLog): void {
  const partition = ghost.partition(partitionKey(name.topicId, name.partition));
  const last = recovered.at(endOffset - 1);
  if (partition !== undefined && last !== undefined && last.epoch < partition.uncleanEpoch)
    partition.outdated.add(brokerId);
}

/** Applies a compaction: only closed segments are compacted, and their files are complete. */
function compact(world: LogContext, brokerId: NodeId, log: SeenLog, ghost: ReplicaLog): void {
  const host = world.brokers.get(brokerId);
  const segments = log.segmentFacts();
  const last = segments.at(-1);
  const isLastCompacted = (last?.generation ?? 0) > 0;
  const closed = isLastCompacted ? segments : segments.slice(0, -1);
  const paths = closed.map((segment) => `${log.directory}/${segmentName(segment)}.log`);
  // A log with a flipped bit is judged by what it claims to hold.
  if (last === undefined || paths.some((path) => host?.rottenPaths.has(path))) return;
  const batches = paths.map((path) => host?.disk.contents(path) ?? new Uint8Array(0));
  const end = isLastCompacted ? (log.unwrittenChunks[0]?.baseOffset ?? log.endOffset) : last.baseOffset;
  ghost.compact(0, end, batches);
}

function noteThinned(
  ghost: Ghost,
  { name, startOffset, highWatermark }: Pick<SeenLog, 'name' | 'startOffset' | 'highWatermark'>,
  log: ReplicaLog,
): void {
  const partition = ghost.partition(partitionKey(name.topicId, name.partition));
  if (partition?.isDispensable === undefined) return;
  for (const { offset } of partition.pastWithin({ start: startOffset, end: highWatermark }))
    if (log.at(offset) === undefined) partition.thinned.add(offset);
}

/** Returns the batches before the first damaged one. */
function intactPrefix(bytes: Uint8Array): Uint8Array {
  let position = 0;
  while (position + BATCH_HEADER_BYTES <= bytes.length) {
    let header: BatchHeader;
    try {
      header = parseBatchHeader(bytes, position);
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      break;
    }
    if (!isChecksumRight(bytes, header, pureChecksum, position)) break;
    position += header.sizeBytes;
  }
  return bytes.subarray(0, position);
}

function change(world: LogContext, key: string, copies: ReplicaCopies, directory: string, frame: PartitionFrame): void {
  const ghost = copies.at(directory);
  switch (frame.kind) {
    case 'append':
      for (const { offset, record } of ghost.append(frame.batches))
        world.ghost.partition(key)?.appended({ offset, epoch: record.epoch, value: record.value });
      return;
    case 'truncate':
      world.coverage.truncations++;
      ghost.truncateTo(frame.endOffset);
      return;
    case 'reset':
      world.coverage.logResets++;
      ghost.resetTo(frame.offset);
      return;
    case 'start':
      ghost.advanceStart(frame.startOffset);
      return;
    case 'create':
      copies.serve(directory).resetTo(0);
      return;
    case 'delete':
    case 'stray':
      copies.giveUp(directory);
      return;
    case 'epoch':
    case 'lineage':
      return;
    default:
      frame satisfies never;
  }
}

/** A broker that knows of tiering deletes nothing by moving a start. Only the start of a manifest does. */
function noteStart({ ghost, brokers }: LogContext, brokerId: NodeId, { name }: SeenLog, startOffset: Offset): void {
  const key = partitionKey(name.topicId, name.partition);
  const partition = ghost.partition(key) ?? ghost.everKnown.get(key);
  if (partition === undefined) return;
  const isTiered =
    partition.tierId && brokers.get(brokerId)?.node?.inspect().image.topics.get(name.topicId)?.tierId !== '';
  if (!isTiered) partition.retained(startOffset);
  if (partition.tierId === '' || startOffset <= Math.max(partition.evictedEnd, partition.legalStart)) return;
  partition.evictedEnd = startOffset;
  ghost.tierCoverage.evictions++;
}

function noteFaults(world: LogContext, brokerId: NodeId, { name, damagedAt }: SeenLog, frame: PartitionFrame): void {
  const { ghost } = world;
  const key = partitionKey(name.topicId, name.partition);
  if (frame.kind === 'truncate') {
    // A damaged replica may truncate anywhere, because it cannot be elected.
    if (damagedAt !== undefined) return;
    const view = world.watch.observation.brokers.find((broker) => broker.brokerId === brokerId);
    const highWatermark = view?.replicas.find((replica) => replica.key === key)?.highWatermark ?? 0;
    if (frame.endOffset >= highWatermark || ghost.isOutdated(key, brokerId)) return;
    ghost.truncationsBelowHighWatermark.push(
      `broker ${brokerId} truncates ${key} to ${frame.endOffset}, below its high watermark ${highWatermark}`,
    );
    ghost.isAlarmed = true;
  } else if (frame.kind === 'delete') {
    const { brokerEpoch, image } = world.brokers.get(brokerId)?.node?.inspect() ?? {};
    if (brokerEpoch !== undefined && image !== undefined && image.offset >= brokerEpoch) return;
    ghost.unfoundedDeletions.push(`broker ${brokerId} deletes ${key} with metadata up to ${image?.offset}`);
    ghost.isAlarmed = true;
  }
}
