import { sleep } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { Partition } from '../partitions/partition.ts';
import type { Activation } from './activation.ts';
import type { BrokerParts } from './broker-parts.ts';
import type { DirectoryUpkeep } from './directory-upkeep.ts';
import type { Listeners } from './listeners.ts';
import { PromisedRecords } from './promised-records.ts';
import type { Recurring } from './recurring.ts';

const CONTROLLED_SHUTDOWN_MS = 10_000;
/**
 * Time limit for the metadata of a controlled shutdown. It is usually a few milliseconds late, unless the broker is cut
 * off.
 */
const METADATA_WAIT_MS_MAX = 500;
/** Time limit for storing the locks of running jobs. It takes one replicated write. */
const LOCKS_WAIT_MS_MAX = 500;
const HANG_POLL_MS = 100;
/** Share of the time limit in which the successors must get the acknowledged records. The rest is for the controller. */
const SUCCESSORS_SHARE = 0.5;
const SUCCESSORS_POLL_MS = 5;
/** The error for lost records names at most this many partitions. */
const NAMED_PARTITIONS_MAX = 10;

/** What runs beside the parts, and must be stopped or awaited too. */
interface Running {
  readonly activation: Activation;
  readonly upkeep: DirectoryUpkeep;
  readonly listeners: Listeners;
  readonly recurring: Recurring;
}

/** Closes a broker: hands over its leadership if the stop is clean, then closes its parts in order. */
export class Shutdown {
  readonly #parts: BrokerParts;
  readonly #running: Running;
  #closing: Promise<void> | undefined;
  #hasLostRecords = false;

  constructor(parts: BrokerParts, running: Running) {
    this.#parts = parts;
    this.#running = running;
  }

  get hasBegun(): boolean {
    return this.#closing !== undefined;
  }

  /** Whether the clean stop has ended with acknowledged records that the next leader of their partition lacks. */
  get hasLostRecords(): boolean {
    return this.#hasLostRecords;
  }

  /** Later calls return the promise of the first. */
  run({ clean }: { readonly clean: boolean }): Promise<void> {
    this.#closing ??= this.#close(clean);
    return this.#closing;
  }

  /** Whether the metadata shows that the controller has moved this broker's leadership away. */
  hasHandedOver(image: ClusterImage): boolean {
    const own = image.brokers.get(this.#parts.config.nodeId);
    if (this.#closing === undefined || own === undefined) return false;
    return own.shuttingDown && own.brokerEpoch === this.#parts.registration.brokerEpoch;
  }

  async #close(clean: boolean): Promise<void> {
    const parts = this.#parts;
    const { activation, listeners, recurring, upkeep } = this.#running;
    const waitMs = parts.config.controlledShutdownMs ?? CONTROLLED_SHUTDOWN_MS;
    const startMs = parts.ports.clock.nowMs();
    const deadlineMs = startMs + waitMs;
    const promised = new PromisedRecords(parts);
    if (clean && parts.registration.brokerEpoch !== undefined) {
      while (!promised.checkSuccessors() && parts.ports.clock.nowMs() < startMs + waitMs * SUCCESSORS_SHARE)
        await sleep(parts.ports.timers, SUCCESSORS_POLL_MS);
      const leftMs = Math.max(deadlineMs - parts.ports.clock.nowMs(), waitMs * (1 - SUCCESSORS_SHARE));
      await Promise.race([parts.share.prepareHandOver(), sleep(parts.ports.timers, LOCKS_WAIT_MS_MAX)]);
      await Promise.race([this.#handOver(), sleep(parts.ports.timers, leftMs)]);
    }
    // A disk that answers in time still gets the records that were acknowledged from memory.
    while (clean && this.#hasHangingDisk && parts.ports.clock.nowMs() < deadlineMs)
      await sleep(parts.ports.timers, HANG_POLL_MS);
    // The kernel may keep a process whose disk hangs. Its successor needs the locks of the store and the other disks.
    for (const directory of parts.directories.opened)
      if (parts.disks.hangs(directory.path)) parts.disks.abandon(directory);
    for (const directory of parts.directories.opened) directory.stopWaitingForSpace();
    parts.storeWaits.stop();
    activation.stop();
    recurring.stop();
    parts.series.close();
    parts.problems.close();
    parts.share.close();
    parts.replicas.close();
    parts.tiering.close();
    parts.proposer.close();
    parts.witness.close();
    parts.reports.close();
    parts.client.close();
    parts.server.close();
    parts.coordinators.close();
    parts.lag.close();
    parts.workReports.close();
    parts.timeline.close();
    await Promise.all([listeners.close(), parts.timeline.sync?.close(), parts.config.recordValidator?.close()]);
    parts.registration.close();
    await parts.observer.close();
    parts.link.close();
    await activation.reporting;
    await parts.moves.close();
    await parts.cordons.marking;
    await upkeep.reopening;
    await parts.strays.close();
    await parts.keys.close();
    await Promise.all([parts.disks.close(), parts.directories.close({ clean })]);
    await parts.keyValues.close();
    this.#reportLost(promised.unsaved());
    parts.logger.info('closed', { clean });
  }

  #reportLost(lost: readonly Partition[]): void {
    if (lost.length === 0) return;
    this.#hasLostRecords = true;
    const partitions = lost.slice(0, NAMED_PARTITIONS_MAX).map(({ topic, partition }) => `${topic}-${partition}`);
    this.#parts.logger.error('stopped before acknowledged records reached the next leader or the disk', {
      count: lost.length,
      partitions,
    });
  }

  get #hasHangingDisk(): boolean {
    const { directories, disks } = this.#parts;
    return directories.online.some(({ path }) => disks.hangs(path));
  }

  /** Resolves when other brokers lead and this broker's metadata names them, so that it can redirect clients. */
  async #handOver(): Promise<void> {
    const offset = await this.#parts.registration.requestShutdown();
    await this.#parts.observer.awaitOffset(offset, METADATA_WAIT_MS_MAX);
    await this.#parts.replicas.handedOver();
  }
}
