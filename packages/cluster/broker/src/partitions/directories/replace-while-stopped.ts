import { type Disk, isMissing, type KeyValueStore, type Ports, RequestError } from '@moldau/base';
import { checkSetUp, DirectoryRejectedError } from '@moldau/log';
import { type ClusterImage, hasReplica, isSoleCopy, MetadataStore } from '@moldau/metadata';
import type { BrokerConfig } from '../../config.ts';
import { DirectoryRoster } from './directory-roster.ts';

/** A replica of a stopped broker, by the metadata that the broker stored last. */
interface StoredReplica {
  readonly topic: string;
  readonly partition: number;
  readonly isSoleCopy: boolean;
}

/** An operator's wish to give up a directory of a stopped broker. */
export interface Replacement {
  /** Path or id of the directory. */
  readonly name: string;
  /** Gets the replicas that may have been in the directory. Nothing is changed unless it resolves with true. */
  readonly approve: (replicas: readonly StoredReplica[]) => Promise<boolean>;
}

type StoppedBroker = Pick<BrokerConfig, 'nodeId' | 'metadataDirectory'>;

/** Another shard of the broker's unit, which has a folder in each of the broker's directories. */
interface StoppedShard extends StoppedBroker {
  readonly folderIn: (path: string) => string;
}

/**
 * Gives up a data directory of a stopped broker. A broker without any usable directory does not start, so it cannot be
 * asked. The roster gets the same mark as in a running broker, and the next start creates the replicas again. The folders
 * that other shards have lost with the directory are given up too.
 *
 * @throws RequestError if the broker has no such directory, or if its path still has data; DiskError, with the code
 *   ELOCKED while the broker runs
 */
export async function replaceWhileStopped(
  ports: Pick<Ports, 'disk' | 'openStore'>,
  broker: StoppedBroker,
  { name, approve }: Replacement,
  shards: readonly StoppedShard[] = [],
): Promise<void> {
  const stores: KeyValueStore[] = [];
  const open = async ({ nodeId, metadataDirectory }: StoppedBroker) => {
    // Opening the store would create it, for example on another machine than the broker's.
    await ports.disk.list(metadataDirectory);
    const store = await ports.openStore(metadataDirectory);
    stores.push(store);
    return {
      roster: await DirectoryRoster.open(store),
      replicas: replicasOf(await new MetadataStore(store).load(), nodeId),
    };
  };
  try {
    const own = await open(broker);
    const named = own.roster.known.filter(
      ({ directoryId, path }) => name !== '' && (directoryId === name || path === name),
    );
    if (named.length === 0) {
      const names = own.roster.known.map(({ directoryId, path }) => path || directoryId).join(', ') || 'none';
      throw new RequestError(
        'INVALID_REQUEST',
        `Broker ${broker.nodeId} has no data directory ${name}. It has: ${names}.`,
      );
    }
    const path = named[0]?.path ?? '';
    if (path !== '' && (await hasData(ports.disk, path))) {
      const message = `${path} still holds a data directory. If it is beyond repair, put an empty disk in its place first, and keep the old one until all partitions have their records.`;
      throw new RequestError('INVALID_REQUEST', message);
    }
    const losses = [{ ...own, lost: named }];
    for (const shard of path === '' ? [] : shards) {
      if (await hasData(ports.disk, shard.folderIn(path))) continue;
      try {
        const other = await open(shard);
        const lost = other.roster.known.filter((known) => known.path === shard.folderIn(path));
        if (lost.length > 0) losses.push({ ...other, lost });
      } catch (error) {
        // A shard without metadata remembers no directory that it could miss.
        if (!isMissing(error)) throw error;
      }
    }
    if (!(await approve(losses.flatMap(({ replicas }) => replicas)))) return;
    for (const { roster, lost } of losses)
      await roster.save(roster.known.map((known) => (lost.includes(known) ? { ...known, isReplaced: true } : known)));
  } finally {
    for (const store of stores) await store.close();
  }
}

/** Whether a data directory is at this path. */
async function hasData(disk: Disk, path: string): Promise<boolean> {
  try {
    await checkSetUp(disk, path);
    return true;
  } catch (error) {
    if (error instanceof DirectoryRejectedError) return false;
    throw error;
  }
}

function replicasOf(image: ClusterImage, brokerId: number): StoredReplica[] {
  return [...image.topics.values()].flatMap(({ name, partitions }) =>
    partitions
      .filter((each) => hasReplica(each, brokerId))
      .map((each) => ({ topic: name, partition: each.partition, isSoleCopy: isSoleCopy(each, brokerId) })),
  );
}
