import { present } from '@moldau/base';
import type { DirectoryVerdict, LogDirectory, RegisterBrokerRecord } from '@moldau/proto';
import type { Durability } from '../configs/topic-config.ts';
import { OFFLINE_DIRECTORY, type ReplicaState } from '../image/partition-state.ts';

/** From the verdict that keeps all records to the one that keeps none. */
const WORSE: readonly DirectoryVerdict[] = ['clean', 'crashed-intact', 'damaged', 'new', 'unspecified'];

/**
 * Whether a replica still has every record below the high watermark after a restart of its broker. In a `flushed` topic
 * these records were on disk, so a crash without damage loses none. In a `replicated` topic they may have been in
 * memory only.
 */
export function survivesRestart(verdict: DirectoryVerdict, durability: Durability): boolean {
  return verdict === 'clean' || (verdict === 'crashed-intact' && durability === 'flushed');
}

/**
 * Like {@link survivesRestart}, for a sole copy. A damaged log of a `flushed` topic is read-only and better than
 * nothing. A crash of a `replicated` topic leaves no trace of lost records in the log, which would assign the same
 * offsets again.
 */
export function servesWhatIsLeft(verdict: DirectoryVerdict, durability: Durability): boolean {
  return verdict === 'damaged' ? durability === 'flushed' : survivesRestart(verdict, durability);
}

/** Data directories in a broker's registration. */
export type DirectoryClaims = Pick<RegisterBrokerRecord, 'directories' | 'offlineDirectories'>;

/**
 * Returns what recovery found in the directory of this replica. A directory that the broker no longer has counts as
 * new. An offline directory has no known loss: the broker reports the replicas in it before it becomes ready.
 *
 * When the metadata does not know the replica's directory, the worst verdict among the broker's directories counts,
 * since the replica may lie in any of them. A new directory does not count, because it was empty, unless a directory of
 * the previous run is missing: the new one may then have replaced it. A drained directory had no replicas.
 */
export function verdictForReplica(
  replica: ReplicaState,
  now: DirectoryClaims,
  before: DirectoryClaims = NO_DIRECTORIES,
): DirectoryVerdict {
  const { directories, offlineDirectories } = now;
  const isOffline = (directoryId: string): boolean =>
    offlineDirectories.some((each) => each.directoryId === directoryId);
  const own = directories.find(({ directoryId }) => directoryId === replica.directoryId);
  if (own !== undefined) return isOffline(own.directoryId) ? 'clean' : own.verdict;
  const wasOffline = replica.directoryId === OFFLINE_DIRECTORY;
  if (replica.directoryId !== '' && !wasOffline) return 'new';
  // Replicas in a missing directory that was registered as damaged were judged at that registration, except offline
  // ones, which waited for its return.
  const isForgotten = before.directories.some(
    ({ directoryId, verdict }) =>
      verdict !== 'drained' &&
      (wasOffline || verdict !== 'damaged') &&
      !directories.some((each) => each.directoryId === directoryId),
  );
  if (isForgotten) return 'new';
  const online = directories.filter(({ directoryId }) => !isOffline(directoryId)).map(({ verdict }) => verdict);
  const holding = online.filter((verdict) => verdict !== 'new' && verdict !== 'drained');
  if (holding.length === 0) return offlineDirectories.length > 0 ? 'clean' : 'new';
  return present(WORSE[Math.max(...holding.map((verdict) => WORSE.indexOf(verdict)))], 'a verdict');
}

/**
 * Returns the claims without directories that were offline at the previous registration. A replica that has joined the
 * ISR since then does not lie in one of them, so it does not matter what they lost.
 */
export function withoutReturned(now: DirectoryClaims, before: DirectoryClaims): DirectoryClaims {
  const wasOffline = new Set(before.offlineDirectories.map(({ directoryId }) => directoryId));
  return { ...now, directories: now.directories.filter(({ directoryId }) => !wasOffline.has(directoryId)) };
}

const NO_DIRECTORIES: DirectoryClaims = { directories: [], offlineDirectories: [] };

/**
 * Returns the directory of a replica on a broker if it is certain, which is the case with a single directory. Otherwise
 * returns an empty id.
 */
export function directoryForReplica(directories: readonly LogDirectory[]): string {
  const only = directories[0];
  return only !== undefined && directories.length === 1 ? only.directoryId : '';
}
