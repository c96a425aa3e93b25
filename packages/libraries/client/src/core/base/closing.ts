// What the closing of a client, a consumer and a worker share: the options, the time limit, and the running handlers.
import {
  type KnownOptions,
  type Logger,
  numberOrKind,
  PureAbortController,
  sleep,
  type Timer,
  type Timers,
  warnOfUnknownOptions,
} from '@moldau/base';
import { MoldauError } from './errors.ts';

/** Options of `close` of a client, a consumer or a worker. */
export interface CloseOptions {
  /** With false, nothing is waited for, committed or delivered, as after a crash. Default true. */
  readonly drain?: boolean;
  /**
   * Time that running handlers get to end, in ms; default 20,000, at most 24 days, or `Infinity`. A later call of `close`
   * with this option sets the time anew.
   */
  readonly timeoutMs?: number | undefined;
}

export interface Closable<Options = Pick<CloseOptions, 'drain'>> {
  close(options: Options): Promise<void>;
}

/** Tells from which call of a handler the running code stems. Node's `AsyncLocalStorage` is one. */
export interface HandlerContext {
  run<T>(call: object, handle: () => T): T;
  enterWith(call: object): void;
  getStore(): unknown;
}

interface HandlerPorts {
  readonly timers: Timers;
  readonly handlerContext?: HandlerContext;
}

const CLOSE_OPTIONS: KnownOptions<keyof CloseOptions> = { names: { drain: true, timeoutMs: true } };
/** It leaves time to commit and flush within the 30 s that Kubernetes gives a pod. */
export const HANDLERS_TIMEOUT_MS = 20_000;
/** About the longest timer of Node. */
const TIMEOUT_MS_MAX = 24 * 86_400_000;
/** A handler that still runs this long after its own call of `close` is taken to wait for that call. */
const AWAITS_CLOSE_MS = 1_000;

/** @throws MoldauError INVALID_ARGUMENT */
export function checkCloseOptions(logger: Logger, of: string, options: CloseOptions): void {
  warnOfUnknownOptions(logger, of, options, CLOSE_OPTIONS);
  const { timeoutMs: ms = HANDLERS_TIMEOUT_MS } = options;
  if (ms === Infinity || (typeof ms === 'number' && ms >= 0 && ms <= TIMEOUT_MS_MAX)) return;
  const message = `timeoutMs of ${of} must be from 0 to ${TIMEOUT_MS_MAX}, or Infinity, not ${numberOrKind(ms)}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}

/** The time that a close gives to handlers. States: unset -> set -> ended. */
export class CloseLimit {
  readonly #timers: Timers;
  readonly #onPassed: (timeoutMs: number) => void;
  #state: 'unset' | 'set' | 'ended' = 'unset';
  #timer: Timer | undefined;

  constructor(timers: Timers, onPassed: (timeoutMs: number) => void) {
    this.#timers = timers;
    this.#onPassed = onPassed;
  }

  /** The default never replaces a limit that is set. */
  set(given: number | undefined): void {
    if (this.#state === 'ended' || (this.#state === 'set' && given === undefined)) return;
    this.#state = 'set';
    this.#timer?.cancel();
    const timeoutMs = given ?? HANDLERS_TIMEOUT_MS;
    if (timeoutMs === Infinity) return;
    this.#timer = this.#timers.after(timeoutMs, () => {
      this.#state = 'ended';
      this.#onPassed(timeoutMs);
    });
  }

  end(): void {
    this.#state = 'ended';
    this.#timer?.cancel();
  }
}

/** The handling of one record. It is `closing` once it has called a `close` that would wait for it. */
export class HandlerCall {
  readonly of: RunningHandlers;
  state: 'running' | 'closing' | 'ended' = 'running';

  constructor(of: RunningHandlers) {
    this.of = of;
  }

  run<T>(handle: () => T): T {
    const { handlerContext } = this.of.ports;
    return handlerContext === undefined ? handle() : handlerContext.run(this, handle);
  }
}

/** Returns the running handlers, of any client, from which the caller stems. The innermost is first. */
export function callingHandlers(ports: HandlerPorts): HandlerCall[] {
  const call = ports.handlerContext?.getStore();
  return call instanceof HandlerCall ? [call, ...call.of.startedBy].filter(({ state }) => state !== 'ended') : [];
}

/** Counts the handlers of a run, a worker or a lease, so that a close and a handler never wait for each other. */
export class RunningHandlers {
  readonly ports: HandlerPorts;
  readonly kind: 'run' | 'worker' | 'lease';
  /** The handlers of whose work these are a part. A worker is part of none. */
  readonly startedBy: readonly HandlerCall[];
  readonly #onlyClosing = Promise.withResolvers<void>();
  #count = 0;
  #closingCount = 0;

  constructor(ports: HandlerPorts, kind: RunningHandlers['kind']) {
    this.ports = ports;
    this.kind = kind;
    this.startedBy = kind === 'worker' ? [] : callingHandlers(ports);
  }

  /** The one of these handlers from which the caller stems. */
  get caller(): HandlerCall | undefined {
    return callingHandlers(this.ports).find(({ of }) => of === this);
  }

  get count(): number {
    return this.#count;
  }

  /** Resolves when handlers run, and all of them have called `close`. */
  get onlyClosing(): Promise<void> {
    return this.#onlyClosing.promise;
  }

  begin(): HandlerCall {
    this.#count++;
    return new HandlerCall(this);
  }

  end(call: HandlerCall): void {
    this.#count--;
    if (call.state === 'closing') this.#closingCount--;
    call.state = 'ended';
    this.#check();
  }

  /** Notes a call of `close`. Returns the handler that has made it, if that is one of these. */
  noteClose(): HandlerCall | undefined {
    const call = this.caller;
    if (call === undefined) return undefined;
    if (call.state === 'running') this.#closingCount++;
    call.state = 'closing';
    this.#check();
    return call;
  }

  /**
   * Returns what the caller of a close may wait for, if that close waits for all these handlers. One of them is let go
   * when the others have ended.
   */
  awaitable(closing: Promise<void>): Promise<void> {
    const call = this.noteClose();
    return call === undefined ? closing : this.#letGo(call, closing);
  }

  async #letGo(call: HandlerCall, closing: Promise<void>): Promise<void> {
    await Promise.race([closing, this.onlyClosing]);
    const slept = new PureAbortController();
    await Promise.race([closing, sleep(this.ports.timers, AWAITS_CLOSE_MS, slept)]).finally(() => slept.abort());
    if (call.state === 'ended') await closing;
  }

  #check(): void {
    if (this.#closingCount > 0 && this.#closingCount === this.#count) this.#onlyClosing.resolve();
  }
}
