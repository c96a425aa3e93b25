import { getOrCreate, type NodeId, type TopicId } from '@moldau/base';
import { allPartitions, type ClusterImage, failureDomain, isActive, type PartitionState } from '@moldau/metadata';
import type { SpaceReport, TopicSizes } from '@moldau/proto';

/** One file system. The brokers of one host may share it. */
export interface Volume {
  readonly totalBytes: number;
  readonly usedBytes: number;
  /** What can be appended before appends are rejected. */
  readonly roomBytes: number;
  /** What the replicas that are assigned to its brokers have yet to copy. */
  comingBytes: number;
  readonly contents: { readonly brokerId: NodeId; readonly topics: readonly TopicSizes[] }[];
}

/** The size of a replica, and how full it may make a disk. */
interface Need {
  readonly bytes: number;
  readonly percentMax: number;
}

/** Bytes by topic and partition. */
type Sizes = Map<TopicId, number[]>;

/**
 * The room on the disks of the active brokers while a plan is made. A broker chooses the directory of a new replica
 * itself, so the replica must fit into each one that is not cordoned.
 */
export class DiskRoom {
  readonly #volumes = new Map<string, Volume>();
  readonly #brokers = new Map<NodeId, { readonly open: readonly Volume[]; readonly sizes: Sizes }>();
  /** Of the largest replica of each partition. */
  readonly #sizes: Sizes = new Map();

  constructor(image: ClusterImage, reports: ReadonlyMap<NodeId, SpaceReport>) {
    for (const [brokerId, report] of reports) {
      const broker = image.brokers.get(brokerId);
      if (broker && isActive(broker)) this.#add(brokerId, broker.host || `#${failureDomain(broker)}`, report);
    }
    // This also counts a move that has ended since the report.
    for (const state of allPartitions(image))
      for (const { brokerId } of state.replicas) this.book(brokerId, this.missingBytes(state, brokerId));
  }

  get volumes(): Iterable<Volume> {
    return this.#volumes.values();
  }

  /** Returns the volumes on which the broker puts new replicas; none if its room is unknown. */
  volumesOf(brokerId: NodeId): readonly Volume[] {
    return this.#brokers.get(brokerId)?.open ?? [];
  }

  /** Returns the size on disk; undefined if no replica in sync has reported. */
  bytesOf(state: PartitionState): number | undefined {
    return state.isr.some((id) => this.#brokers.has(id)) ? sizeIn(this.#sizes, state) : undefined;
  }

  missingBytes(state: PartitionState, brokerId: NodeId): number {
    return sizeIn(this.#sizes, state) - sizeIn(this.#brokers.get(brokerId)?.sizes, state);
  }

  fits(brokerId: NodeId, need: Need): boolean {
    const open = this.volumesOf(brokerId);
    return open.length > 0 && open.every((each) => hasRoom(each, need));
  }

  book(brokerId: NodeId, bytes: number): void {
    for (const volume of this.volumesOf(brokerId)) volume.comingBytes += bytes;
  }

  #add(brokerId: NodeId, host: string, { directories }: SpaceReport): void {
    const [open, sizes]: [Set<Volume>, Sizes] = [new Set(), new Map()];
    for (const [index, { fileSystem, totalBytes, freeBytes, roomBytes, cordoned, topics }] of directories.entries()) {
      for (const topic of topics) for (const into of [sizes, this.#sizes]) addSizes(into, topic);
      if (totalBytes <= 0) continue;
      const key = fileSystem === '' ? `${brokerId}/${index}` : `${host} ${fileSystem} ${totalBytes}`;
      const usedBytes = totalBytes - freeBytes;
      const volume = getOrCreate(this.#volumes, key, () => ({
        totalBytes,
        usedBytes,
        roomBytes,
        comingBytes: 0,
        contents: [],
      }));
      volume.contents.push({ brokerId, topics });
      if (!cordoned) open.add(volume);
    }
    const isMeasured = directories.every(({ totalBytes }) => totalBytes > 0);
    this.#brokers.set(brokerId, { open: isMeasured ? [...open] : [], sizes });
  }
}

export function hasRoom(
  { comingBytes, roomBytes, totalBytes, usedBytes }: Volume,
  { bytes, percentMax }: Need,
): boolean {
  return comingBytes + bytes <= Math.min(roomBytes, (totalBytes * percentMax) / 100 - usedBytes);
}

export function isFullerThan({ usedBytes, totalBytes }: Volume, percent: number): boolean {
  return usedBytes > (totalBytes * percent) / 100;
}

function addSizes(sizes: Sizes, { topicId, partitions, bytes }: TopicSizes): void {
  const known = getOrCreate(sizes, topicId, () => []);
  for (const [at, partition] of partitions.entries())
    known[partition] = Math.max(known[partition] ?? 0, bytes[at] ?? 0);
}

function sizeIn(sizes: Sizes | undefined, { topicId, partition }: PartitionState): number {
  return sizes?.get(topicId)?.[partition] ?? 0;
}
