import { isShortage } from '@moldau/base';
import type { LogDirectory, PartitionLog } from '@moldau/log';
import { topicById } from '@moldau/metadata';
import { reasonOf } from '../partitions/directories/data-directories.ts';
import type { BrokerParts } from './broker-parts.ts';

/** Reacts to what the data directories report: flushes, failures and damaged records. */
export class StorageEvents {
  readonly #parts: BrokerParts;

  constructor(parts: BrokerParts) {
    this.#parts = parts;
  }

  /** Handles the failures and the damage that the directories found before the broker existed. */
  reportStart(): void {
    this.#recordFaults();
    for (const directory of this.#parts.directories.opened) {
      if (directory.isOffline) this.directoryFailed(directory, directory.failure);
    }
  }

  /** Called when a flush of a data directory has ended. */
  flushed(logs: readonly PartitionLog[]): void {
    for (const log of logs) {
      const partition = this.#parts.replicas.byLog(log);
      if (partition === undefined) continue;
      partition.flushed();
      this.#parts.client.flushed(partition);
      this.#parts.keys.follow(partition);
    }
  }

  /**
   * Called when a data directory has failed. Its replicas are offline. Without any other directory the process stops
   * after the failure marker is written, unless the cause is a shortage, after which the directory is opened again.
   */
  directoryFailed(directory: LogDirectory, reason: unknown, noted: Promise<void> = Promise.resolve()): void {
    const { directories, disks, logger, ports, replicas, timeline } = this.#parts;
    const { path } = directory;
    const ifLost = isShortage(reason) ? undefined : directories.replaceCommand(path);
    logger.error('data directory has failed; its replicas are offline', { path, err: reason, ifLost });
    const { events, sync } = timeline;
    events.diskFailed({ path, reason: reasonOf(reason) });
    replicas.directoryOffline(directory);
    // Only a broker that is stopping abandons its last disk.
    if (directories.online.length > 0 || isShortage(reason) || disks.isAbandoned(path)) return;
    // The event is the only trace of the cause that outlives this process.
    const recorded = sync === undefined ? noted : Promise.all([noted, sync.close()]);
    recorded.then(() => ports.stopProcess(reason)).catch(ports.stopProcess);
  }

  /** Called when a read has found damaged records. */
  logDamaged(log: PartitionLog): void {
    const { client, logger, replicas, reports } = this.#parts;
    const { topicId, partition: number } = log.name;
    logger.error('a replica is damaged', { topicId, partition: number, damagedAt: log.damagedAt });
    this.#recordDamage(log, 'a read found invalid records');
    reports.add(topicId, number, 'damaged');
    const partition = replicas.byLog(log);
    // A damaged leader is reported again until it is replaced.
    partition?.progressed();
    // If a truncation found the damage, the follower subscribes again after it and reports the damage then.
    if (partition?.role.kind !== 'follower' || partition.isChanging) return;
    client.unfollow(partition);
    client.follow(partition);
  }

  /** Records what the start has found. {@link directoryFailed} records the directories that failed after they opened. */
  #recordFaults(): void {
    const { offline, opened, online } = this.#parts.directories;
    for (const each of offline) {
      if (!opened.some(({ directoryId }) => directoryId === each.directoryId))
        this.#parts.timeline.events.diskFailed(each);
    }
    for (const log of online.flatMap((directory) => [...directory.logs()]))
      if (log.damagedAt !== undefined) this.#recordDamage(log, 'the start of the broker found invalid records');
  }

  #recordDamage({ name }: PartitionLog, cause: string): void {
    const topic = topicById(this.#parts.observer.image, name.topicId)?.name;
    if (topic !== undefined) this.#parts.timeline.events.replicaDamaged(topic, name.partition, cause);
  }
}
