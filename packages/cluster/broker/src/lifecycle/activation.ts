import { type BrokerEpoch, DiskError } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { ReplicaReport } from '@moldau/proto';
import type { MetadataState } from '../access/authorization/access.ts';
import type { BrokerParts } from './broker-parts.ts';

/**
 * Decides when a broker acts on its metadata.
 *
 *   inactive ──registered──> verdicts of the directories recorded ──registration applied──> active
 *       ^────────────────────────────── registration void ──────────────────────────────────┘
 */
export class Activation {
  readonly #parts: BrokerParts;
  #isActive = false;
  #isStopped = false;
  /** The registration whose directory verdicts are reported, as recorded in the directories. */
  #reportedEpoch: BrokerEpoch | undefined;
  #reporting: Promise<void> = Promise.resolve();

  constructor(parts: BrokerParts) {
    this.#parts = parts;
  }

  get isActive(): boolean {
    return this.#isActive;
  }

  /** Resolves when the directories have recorded everything that is reported so far. */
  get reporting(): Promise<void> {
    return this.#reporting;
  }

  /** After this call, a registration does not activate the broker. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Returns how far logins and ACLs can rely on the metadata. */
  metadataState(): MetadataState {
    const { lease, observer, ports } = this.#parts;
    if (!this.#isActive || (lease.fenced && observer.lag > 0)) return 'behind';
    return lease.over(ports.clock.nowMs()) ? 'unconfirmed' : 'current';
  }

  /** Called when the controller has accepted a registration. */
  registered(): void {
    this.#parts.client.reconnect();
    this.#reporting = this.#reporting.then(() => this.#recordVerdicts()).catch(this.#parts.ports.stopProcess);
  }

  /** Called when the registration has become void. */
  voided(): void {
    this.#isActive = false;
    this.#parts.replicas.deactivate();
  }

  /** Called when the controller has accepted reports of offline or damaged replicas. */
  faultsReported(reported: readonly ReplicaReport[]): void {
    const { registration, replicas, reports } = this.#parts;
    for (const { topicId, partition, fault } of reported) {
      if (fault === 'damaged') replicas.lossReported(topicId, partition);
    }
    if (!this.#isActive || !reports.isIdle) return;
    registration.statusChanged();
    this.#forgetReplacedDirectories();
  }

  /**
   * Acts on metadata once the own registration has been applied: only records after it can make this broker a leader.
   */
  activate(): void {
    const { observer, registration, replicas, reports } = this.#parts;
    const { brokerEpoch } = registration;
    const { image } = observer;
    if (this.#isActive || brokerEpoch === undefined || image.offset < brokerEpoch) return;
    if (this.#reportedEpoch !== brokerEpoch) return;
    this.#isActive = true;
    this.updateFencing(image);
    replicas.activate(image);
    this.#parts.strays.review([]).catch(this.#parts.ports.stopProcess);
    this.#parts.series.catchUp();
    if (!reports.isIdle) return;
    registration.statusChanged();
    this.#forgetReplacedDirectories();
  }

  /** Tells the lease whether the metadata shows this broker as fenced. */
  updateFencing(image: ClusterImage): void {
    const { config, lease, ports, registration } = this.#parts;
    const { brokerEpoch } = registration;
    const own = image.brokers.get(config.nodeId);
    // Metadata from before the registration says nothing about its fencing.
    if (brokerEpoch === undefined || image.offset < brokerEpoch) return;
    lease.setFenced(own?.brokerEpoch !== brokerEpoch || own.fenced, ports.clock.nowMs());
  }

  /**
   * Records the reported verdicts before any replica is created: otherwise the next start could take a directory that
   * lost its replicas for an undamaged one.
   */
  async #recordVerdicts(): Promise<void> {
    const { brokerEpoch } = this.#parts.registration;
    for (const directory of this.#parts.directories.online) {
      try {
        await directory.reported();
      } catch (error) {
        // The directory is offline and has been reported as such.
        if (!(error instanceof DiskError)) throw error;
      }
    }
    this.#reportedEpoch = brokerEpoch;
    if (!this.#isStopped) this.activate();
  }

  /** Forgets replaced directories after the loss of their replicas has been reported. */
  #forgetReplacedDirectories(): void {
    // The losses of a directory that was replaced since this registration are reported only after the next one.
    const reported = this.#parts.directories.claimedReplaced;
    this.#reporting = this.#reporting
      .then(() => this.#parts.directories.settled(reported))
      .catch(this.#parts.ports.stopProcess);
  }
}
