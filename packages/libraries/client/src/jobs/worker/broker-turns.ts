import type { Timer, Timers } from '@moldau/base';
import type { ShareStream } from './share-stream.ts';
import type { WorkerProtocol } from './worker-protocol.ts';

// A last attempt is here the last delivery of a job that was in a crash. It runs alone, so that no other job can crash it.
//
// A broker delivers a last attempt only to a member that holds none of its records. It does not know what the member
// holds of other brokers, and one of those may kill the process. So the worker asks one broker at a time:
//
//   gRPC    A broker offers the last attempt. The worker finishes its jobs, and then takes the offer.
//   Kafka   There are no offers. The worker asks the brokers in turn when last attempts are likely and no job runs: when
//           it gets partitions, and after a last attempt. Other jobs that arrive wait for the end of the round.

/** Time after which the worker no longer waits for a broker that has its turn. */
const TURN_MS_MAX = 5_000;

/** How busy a worker is. */
export interface WorkerLoad {
  /** Number of records that it can take now. */
  readonly idle: number;
  /** Whether it has no job, running or waiting. */
  readonly isEmpty: boolean;
  /** Whether it has a last attempt, which must run alone. */
  readonly hasLastAttempt: boolean;
}

/** Lets only one broker at a time deliver to a worker while a last attempt may arrive. */
export class BrokerTurns {
  readonly #timers: Timers;
  readonly #onChange: () => void;
  readonly #hasOffers: boolean;
  /** The brokers that are still to be asked; undefined between rounds. */
  #round: ShareStream[] | undefined;
  #hasNewPartitions = false;
  #turn: { readonly stream: ShareStream; readonly timer: Timer } | undefined;

  constructor(timers: Timers, { hasOffers }: Pick<WorkerProtocol, 'hasOffers'>, onChange: () => void) {
    this.#timers = timers;
    this.#hasOffers = hasOffers;
    this.#onChange = onChange;
  }

  /** Whether no job may start, because a last attempt may be on its way. */
  get holdsJobsBack(): boolean {
    return this.#turn?.stream.isAsked === true || (this.#round?.length ?? 0) > 0;
  }

  /** Notes that the worker reads a further partition. Its previous worker may have crashed, and left last attempts. */
  subscribed(): void {
    this.#hasNewPartitions = true;
  }

  /** Notes that the worker starts a last attempt. Its broker may have more of them, so it is asked first. */
  lastAttemptFrom(stream: ShareStream, active: readonly ShareStream[]): void {
    if (this.#hasOffers || active.length < 2) return;
    this.#round = [stream, ...(this.#round ?? active).filter((each) => each !== stream)];
  }

  /** Limits the streams for a last attempt, and returns true. Returns false if all brokers may deliver as usual. */
  limit(active: readonly ShareStream[], { isEmpty, hasLastAttempt }: WorkerLoad): boolean {
    if (!this.#hasOffers && this.#hasNewPartitions && isEmpty && active.length > 1) this.#round = [...active];
    this.#hasNewPartitions = false;
    if (this.#turn?.stream.isAsked === false) this.#endTurn();
    const offering = this.#turn?.stream ?? active.find(({ hasOffer }) => hasOffer);
    if (!hasLastAttempt && this.#turn === undefined) {
      const next = offering === undefined ? this.#nextOfRound() : isEmpty && offering;
      if (next) this.#beginTurn(next);
    }
    if (!hasLastAttempt && offering === undefined && this.#turn === undefined) return false;
    // An offer stands only while its broker may push a record.
    for (const stream of active) stream.allow(stream === offering && stream.hasOffer && !hasLastAttempt ? 1 : 0);
    return true;
  }

  close(): void {
    this.#round = undefined;
    this.#endTurn();
  }

  #nextOfRound(): ShareStream | undefined {
    const [next, ...rest] = this.#round?.filter(({ isClosed }) => !isClosed) ?? [];
    const isOver = next === undefined && this.holdsJobsBack;
    this.#round = next && rest;
    if (isOver) this.#timers.endOfTurn(this.#onChange);
    return next;
  }

  #beginTurn(stream: ShareStream): void {
    stream.askAlone();
    this.#turn = { stream, timer: this.#timers.after(TURN_MS_MAX, () => stream.endOffer()) };
  }

  #endTurn(): void {
    this.#turn?.timer.cancel();
    this.#turn = undefined;
  }
}
