import { type AbortSignalLike, type RpcChannel, RpcError, randomInteger, Semaphore, type Timer } from '@moldau/base';
import { ApiService, type BrokerInfo } from '@moldau/proto';
import { doubtsAddress, errorFromCall, MoldauError } from '../base/errors.ts';
import { abortable, backoffMs, delay, LinkedAbortController, throwIfAborted } from '../base/waiting.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { Bootstrap } from './bootstrap.ts';
import type { Connections } from './connections.ts';
import { patienceMs } from './lookout.ts';
import type { Standby } from './standby.ts';

/** Lists of addresses that are not asked while there are others. An earlier list counts more. */
export type Avoided = readonly (readonly string[])[];

/** Time limits of a call, and the signal that ends it. */
export interface CallOptions {
  /** Maximum time for all attempts together, in ms. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
  /**
   * Whether a second attempt of this change could report a wrong result: a topic that the first attempt created would
   * already exist. Such a call fails when a broker reports that the outcome is unknown. Default: false.
   */
  readonly isMadeOnce?: boolean;
  /**
   * Timeout of the first attempt, in ms. Each further attempt goes to another broker and may take four times as long as
   * the one before, up to the client's limit. Default: the client's limit.
   */
  readonly firstAttemptMs?: number;
  /** Whether the work may outlast the client's limit for an attempt, which then does not apply. Default: false. */
  readonly isSlow?: boolean;
  /** Whether the request means the same in the cluster that takes over. Default: the call ends with FAILOVER. */
  readonly followsFailover?: boolean;
  /**
   * Whether an overdue attempt is also made at other brokers, and the first response counts. Only for requests that are
   * quick, and harmless if several brokers carry them out. Default: false.
   */
  readonly isHedged?: boolean;
  readonly avoided?: Avoided;
}

/**
 * A broker that did not answer a call is used again within this time only if there is no other, because each attempt
 * would take its whole timeout. The same holds for the other brokers of its rack or unit, which may have been lost with it.
 */
const AVOIDED_MS = 10_000;
/** Shortest attempt whose timeout shows a silent broker. A shorter one may end before its connection is rejected. */
const CONCLUSIVE_ATTEMPT_MS_MIN = 100;
/** A rejected login explains a failure for this long, because a short call may fall into the pause after it. */
const RECENT_LOGIN_MS = 5_000;

/** Number of brokers that one hedged attempt asks at most. */
const HEDGED_BROKERS_MAX = 3;
/**
 * Number of hedges, and of looks for coordinators, that the client has under way at most. The others wait for their turn.
 * Without a limit, a burst of calls that overloads a broker would multiply itself, and keep that broker overloaded.
 */
const EXTRA_REQUESTS_MAX = 4;

/** Advice when no broker answers. A gRPC client and a Kafka listener close the connection without a reason. */
const HINTS: Readonly<Record<Bootstrap['protocol'], string>> = {
  grpc: 'check that the cluster runs and that these are gRPC listeners of its brokers; for a Kafka listener write kafka://HOST:PORT',
  kafka:
    'check that the cluster runs and that these are Kafka listeners of its brokers; a gRPC listener does not answer an address with kafka://',
};

/**
 * Calls that any broker can answer. It uses the broker that answered last, unless that has old metadata. After a
 * failure it waits briefly and tries the next broker, until the time is over. An attempt whose response was lost may
 * have been carried out.
 */
export class BrokerCalls {
  readonly protocol: Bootstrap['protocol'];
  /** Runs the looks for the successors of silent coordinators. Each group and transactional id has one at most. */
  readonly coordinatorLooks: Semaphore = new Semaphore(EXTRA_REQUESTS_MAX);
  readonly #hedges = new Semaphore(EXTRA_REQUESTS_MAX);
  readonly #ports: ClientPorts;
  readonly #connections: Connections;
  readonly #standby: Standby | undefined;
  #bootstrap: readonly string[];
  readonly #attemptTimeoutMs: number;
  #brokers: readonly string[] = [];
  /** They answer, but may have old metadata, or be unable to pass a request on. */
  #demoted: readonly string[] = [];
  /** By address, the rack of each broker, or else its unit. */
  #places: ReadonlyMap<string, string | number | undefined> = new Map();
  readonly #aborter = new LinkedAbortController();
  #turn: number;
  /** Broker that last left a call unanswered. */
  #silent: { readonly address: string; readonly untilMs: number } | undefined;
  /**
   * Broker that has said that a coordinator is missing. That call goes on to the others, which may be the frozen ones. New
   * calls begin here meanwhile.
   */
  #alive: string | undefined;
  /** Error of the last attempt, if it reached no broker. */
  #silence: MoldauError | undefined;
  /** Last failure of a connection since a broker answered. An attempt that runs out of time would hide its reason. */
  #unreachable: MoldauError | undefined;
  /** The last refusal by another cluster since a call succeeded. It says more than the silence of other addresses. */
  #misdirection: RpcError | undefined;
  /** Time that the last response to a hedged attempt took. */
  #responseMs = 0;

  constructor(
    ports: ClientPorts,
    connections: Connections,
    {
      bootstrap,
      attemptTimeoutMs,
      standby,
    }: { readonly standby: Standby | undefined; readonly bootstrap: Bootstrap; readonly attemptTimeoutMs: number },
  ) {
    this.#ports = ports;
    this.#standby = standby;
    this.#connections = connections;
    this.#bootstrap = bootstrap.addresses;
    this.protocol = bootstrap.protocol;
    this.#attemptTimeoutMs = attemptTimeoutMs;
    this.#turn = randomInteger(ports.random, 0, 2 ** 16);
  }

  /** Forgets all brokers, and uses those of another cluster. */
  enter(addresses: readonly string[]): void {
    this.#bootstrap = addresses;
    this.brokersAre([]);
    this.#alive = undefined;
    this.#silence = undefined;
    this.#unreachable = undefined;
    this.#misdirection = undefined;
  }

  /** Sets the brokers of the latest metadata. The bootstrap addresses remain as a fallback. */
  brokersAre(brokers: readonly Pick<BrokerInfo, 'grpcAddress' | 'rack' | 'unit' | 'fenced' | 'demotedFor'>[]): void {
    const known = brokers.filter(({ grpcAddress }) => grpcAddress !== '');
    this.#brokers = known.filter(({ fenced }) => !fenced).map(({ grpcAddress }) => grpcAddress);
    this.#demoted = known.filter(({ demotedFor }) => demotedFor !== undefined).map(({ grpcAddress }) => grpcAddress);
    this.#places = new Map(known.map(({ grpcAddress, rack, unit }) => [grpcAddress, rack || unit]));
  }

  /** Sends the next call to another broker. */
  passOn(): void {
    this.#alive = undefined;
    this.#turn++;
  }

  /** Returns all addresses, beginning with that of the next call. */
  addressesInTurn(): readonly string[] {
    return [...new Set([this.#address(), ...this.#addresses()])];
  }

  /** Fails all pending calls with CLOSED. */
  close(): void {
    this.#aborter.abort(new MoldauError('CLOSED', 'the client is closed'));
  }

  /** @throws MoldauError the error of the last attempt, ABORTED or CLOSED */
  async any<T>(
    attempt: (channel: RpcChannel, options: { timeoutMs: number; signal: AbortSignalLike }) => Promise<T>,
    options: CallOptions,
  ): Promise<T> {
    const stay = options.followsFailover ? undefined : this.#standby?.stay;
    const aborter = new LinkedAbortController(this.#aborter, options.signal, stay);
    try {
      return await this.#any(attempt, options, aborter);
    } finally {
      aborter.unlink();
    }
  }

  /** Waits between two calls that belong together. @throws MoldauError ABORTED, CLOSED or FAILOVER */
  async pause(delayMs: number, signal: AbortSignalLike | undefined): Promise<void> {
    const aborter = new LinkedAbortController(this.#aborter, signal, this.#standby?.stay);
    try {
      await delay(this.#ports.timers, delayMs, aborter);
    } finally {
      aborter.unlink();
    }
  }

  /** Returns the error for a caller whose time ran out before any broker answered. */
  unanswered(timeoutMs: number): MoldauError {
    return (
      this.#standby?.startFailure ??
      this.#giveUpError(this.#silence ?? new MoldauError('TIMED_OUT', 'no broker answered'), timeoutMs)
    );
  }

  /** Whether rejected logins, which are tried again, explain the error of a wait that began at this time. */
  isDelayedByLogins(error: unknown, startedMs: number): boolean {
    return (
      error instanceof MoldauError &&
      isUnreachable(error) &&
      this.#connections.retriedLoginSince(startedMs) !== undefined
    );
  }

  async #any<T>(
    attempt: (channel: RpcChannel, options: { timeoutMs: number; signal: AbortSignalLike }) => Promise<T>,
    options: CallOptions,
    signal: AbortSignalLike,
  ): Promise<T> {
    const { clock, timers, random, logger } = this.#ports;
    const { avoided = [] } = options;
    const deadlineMs = clock.nowMs() + options.timeoutMs;
    if (this.#standby !== undefined) await this.#standby.locate(deadlineMs, signal);
    const attemptMsMax = options.isSlow === true ? Infinity : this.#attemptTimeoutMs;
    const strangers = new Set<string>();
    const foreign = new Set<string>();
    const unreached = new Set<string>();
    let rejection: MoldauError | undefined;
    for (let attempts = 1; ; attempts++) {
      throwIfAborted(signal);
      const attemptMs = Math.min(attemptMsMax, (options.firstAttemptMs ?? Infinity) * 4 ** (attempts - 1));
      const timeoutMs = Math.min(attemptMs, Math.max(deadlineMs - clock.nowMs(), 1));
      const alive = attempts === 1 && avoided.length === 0 && this.#alive;
      const channel = this.#connections.channel(alive || this.#address(unreached, options), 'any');
      try {
        const ask = (at: RpcChannel): Promise<T> => attempt(at, { timeoutMs, signal });
        const response = await (options.isHedged
          ? this.#hedged(ask, channel, avoided, signal)
          : abortable(ask(channel), signal));
        this.#silence = undefined;
        this.#unreachable = undefined;
        this.#misdirection = undefined;
        if (channel.address !== this.#alive) this.#alive = undefined;
        return response;
      } catch (error) {
        throwIfAborted(signal);
        this.#throwIfReplaced(error, channel.address, foreign);
        const isStranger = isUnimplemented(error) && !(await this.#isBroker(channel, { timeoutMs, signal }));
        const failure = isStranger ? notABroker(channel.address, attempts) : errorFromCall(error, { attempts });
        if (isStranger) strangers.add(channel.address);
        if (!(failure instanceof MoldauError)) throw failure;
        const isCutShort = failure.code === 'TIMED_OUT' && timeoutMs < CONCLUSIVE_ATTEMPT_MS_MIN;
        if (failure.code === 'COORDINATOR_NOT_AVAILABLE') this.#alive = channel.address;
        else if (channel.address === this.#alive && !isCutShort) this.#alive = undefined;
        if (isStranger ? strangers.size === this.#addresses().length : !failure.retriable) throw failure;
        if (options.isMadeOnce === true && failure.code === 'REQUEST_TIMED_OUT') throw failure;
        this.#silence = isUnreachable(failure) ? failure : undefined;
        if (isUnreachable(failure)) unreached.add(channel.address);
        else {
          rejection = failure;
          // Those brokers may be back, and know better than this one.
          unreached.clear();
        }
        if (failure.code === 'UNREACHABLE') this.#unreachable = failure;
        if (failure.code === 'TIMED_OUT' && !isCutShort) {
          this.#silent = { address: channel.address, untilMs: clock.nowMs() + AVOIDED_MS };
        }
        this.#turn++;
        const waitMs = backoffMs(random, attempts);
        const { code, message: reason } = failure;
        logger.debug('client.attempt_failed', { address: channel.address, code, reason, attempts, waitMs });
        if (clock.nowMs() + waitMs >= deadlineMs) {
          throw this.#giveUpError((isCutShort && this.#unreachable) || failure, options.timeoutMs, rejection);
        }
        await delay(timers, waitMs, signal);
      }
    }
  }

  /**
   * Collects the addresses that lead to another cluster. A client with a standby goes on, because that may still take over.
   *
   * @throws MoldauError INCONSISTENT_CLUSTER_ID when all do
   */
  #throwIfReplaced(error: unknown, address: string, foreign: Set<string>): void {
    if (!(error instanceof RpcError && error.code === 'misdirected') || this.#standby !== undefined) return;
    this.#misdirection = error;
    foreign.add(address);
    if (!this.#addresses().every((each) => foreign.has(each))) return;
    const message = `all addresses lead to another cluster now (${error.message})`;
    throw new MoldauError('INCONSISTENT_CLUSTER_ID', message, { cause: error });
  }

  /** Resolves with the first response of any broker. Only the failure of the first broker is that of the attempt. */
  async #hedged<T>(
    ask: (channel: RpcChannel) => Promise<T>,
    first: RpcChannel,
    avoided: Avoided,
    signal: AbortSignalLike,
  ): Promise<T> {
    const { clock, timers, logger } = this.#ports;
    const outcome = Promise.withResolvers<{
      readonly response: T;
      readonly address: string;
      readonly sentMs: number;
    }>();
    const asked: string[] = [];
    let timer: Timer | undefined;
    let isOver = false;
    const askAt = (channel: RpcChannel): Promise<void> => {
      const { address } = channel;
      const sentMs = clock.nowMs();
      asked.push(address);
      const ended = ask(channel).then((response) => outcome.resolve({ response, address, sentMs }));
      if (asked.length < HEDGED_BROKERS_MAX) {
        timer = timers.after(patienceMs(this.#responseMs), () => {
          this.#hedges.run(hedge).catch(outcome.reject);
        });
      }
      return ended;
    };
    const hedge = async (): Promise<void> => {
      if (isOver || signal.aborted) return;
      const address = this.#address(undefined, { avoided: [asked, ...avoided] });
      if (asked.includes(address)) return;
      const channel = this.#connections.channel(address, 'any');
      const ended = askAt(channel).catch((err: unknown) => logger.debug('client.hedge_failed', { address, err }));
      // A hedge that is overdue gives up its turn, because its broker may be silent too.
      const overdue = Promise.withResolvers<void>();
      const turn = timers.after(patienceMs(this.#responseMs), overdue.resolve);
      try {
        await abortable(Promise.race([ended, overdue.promise]), this.#aborter);
      } finally {
        turn.cancel();
      }
    };
    try {
      askAt(first).catch(outcome.reject);
      const { response, address, sentMs } = await abortable(outcome.promise, signal);
      this.#responseMs = clock.nowMs() - sentMs;
      if (address !== first.address) {
        this.#silent = { address: first.address, untilMs: clock.nowMs() + AVOIDED_MS };
        this.#alive = undefined;
      }
      return response;
    } finally {
      isOver = true;
      timer?.cancel();
    }
  }

  /**
   * Returns whether a server that does not support some call is a broker, for example one of an older version. All
   * brokers support metadata requests. A controller does not, nor does another server whose address was given by
   * mistake.
   */
  async #isBroker(channel: RpcChannel, limits: { timeoutMs: number; signal: AbortSignalLike }): Promise<boolean> {
    if (this.#brokers.includes(channel.address)) return true;
    try {
      const asked = { topics: [], brokersOnly: true, minMetadataOffset: 0 };
      await abortable(channel.call(ApiService.metadata, asked, limits), limits.signal);
      return true;
    } catch (error) {
      return !isUnimplemented(error);
    }
  }

  #addresses(): readonly string[] {
    return [...new Set([...this.#brokers, ...this.#bootstrap])];
  }

  /** Other calls move the turn too. So a call skips the brokers that it has not reached, until it has tried all. */
  #address(
    unreached = new Set<string>(),
    { avoided = [], isHedged }: Pick<CallOptions, 'avoided' | 'isHedged'> = {},
  ): string {
    const all = this.#addresses();
    const silent = this.#ports.clock.nowMs() < (this.#silent?.untilMs ?? 0) ? this.#silent?.address : undefined;
    const silentPlace = silent === undefined ? undefined : this.#places.get(silent);
    const nearby = silentPlace === undefined ? [] : all.filter((each) => this.#places.get(each) === silentPlace);
    const [suspects = [], ...rest] = avoided;
    // A demoted broker may be the only one that this client reaches.
    const demoted = unreached.size === 0 ? this.#demoted : [];
    const preferred = [suspects, silent === undefined ? [] : [silent], demoted, ...rest, nearby].reduce(
      withoutUnlessAll,
      all,
    );
    // A suspect may be merely idle or slow, and a hedged call loses little time if it is not.
    const asked = isHedged && preferred.every((each) => unreached.has(each)) ? all : preferred;
    if (asked.every((each) => unreached.has(each))) unreached.clear();
    while (unreached.has(asked[this.#turn % asked.length] ?? '')) this.#turn++;
    const address = asked[this.#turn % asked.length];
    if (address === undefined)
      throw new MoldauError('INVALID_ARGUMENT', 'the bootstrap list is empty: add the address of a broker');
    return address;
  }

  #giveUpError(last: MoldauError, timeoutMs: number, rejection?: MoldauError): MoldauError {
    // No such call is for a leader. A broker that starts gives this code to say that it has done nothing.
    if (last.code === 'NOT_LEADER_OR_FOLLOWER')
      return new MoldauError('REQUEST_TIMED_OUT', last.message, { attempts: last.attempts, cause: last });
    if (!isUnreachable(last)) return last;
    // The code stays, because the last attempt may have been carried out.
    if (rejection !== undefined)
      return new MoldauError(last.code, `${rejection.message}; the last attempt got no answer`, {
        attempts: last.attempts,
        cause: last,
      });
    const login = this.#connections.retriedLoginSince(this.#ports.clock.nowMs() - Math.max(timeoutMs, RECENT_LOGIN_MS));
    if (login?.isOver === false) {
      const message = `no broker has accepted the login in time: try again later (${login.message})`;
      return new MoldauError(last.code, message, { attempts: last.attempts, cause: last, isAddressInDoubt: false });
    }
    const asked = this.#addresses().join(', ');
    const earlier = last.code === 'TIMED_OUT' ? this.#unreachable : undefined;
    const before = earlier === undefined ? '' : `; earlier ${earlier.message}`;
    const hint = this.#misdirection?.message ?? HINTS[this.protocol];
    const detail = this.#misdirection && last.message.includes(hint) ? '' : ` (${last.message}${before})`;
    return new MoldauError(last.code, `none of ${asked} answered within ${Math.ceil(timeoutMs)} ms: ${hint}${detail}`, {
      attempts: last.attempts,
      cause: last,
      isAddressInDoubt: [last, earlier].some(doubtsAddress),
    });
  }
}

function withoutUnlessAll(addresses: readonly string[], unwanted: readonly string[]): readonly string[] {
  const others = addresses.filter((each) => !unwanted.includes(each));
  return others.length > 0 ? others : addresses;
}

function isUnreachable({ code }: MoldauError): boolean {
  return code === 'UNREACHABLE' || code === 'TIMED_OUT';
}

function isUnimplemented(error: unknown): boolean {
  return error instanceof RpcError && error.code === 'unimplemented';
}

function notABroker(address: string, attempts: number): MoldauError {
  const message = `${address} is not a broker, though something answers there; if it is a controller: clients talk to brokers, name one of them`;
  return new MoldauError('INVALID_ARGUMENT', message, { attempts });
}
