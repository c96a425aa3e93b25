import { type Disk, type Ports, RequestError } from '@moldau/base';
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

/**
 * Gives up a data directory of a stopped broker. A broker without any usable directory does not start, so it cannot be
 * asked. The roster gets the same mark as in a running broker, and the next start creates the replicas again.
 *
 * @throws RequestError if the broker has no such directory, or if its path still has data; DiskError, with the code
 *   ELOCKED while the broker runs
 */
export async function replaceWhileStopped(
  ports: Pick<Ports, 'disk' | 'openStore'>,
  { nodeId, metadataDirectory }: Pick<BrokerConfig, 'nodeId' | 'metadataDirectory'>,
  { name, approve }: Replacement,
): Promise<void> {
  // Opening the store would create it, for example on another machine than the broker's.
  await ports.disk.list(metadataDirectory);
  const store = await ports.openStore(metadataDirectory);
  try {
    const roster = await DirectoryRoster.open(store);
    const lost = roster.known.filter(({ directoryId, path }) => name !== '' && (directoryId === name || path === name));
    if (lost.length === 0) {
      const names = roster.known.map(({ directoryId, path }) => path || directoryId).join(', ') || 'none';
      throw new RequestError('INVALID_REQUEST', `Broker ${nodeId} has no data directory ${name}. It has: ${names}.`);
    }
    for (const { path } of lost) if (path !== '') await checkEmpty(ports.disk, path);
    if (!(await approve(replicasOf(await new MetadataStore(store).load(), nodeId)))) return;
    await roster.save(roster.known.map((known) => (lost.includes(known) ? { ...known, isReplaced: true } : known)));
  } finally {
    await store.close();
  }
}

/** @throws RequestError if a data directory is at this path */
async function checkEmpty(disk: Disk, path: string): Promise<void> {
  try {
    await checkSetUp(disk, path);
  } catch (error) {
    if (error instanceof DirectoryRejectedError) return;
    throw error;
  }
  const message = `${path} still holds a data directory. If it is beyond repair, put an empty disk in its place first.`;
  throw new RequestError('INVALID_REQUEST', message);
}

function replicasOf(image: ClusterImage, brokerId: number): StoredReplica[] {
  return [...image.topics.values()].flatMap(({ name, partitions }) =>
    partitions
      .filter((each) => hasReplica(each, brokerId))
      .map((each) => ({ topic: name, partition: each.partition, isSoleCopy: isSoleCopy(each, brokerId) })),
  );
}
