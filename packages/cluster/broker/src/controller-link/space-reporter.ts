import { getOrCreate, type TopicId } from '@moldau/base';
import type { LogDirectory } from '@moldau/log';
import type { DirectorySpace, HeartbeatRequest, HeartbeatResponse } from '@moldau/proto';

interface DataDirectories {
  readonly online: readonly LogDirectory[];
  readonly offline: readonly unknown[];
}

/** Tells the controller in each heartbeat how full the disks are, and on request what fills them. */
export class SpaceReporter {
  readonly #directories: DataDirectories;
  readonly #isCordoned: (directory: LogDirectory) => boolean;
  #isRequested = false;

  constructor(directories: DataDirectories, isCordoned: (directory: LogDirectory) => boolean) {
    this.#directories = directories;
    this.#isCordoned = isCordoned;
  }

  told({ reportsSpace }: HeartbeatResponse): void {
    this.#isRequested = reportsSpace;
  }

  /** Returns the fields of the next heartbeat. It waits for no disk. */
  next(): Pick<HeartbeatRequest, 'diskUsedPercent' | 'fullDirectoryIds' | 'space'> {
    const { online, offline } = this.#directories;
    const shares = online.map(({ lastSpace: last }) => (last?.totalBytes ? 1 - last.freeBytes / last.totalBytes : 0));
    const space = this.#isRequested
      ? { directories: online.map((each) => this.#describe(each)), impaired: offline.length > 0 }
      : undefined;
    this.#isRequested = false;
    const fullDirectoryIds = online.filter(({ isFull }) => isFull).map(({ directoryId }) => directoryId);
    return { diskUsedPercent: Math.ceil(100 * Math.max(0, ...shares)), fullDirectoryIds, space };
  }

  #describe(directory: LogDirectory): DirectorySpace {
    const topics = new Map<TopicId, { topicId: TopicId; partitions: number[]; bytes: number[] }>();
    for (const { name, sizeBytes } of directory.logs()) {
      const topic = getOrCreate(topics, name.topicId, () => ({ topicId: name.topicId, partitions: [], bytes: [] }));
      topic.partitions.push(name.partition);
      topic.bytes.push(sizeBytes);
    }
    const { fileSystem = '', totalBytes = 0, freeBytes = 0, roomBytes = 0 } = directory.space() ?? {};
    const cordoned = this.#isCordoned(directory);
    return { fileSystem, totalBytes, freeBytes, roomBytes, cordoned, topics: [...topics.values()] };
  }
}
