import { type AbortSignalLike, type Offset, present, type Timer, type UnaryMethod } from '@moldau/base';
import type { DescribeTakeoversResponse } from '@moldau/proto';
import { type ClientErrorCode, errorFromCall, MoldauError } from '../base/errors.ts';
import type { PartitionName } from '../base/partition-name.ts';
import { backoffMs, delay, LinkedAbortController, within } from '../base/waiting.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { Connections } from './connections.ts';
import type { Failover } from './standby-options.ts';
import { firstCluster, nextCluster } from './takeover-rules.ts';
import { WatchedCluster } from './watched-cluster.ts';

/** Time between two questions to a cluster. It adds to the pause of a failover. */
const ASK_EVERY_MS = 1_000;
/** The same after a rejected login, because each attempt may fetch a new token. */
const REJECTED_PAUSE_MS = 10_000;
/** Longest wait for the old cluster's responses to batches in flight. Without a response their outcome is unknown. */
const LEAVE_MS_MAX = 1_000;
const LEAVE_POLL_MS = 10;
/** Time after a move in which the other clients have moved too. */
const ALL_MOVED_MS = 2 * ASK_EVERY_MS + LEAVE_MS_MAX;
const OLD_CLUSTER_CALL_MS = 2_000;

type Side = Failover['to'];

/** A part of the client that has state of its cluster. */
export interface MoveListener {
  /** Whether the move should wait for a response. */
  readonly isBusy?: () => boolean;
  /** @param pointOf returns the offset below which both clusters have the same records */
  readonly onMoved: (failover: Failover, pointOf: (partition: PartitionName) => Offset) => void;
}

/** A place in the chain of moves. Earlier ones are kept only by those who have yet to learn of them. */
interface MoveChain {
  next?: MoveChain & { readonly tell: (listener: MoveListener) => void };
}

interface StandbyParts extends Readonly<Record<Side, readonly string[]>> {
  readonly ports: ClientPorts;
  /** Only for the questions and for the old cluster. A move closes the other connections of the client. */
  readonly connections: Connections;
  readonly bootstrapClusterId: string | undefined;
  /** Directs all further calls of the client to this cluster. */
  readonly enter: (addresses: readonly string[], clusterId: string) => void;
}

/**
 * Watches both clusters of a client, and moves the client to the one that has taken over.
 *
 *     unlocated -> in a cluster <-> leaving
 *
 * A move happens within one turn of the event loop, so no part of the client mixes ids, epochs or offsets of two clusters.
 */
export class Standby {
  readonly #parts: StandbyParts;
  readonly #clusters: Readonly<Record<Side, WatchedCluster>>;
  readonly #listeners = new Set<MoveListener>();
  readonly #timers = new Map<Side, Timer>();
  readonly #aborter = new LinkedAbortController();
  #stay = new LinkedAbortController();
  #current: { readonly side: Side; readonly entered: DescribeTakeoversResponse } | undefined;
  #locating: Promise<void> | undefined;
  #startFailure: MoldauError | undefined;
  #isMoving = false;
  #isLeaving = false;
  #lastMove: MoveChain = {};

  constructor(parts: StandbyParts) {
    const { connections, bootstrap, standby } = parts;
    this.#parts = parts;
    this.#clusters = {
      bootstrap: new WatchedCluster(connections, bootstrap),
      standby: new WatchedCluster(connections, standby),
    };
  }

  /** Stands for the time that the client spends in its current cluster. It aborts with FAILOVER at the next move. */
  get stay(): LinkedAbortController {
    return this.#stay;
  }

  /** Whether the move only waits for responses. No batch may be sent meanwhile. */
  get isLeaving(): boolean {
    return this.#isLeaving;
  }

  /** Why the client has found no cluster to begin in. */
  get startFailure(): MoldauError | undefined {
    return this.#startFailure;
  }

  /** Returns a function that removes the listener. */
  listen(listener: MoveListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Returns a function that tells a listener of all moves since now. The standby keeps no reference to either. */
  recordMoves(): (listener: MoveListener) => void {
    const since = this.#lastMove;
    return (listener) => {
      for (let move = since.next; move !== undefined; move = move.next) move.tell(listener);
    };
  }

  /** Resolves when the client knows its first cluster. @throws MoldauError */
  async locate(deadlineMs: number, signal: AbortSignalLike): Promise<void> {
    const { clock, timers, random } = this.#parts.ports;
    const late = (): MoldauError =>
      this.#startFailure ??
      new MoldauError('TIMED_OUT', 'the clusters of bootstrap and standby have not both answered yet');
    for (let attempts = 1; this.#current === undefined; attempts++) {
      this.#locating ??= this.#locate().finally(() => {
        this.#locating = undefined;
      });
      await within(timers, this.#locating, { timeoutMs: Math.max(deadlineMs - clock.nowMs(), 1), signal, late });
      if (this.#startFailure === undefined) return;
      const waitMs = backoffMs(random, attempts);
      if (!this.#startFailure.retriable || clock.nowMs() + waitMs >= deadlineMs) throw this.#startFailure;
      await delay(timers, waitMs, signal);
    }
  }

  /**
   * Sends one request to a broker of the cluster that the client has just left, once the other clients have left it too.
   *
   * @throws MoldauError, also if the client closes or moves again before
   */
  async askOldCluster<Request, Response>(
    address: string,
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response> {
    const { ports, connections } = this.#parts;
    const signal = new LinkedAbortController(this.#aborter, this.#stay);
    try {
      await delay(ports.timers, ALL_MOVED_MS, signal);
      return await connections.channel(address).call(method, request, { timeoutMs: OLD_CLUSTER_CALL_MS, signal });
    } catch (error) {
      throw errorFromCall(error);
    } finally {
      signal.unlink();
    }
  }

  close(): void {
    this.#aborter.abort(new MoldauError('CLOSED', 'the client is closed'));
    for (const timer of this.#timers.values()) timer.cancel();
    this.#parts.connections.close();
  }

  async #locate(): Promise<void> {
    const { bootstrapClusterId, ports, enter } = this.#parts;
    const [bootstrap, standby] = await Promise.all([this.#clusters.bootstrap.ask(), this.#clusters.standby.ask()]);
    if (this.#aborter.aborted) return;
    const first = firstCluster({ bootstrap, standby, bootstrapClusterId });
    const side = first === 'standby' ? first : 'bootstrap';
    const { addresses, answer, failure } = this.#clusters[side];
    this.#startFailure =
      failure ?? mixUp({ bootstrap: bootstrap?.clusterId, standby: standby?.clusterId, bootstrapClusterId });
    if (failure !== undefined && first === 'unclear') {
      const advice =
        'the standby has taken over from a cluster, but still has read-only topics. If it mirrors several clusters, set bootstrapClusterId';
      this.#startFailure = new MoldauError(failure.code, `${failure.message}; ${advice}`, { cause: failure });
    }
    if (this.#startFailure !== undefined) return;
    const entered = present(answer, 'the answer of the first cluster');
    this.#current = { side, entered };
    enter(addresses, entered.clusterId);
    ports.logger.info('client.cluster_chosen', { clusterId: entered.clusterId, option: side });
    this.#clusters[otherThan(side)].warnIfUnusable(ports.logger);
    this.#watch('bootstrap');
    this.#watch('standby');
  }

  /** Each cluster has its own timer, so that a silent one does not delay the news of the other. */
  #watch(side: Side): void {
    if (this.#aborter.aborted) return;
    const { timers, backgroundTimers = timers, logger } = this.#parts.ports;
    const isRejected = this.#clusters[side].failure?.code === 'AUTHENTICATION_FAILED';
    const failed = (err: unknown): void => {
      if (!this.#aborter.aborted) logger.error('client.failover_failed', { err });
    };
    const look = (): void =>
      void this.#look(side)
        .finally(() => this.#watch(side))
        .catch(failed);
    this.#timers.set(side, backgroundTimers.after(isRejected ? REJECTED_PAUSE_MS : ASK_EVERY_MS, look));
  }

  async #look(side: Side): Promise<void> {
    const answer = await this.#clusters[side].ask();
    if (this.#aborter.aborted) return;
    if (side !== this.#current?.side) this.#clusters[side].warnIfUnusable(this.#parts.ports.logger);
    if (answer === undefined || this.#isMoving || this.#next() !== side) return;
    this.#isMoving = true;
    try {
      await this.#move(side);
    } finally {
      this.#isMoving = false;
      this.#isLeaving = false;
    }
  }

  #next(): Side | undefined {
    const { side, entered } = present(this.#current, 'the current cluster');
    const [own, other] = [this.#clusters[side].answer, this.#clusters[otherThan(side)].answer];
    const next = own && other && nextCluster({ entered, own, other });
    return next && (next === 'own' ? side : otherThan(side));
  }

  async #move(to: Side): Promise<void> {
    const { clock, timers, logger } = this.#parts.ports;
    const fromClusterId = present(this.#current, 'the current cluster').entered.clusterId;
    const entered = await this.#clusters[to].ask(fromClusterId);
    if (entered === undefined || this.#next() !== to) return;
    this.#isLeaving = true;
    const deadlineMs = clock.nowMs() + LEAVE_MS_MAX;
    // At least once: in a new turn, no response of the old cluster is half handled.
    do await delay(timers, LEAVE_POLL_MS, this.#aborter);
    while (clock.nowMs() < deadlineMs && [...this.#listeners].some(({ isBusy }) => isBusy?.()));

    const failover = { fromClusterId, toClusterId: entered.clusterId, to };
    const [left, listeners] = [this.#stay, [...this.#listeners]];
    this.#stay = new LinkedAbortController();
    this.#current = { side: to, entered };
    this.#isLeaving = false;
    logger.warn('client.failed_over', failover);
    this.#parts.enter(this.#clusters[to].addresses, entered.clusterId);
    left.abort(
      new MoldauError('FAILOVER', `cluster ${entered.clusterId} has taken over, and this client has moved there`),
    );
    const points = new Map(entered.points.map(({ topic, endOffsets }) => [topic, endOffsets]));
    const tell = ({ onMoved }: MoveListener): void =>
      onMoved(failover, ({ topic, partition }) => points.get(topic)?.[partition] ?? 0);
    this.#lastMove.next = { tell };
    this.#lastMove = this.#lastMove.next;
    for (const listener of listeners) tell(listener);
  }
}

/** Whether the error is that of a source which a planned failover has closed, and the client has a standby to wait for. */
export function awaitsTakeover(
  { standby }: { readonly standby?: Standby | undefined },
  code: ClientErrorCode | undefined,
): boolean {
  return standby !== undefined && code === 'POLICY_VIOLATION';
}

function otherThan(side: Side): Side {
  return side === 'bootstrap' ? 'standby' : 'bootstrap';
}

/** Returns the error for options that do not fit the ids of the clusters. */
function mixUp(ids: Readonly<Record<Side | 'bootstrapClusterId', string | undefined>>): MoldauError | undefined {
  const { bootstrap, standby, bootstrapClusterId = bootstrap } = ids;
  if (bootstrap === standby)
    return new MoldauError(
      'INVALID_ARGUMENT',
      `bootstrap and standby both name cluster ${standby}: name its mirror as standby`,
    );
  if (bootstrap === undefined || bootstrap === bootstrapClusterId) return undefined;
  const message = `bootstrapClusterId is ${bootstrapClusterId}, but cluster ${bootstrap} answers at the bootstrap addresses`;
  return new MoldauError('INCONSISTENT_CLUSTER_ID', message);
}
