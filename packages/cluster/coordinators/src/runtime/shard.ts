import type { LeaderEpoch, Offset, PartitionId, ProducerId } from '@moldau/base';
import type { Replica } from './broker-access.ts';
import {
  type CoordinatedPartition,
  type CoordinatorFault,
  CoordinatorLog,
  type CoordinatorPorts,
  type RecordFormat,
  type RecordPlace,
} from './coordinator-log.ts';
import type { CoordinatorOutage } from './coordinator-outage.ts';

/** The partition of a new shard. */
export interface ShardPartition extends CoordinatedPartition {
  /** Called once, when the shard has ended. */
  readonly ended: () => void;
}

/** A shard, whatever its type of record. */
export type AnyShard = Pick<Shard<unknown>, keyof Shard<unknown>>;

/**
 * The state of a coordinator for one partition of its topic, during one leader epoch of this broker. A subclass holds the
 * state, and builds it from records of type `R`. `CoordinatorLogEvents` describes its protected methods.
 */
export abstract class Shard<R> {
  /** The partition of the coordinator's topic. */
  readonly replica: Replica;
  protected readonly log: CoordinatorLog<R>;
  readonly #ended: () => void;
  #hasEnded = false;

  constructor(ports: CoordinatorPorts, format: RecordFormat<R>, { ended, ...of }: ShardPartition) {
    this.replica = of.partition;
    this.#ended = ended;
    this.log = new CoordinatorLog(ports, format, of, {
      ended: () => this.end(),
      replayed: (record, place) => this.replayed(record, place),
      loaded: () => this.loaded(),
      loadFailed: (error) => this.loadFailed(error),
      ...(this.transactionEnded && { transactionEnded: this.transactionEnded.bind(this) }),
    });
  }

  get partition(): PartitionId {
    return this.replica.partition;
  }

  /** The leader epoch in which this broker leads the partition. */
  get leaderEpoch(): LeaderEpoch {
    return this.log.leaderEpoch;
  }

  /** See {@link CoordinatorLog.ageMs}. */
  get ageMs(): number {
    return this.log.ageMs;
  }

  /** A shard that is out of service has ended, too. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Undefined unless the shard is out of service. */
  get outage(): CoordinatorOutage | undefined {
    return this.log.outage;
  }

  /** Why requests cannot be served now; undefined if they can. */
  get fault(): CoordinatorFault | undefined {
    return this.log.fault;
  }

  /** The number of groups, transactional ids or share states. */
  abstract get size(): number;

  /** See {@link CoordinatorLog.hasApplied}. */
  hasApplied(end: Offset): boolean {
    return this.log.hasApplied(end);
  }

  /** Starts to load the state from the log. */
  load(): void {
    this.log.load();
  }

  /** Ends the shard and drops its state. All waiting requests get NOT_COORDINATOR. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.log.close();
    this.dropState();
    this.#ended();
  }

  /** Handles the deadlines that have passed. @param stalledMs time since the last call in which the broker served nobody */
  abstract sweep(nowMs: number, stalledMs: number): void;
  /** Deletes the state that is no longer needed. Called at the coordinator's interval for expiry. */
  abstract deleteExpired(): void;

  protected abstract replayed(record: R, place: RecordPlace): void;
  protected abstract loaded(): void;
  protected abstract loadFailed(error: Error): void;
  protected transactionEnded?(producerId: ProducerId, outcome: 'abort' | 'commit'): void;
  /** Rejects all waiting requests with NOT_COORDINATOR, and forgets the state. */
  protected abstract dropState(): void;
}
