import { RequestError } from '@moldau/base';
import type { CleanerLimits, LogDirectory } from '@moldau/log';
import { allowsLossOffset, brokerDynamicConfig, type ClusterImage, markedStableOffset } from '@moldau/metadata';
import type { BrokerParts } from './broker-parts.ts';

/** Share of free space below which retention does not wait for the controller. A full disk would stop all producers. */
const FREE_SHARE_MIN = 0.25;

/** Keeps the data directories in step with the cluster: their features, their age clocks, and the return of offline ones. */
export class DirectoryUpkeep {
  readonly #parts: BrokerParts;
  readonly #isServing: () => boolean;
  /** Directories whose age clock has been set to the time of the cluster. */
  readonly #dated = new WeakSet<LogDirectory>();
  #reopening: Promise<void> | undefined;
  /** Whether the last check of retention found the broker without a lease. */
  #isRetentionPostponed = false;

  /** @param isServing whether the broker is active and not closing */
  constructor(parts: BrokerParts, isServing: () => boolean) {
    this.#parts = parts;
    this.#isServing = isServing;
  }

  /** The running attempt to open offline directories. */
  get reopening(): Promise<void> | undefined {
    return this.#reopening;
  }

  /** Gives up a directory that is offline or hangs. @throws RequestError when no such directory has this path or id */
  async replace(name: string): Promise<void> {
    const { directories, disks } = this.#parts;
    await this.#reopening;
    const named = directories.opened.find(({ directoryId, path }) => directoryId === name || path === name);
    if (named !== undefined && disks.hangs(named.path)) {
      if (!directories.online.some((each) => !disks.hangs(each.path) && !directories.isDrained(each))) {
        const steps = `Stop the broker, put an empty disk in its place, and run on its machine: ${directories.replaceCommand(name)} --stopped --config FILE`;
        throw new RequestError('INVALID_REQUEST', `No other data directory can take the replicas of ${name}. ${steps}`);
      }
      disks.abandon(named);
    }
    await directories.replace(name, (path) => disks.isAbandoned(path));
    await this.#reopen();
  }

  /** Tries to open the offline directories again. */
  retryOffline(): void {
    // A directory that returned while the broker had no session with the controller is not registered yet.
    const { offline, isClaimed } = this.#parts.directories;
    if (offline.length > 0 || !isClaimed) this.#reopen().catch(this.#parts.ports.stopProcess);
  }

  /** Continues the moves and drains that operators have asked for. */
  followRequests(): void {
    if (!this.#isServing()) return;
    this.#parts.cordons.update();
    this.#parts.moves.tick();
  }

  /** Sets the age clocks that are not set yet, if the time of the cluster is known. */
  setAgeClocks(): void {
    for (const directory of this.#parts.directories.online) this.#setAgeClock(directory);
  }

  /** Makes up for a postponed check of retention when the lease is back. Must be called periodically. */
  resumeRetention(): void {
    const { lease, ports } = this.#parts;
    if (this.#isRetentionPostponed && lease.isInTouch(ports.clock.nowMs())) this.applyRetention();
  }

  applyRetention(): void {
    const { directories, lease, ports, share, strays } = this.#parts;
    const dated = directories.online.filter((directory) => this.#setAgeClock(directory));
    // A broker that is cut off does not know of a new queue or a longer retention, and would delete their records.
    this.#isRetentionPostponed = !lease.isInTouch(ports.clock.nowMs());
    const deleting = this.#isRetentionPostponed ? dated.filter(isShortOfSpace) : dated;
    for (const directory of deleting) directory.applyRetention();
    strays.review(dated).catch(ports.stopProcess);
    if (dated.length < directories.online.length || deleting.length === 0) return;
    share.storage.applyRetention();
  }

  /** Lets the directories compact, and use the formats that the level of `metadata.version` allows. */
  followFeatures({ features }: ClusterImage): void {
    for (const directory of this.#parts.directories.opened) {
      if (allowsLossOffset(features)) directory.allowLossOffset();
      directory.startCompaction(() => this.#cleanerLimits());
    }
  }

  #cleanerLimits(): CleanerLimits {
    const { config, observer, registration } = this.#parts;
    const dynamic = brokerDynamicConfig(observer.image, config.nodeId);
    return {
      bytesPerSecondMax: dynamic.cleanerBytesPerSecondMax,
      mapBytesMax: dynamic.cleanerDedupeBytesMax / config.logDirectories.length,
      backoffMs: dynamic.cleanerBackoffMs,
      // A forced failover may remove the records beyond a mark. Metadata from before this run may lack the mark.
      endOf: (partition) => {
        const { offset, mirrorPoints } = observer.image;
        return offset < (registration.brokerEpoch ?? Infinity) ? 0 : markedStableOffset(mirrorPoints, partition);
      },
    };
  }

  /**
   * Opens offline directories, one attempt at a time. A new registration then reports the directories that are back, as
   * after a start.
   */
  #reopen(): Promise<void> {
    const { directories, observer, registration } = this.#parts;
    this.#reopening ??= directories.reopen().finally(() => {
      this.#reopening = undefined;
      this.followFeatures(observer.image);
      if (this.#isServing() && !directories.isClaimed) registration.renew();
    });
    return this.#reopening;
  }

  /**
   * Sets a directory's age clock back to the time of the active controller, once in each run. Returns whether it is
   * set, so that retention may run. A new directory would otherwise trust a wall clock that is weeks ahead, and delete
   * records. Every run does this, because the run that created the directory may have ended before its first metadata.
   */
  #setAgeClock(directory: LogDirectory): boolean {
    if (this.#dated.has(directory)) return true;
    const { brokerEpoch } = this.#parts.registration;
    const unixMs = brokerEpoch === undefined ? undefined : this.#parts.observer.unixMsSince(brokerEpoch);
    if (unixMs === undefined) return false;
    directory.continueFrom(unixMs);
    this.#dated.add(directory);
    return true;
  }
}

function isShortOfSpace(directory: LogDirectory): boolean {
  const space = directory.space();
  return space !== undefined && space.roomBytes < space.totalBytes * FREE_SHARE_MIN;
}
