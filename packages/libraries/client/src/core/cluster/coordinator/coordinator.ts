import {
  type AbortSignalLike,
  type ErrorCode,
  errorCodeFromNumber,
  isRetriable,
  isUnsent,
  NO_ERROR,
  RequestError,
  RpcError,
  type UnaryMethod,
} from '@moldau/base';
import { ApiService, type FindCoordinatorResponse } from '@moldau/proto';
import { errorFromCall, MoldauError } from '../../base/errors.ts';
import {
  abortable,
  backoffAfter,
  backoffMs,
  delay,
  LinkedAbortController,
  throwIfAborted,
} from '../../base/waiting.ts';
import type { CallOptions } from '../broker-calls.ts';
import type { ClientParts } from '../client-parts.ts';
import { Lookout, OVERDUE_LOOK_MS, patienceMs, QUIET_LOOK_MS, type Suspects } from '../lookout.ts';
import { groupError, isCoordinatorUnavailable } from './group-errors.ts';
import { transactionError } from './transaction-errors.ts';

/** Time limit of a call in ms, and the signal that ends it. */
export interface CoordinatorOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
}

interface AskOptions extends CoordinatorOptions {
  /** Called for each attempt that the coordinator may still receive, even after later requests. */
  readonly onUnanswered?: () => void;
}

/** Timeout of one attempt. A broker that needs longer is cut off, or is no longer the coordinator. */
const ATTEMPT_TIMEOUT_MS = 10_000;
/** Shortest attempt whose lack of an answer is reported in place of the failure before it. */
const TELLING_MS_MIN = 1_000;
/** Timeout of a question to other brokers while the coordinator is silent. It is repeated. */
const LOOK_TIMEOUT_MS = 2_000;
/** Requests whose response waits for the other members of the group, so that a long wait is no sign of a fault. */
const HELD_PATHS: ReadonlySet<string> = new Set([ApiService.joinGroup.path, ApiService.syncGroup.path]);

/**
 * Calls the coordinator of a group or of a transactional id, and finds it again when it moves to another broker. It has
 * either a group id or a transactional id; the other is empty.
 */
export class Coordinator {
  readonly groupId: string;
  readonly #transactionalId: string;
  readonly #source: ClientParts;
  #found: FindCoordinatorResponse | undefined;
  /** The stay in the cluster in which the coordinator was found. */
  #foundIn: AbortSignalLike | undefined;
  /** Address of the last response. It outlasts `#found`, which each commit that a closed source rejects clears. */
  #answeredAt: string | undefined;
  #unansweredCalls = 0;
  /** Address of the last attempt that has ended, if it got no response. */
  #unansweredAt: string | undefined;
  readonly #lookout: Lookout;
  /** The calls that wait for a response, with the address of their broker. */
  readonly #waiting = new Map<LinkedAbortController, string>();
  /** Time that the last response took. */
  #responseMs = 0;
  /** Broker that last named the coordinator. The next look asks another, because this one may have old metadata. */
  #witness = '';

  constructor(source: ClientParts, groupId: string, transactionalId = '') {
    this.#source = source;
    this.groupId = groupId;
    this.#transactionalId = transactionalId;
    this.#lookout = new Lookout(source.ports, (suspects) =>
      source.calls.coordinatorLooks.run(() => this.#lookPast(suspects)),
    );
  }

  /** Number of attempts so far that got no response. The coordinator may still receive each of them. */
  get unansweredCalls(): number {
    return this.#unansweredCalls;
  }

  /** Why the coordinator gets no connection; undefined if it does. */
  get failure(): string | undefined {
    const failure = this.#unansweredAt && this.#source.connections.failureAt(this.#unansweredAt);
    return failure ? `its coordinator cannot be reached: ${failure.message}` : undefined;
  }

  /**
   * Makes one attempt. If the broker does not answer or is not the coordinator, the next attempt looks for the
   * coordinator again. The attempt ends early if it is overdue and other brokers name another coordinator.
   *
   * @param codeOf returns the error code of the whole response
   * @throws MoldauError if there is no response
   */
  async ask<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    codeOf: (response: Response) => number | undefined,
    { timeoutMs, signal, onUnanswered }: AskOptions,
  ): Promise<Response> {
    const { grpcAddress: address } = await this.#find({ timeoutMs, signal });
    if (address !== this.#unansweredAt) this.#unansweredAt = undefined;
    let response: Response;
    try {
      response = await this.#call(address, method, request, { timeoutMs, signal });
    } catch (error) {
      this.#unansweredCalls++;
      if (error instanceof RpcError ? !isUnsent(error) : !(error instanceof RequestError)) onUnanswered?.();
      this.#unansweredAt = address;
      this.#forget(address);
      throwIfAborted(signal);
      throw errorFromCall(error);
    }
    this.#unansweredAt = undefined;
    this.#answeredAt = address;
    const code = errorCodeFromNumber(codeOf(response) ?? NO_ERROR);
    // A broker that is cut off from the controllers would name the same former coordinator again and again.
    if (code === 'NOT_COORDINATOR' && this.#found?.grpcAddress === address) this.#source.calls.passOn();
    if (isCoordinatorUnavailable(code)) this.#forget(address);
    return response;
  }

  /**
   * Repeats the call until the response has no retriable error. Other errors in the response are returned, not thrown.
   *
   * @throws MoldauError when the time is over: for a transactional id TIMED_OUT or UNREACHABLE, for a group the last failure
   */
  async askUntil<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    codeOf: (response: Response) => number | undefined,
    options: AskOptions,
  ): Promise<Response> {
    const { timeoutMs, signal } = options;
    const { clock, timers, random } = this.#source.ports;
    const deadlineMs = clock.nowMs() + timeoutMs;
    const stay = this.#source.standby?.stay;
    let earlier: MoldauError | undefined;
    let code: ErrorCode | undefined;
    for (let attempts = 1; ; attempts++) {
      throwIfAborted(signal);
      // The ids and offsets of the request mean something else in the cluster that has taken over.
      throwIfAborted(stay);
      const leftMs = Math.max(deadlineMs - clock.nowMs(), 1);
      const waitMs = backoffMs(random, attempts);
      const isLast = leftMs <= waitMs;
      try {
        const attempt = { ...options, timeoutMs: Math.min(leftMs, ATTEMPT_TIMEOUT_MS) };
        const response = await this.ask(method, request, codeOf, attempt);
        const number = codeOf(response) ?? NO_ERROR;
        code = number === NO_ERROR ? undefined : errorCodeFromNumber(number);
        if (code === undefined || !isRetriable(code)) return response;
      } catch (error) {
        if (!(error instanceof MoldauError && error.retriable)) throw error;
        // An attempt with almost no time left says nothing about the cause.
        const isCutShort = leftMs < TELLING_MS_MIN && (error.code === 'TIMED_OUT' || error.code === 'UNREACHABLE');
        if (earlier === undefined || !isCutShort) earlier = error;
        if (!isCutShort) code = undefined;
        if (isLast && code === undefined)
          throw this.#timeoutError(
            earlier === error ? error : new MoldauError(error.code, earlier.message, { cause: error }),
            timeoutMs,
          );
      }
      if (isLast && code !== undefined) throw this.#timeoutError(this.#errorOf(code), timeoutMs);
      await delay(timers, backoffAfter(code, { waitMs, attempts }), signal);
    }
  }

  /**
   * For the last request of a member that closes. It is repeated if the coordinator has moved or is loading, but a
   * cluster that is down does not delay the close.
   *
   * @throws MoldauError
   */
  async askLast<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    codeOf: (response: Response) => number | undefined,
    { timeoutMs, signal }: CoordinatorOptions,
  ): Promise<Response> {
    const { clock } = this.#source.ports;
    const deadlineMs = clock.nowMs() + timeoutMs;
    const response = await this.ask(method, request, codeOf, { timeoutMs, signal });
    const number = codeOf(response) ?? NO_ERROR;
    if (number === NO_ERROR || !isRetriable(errorCodeFromNumber(number))) return response;
    return await this.askUntil(method, request, codeOf, { timeoutMs: deadlineMs - clock.nowMs(), signal });
  }

  /** Must be called when the client moves. Returns the address of the coordinator in the old cluster, if it has answered. */
  failedOver(): string | undefined {
    const address = this.#answeredAt;
    this.#answeredAt = undefined;
    return address;
  }

  /** Returns the id of the coordinating broker. @throws MoldauError */
  async brokerId(options: CoordinatorOptions): Promise<number> {
    return (await this.#find(options)).brokerId;
  }

  async #call<Request, Response>(
    address: string,
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: CoordinatorOptions,
  ): Promise<Response> {
    const { connections, ports } = this.#source;
    const sentMs = ports.clock.nowMs();
    const isHeld = HELD_PATHS.has(method.path);
    const suspect = { address, everyMs: isHeld ? QUIET_LOOK_MS : OVERDUE_LOOK_MS };
    const suspects: Suspects = (nowMs) => (nowMs - sentMs < patienceMs(this.#responseMs) ? [] : [suspect]);
    const signal = new LinkedAbortController(options.signal);
    this.#waiting.set(signal, address);
    this.#lookout.watch(suspects);
    try {
      const limits = { timeoutMs: options.timeoutMs, signal };
      const response = await abortable(
        connections.channel(address, 'coordinator').call(method, request, limits),
        signal,
      );
      if (!isHeld) this.#responseMs = ports.clock.nowMs() - sentMs;
      return response;
    } catch (error) {
      throwIfAborted(signal);
      throw error;
    } finally {
      signal.unlink();
      this.#waiting.delete(signal);
      this.#lookout.unwatch(suspects);
    }
  }

  /**
   * Moves to the coordinator that other brokers name. Their responses have no epoch, and a broker that is cut off names a
   * former coordinator. So a second broker must agree, if there is one.
   */
  async #lookPast(suspects: readonly string[]): Promise<void> {
    // The response may have come while this look waited for its turn.
    if (![...this.#waiting.values()].some((address) => suspects.includes(address))) return;
    const ask = () => this.#askAny({ timeoutMs: LOOK_TIMEOUT_MS, avoided: [suspects, [this.#witness]] });
    const stay = this.#source.standby?.stay;
    const found = await ask();
    const deposed = suspects.filter((address) => address !== found.grpcAddress);
    if (deposed.length === 0 || (await ask()).grpcAddress !== found.grpcAddress) return;
    this.#found = found;
    this.#foundIn = stay;
    for (const [call, address] of this.#waiting) if (deposed.includes(address)) call.abort(this.#movedError(address));
  }

  #movedError(address: string): MoldauError {
    const { message } = this.#errorOf('NOT_COORDINATOR');
    return new MoldauError('NOT_COORDINATOR', `${message}; ${address} has not answered`);
  }

  #askAny(options: CallOptions): Promise<FindCoordinatorResponse> {
    const wanted = { groupId: this.groupId, transactionalId: this.#transactionalId };
    return this.#source.calls.any(
      async (channel, limits) => {
        const found = await channel.call(ApiService.findCoordinator, wanted, limits);
        this.#witness = channel.address;
        return found;
      },
      { ...options, isHedged: true },
    );
  }

  async #find({ timeoutMs, signal }: CoordinatorOptions): Promise<FindCoordinatorResponse> {
    if (this.#found !== undefined && !this.#foundIn?.aborted) return this.#found;
    this.#found = await this.#askAny({ timeoutMs, signal });
    this.#foundIn = this.#source.standby?.stay;
    return this.#found;
  }

  /**
   * Returns the error of a call that has timed out. Calls about a group keep the last code, such as
   * UNKNOWN_TOPIC_OR_PARTITION, because programs rely on it.
   */
  #timeoutError(last: MoldauError, timeoutMs: number): MoldauError {
    if (this.#transactionalId === '' || last.code === 'UNREACHABLE' || last.code === 'TIMED_OUT') return last;
    const message = `${last.message} (${last.code}); gave up after ${Math.round(timeoutMs)} ms`;
    return new MoldauError('TIMED_OUT', message, { cause: last });
  }

  #errorOf(code: ErrorCode): MoldauError {
    const id = this.#transactionalId;
    return id === '' ? groupError(code, this.groupId) : transactionError(code, id);
  }

  #forget(address: string): void {
    if (this.#found?.grpcAddress === address) this.#found = undefined;
  }
}
