import { randomUuid, type UnaryMethod } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { delay, LinkedAbortController, MIRROR_GUARD, partsOf } from '@moldau/client/parts';
import { isUnderWay, NO_MIRROR_TARGET } from '@moldau/metadata';
import {
  AlterMirrorRequest,
  AlterMirrorResponse,
  MirrorApiService,
  type MirrorEvent,
  type MirrorFence,
  type MirrorLink,
  type MirrorTarget,
  MirrorTransition,
} from '@moldau/proto';
import { type Call, failureOf, hasCode } from '../cluster/call.ts';
import { tooOldError } from '../cluster/too-old.ts';

/** A runner gives a sign of life this often, and may be replaced after the second time. Safety depends on neither. */
const RENEW_EVERY_MS = 1_500;
const LEASE_MS = 6_000;
const WATCH_EVERY_MS = 200;

type Named = Pick<MirrorLink, 'name' | 'sourceClusterId'>;

/** One process's view of a mirror's record in the target, which it changes by compare-and-set. */
export class MirrorControl {
  readonly #client: Client;
  readonly #key: Pick<AlterMirrorRequest, 'name' | 'peerClusterId'>;
  readonly #runner: string;
  #last = AlterMirrorResponse.create({});
  #mayHaveBegun = false;

  private constructor(client: Client, { name, sourceClusterId }: Named) {
    this.#client = client;
    this.#key = { name, peerClusterId: sourceClusterId };
    this.#runner = randomUuid(partsOf(client).ports.random);
  }

  /** @throws MoldauError */
  static async open(target: Client, link: Named, call: Call): Promise<MirrorControl> {
    const control = new MirrorControl(target, link);
    await control.refresh(call);
    return control;
  }

  get state(): MirrorTarget {
    return this.#last.record?.target ?? NO_MIRROR_TARGET;
  }

  /** What the other cluster has closed in this one. */
  get ownFence(): MirrorFence | undefined {
    return this.#last.record?.fence;
  }

  /** Time until the deadline of a handover, as of the last response. */
  get remainingMs(): number {
    return this.state.deadlineMs - this.#last.nowMs;
  }

  /** Whether this process has made the last transition. */
  get isOwn(): boolean {
    return this.state.runner === this.#runner;
  }

  /** Whether the last runner has been silent for longer than its lease. */
  get hasLapsed(): boolean {
    return Math.abs(this.#last.nowMs - this.state.renewedMs) > LEASE_MS;
  }

  /** Whether this process has asked for a failover, and has not learnt the result. */
  get mayHaveBegun(): boolean {
    return this.#mayHaveBegun;
  }

  /** @throws MoldauError */
  refresh(call: Call): Promise<void> {
    return this.#ask(undefined, call);
  }

  /** Returns a call whose changes the target refuses after the next transition. */
  guarded(call: Call): Call {
    return { ...call, [MIRROR_GUARD]: { ...this.#key, turn: this.state.turn } };
  }

  /** Returns false if another process was faster. @throws MoldauError POLICY_VIOLATION if the event does not fit the phase */
  async tryTo(event: MirrorEvent, fields: Partial<MirrorTransition>, call: Call): Promise<boolean> {
    await this.#ask(MirrorTransition.create({ ...fields, event, turn: this.state.turn, runner: this.#runner }), call);
    return this.isOwn;
  }

  /** Like {@link tryTo}, for the first transition of a failover. */
  async tryToFailOver(event: 'begin' | 'force', fields: Partial<MirrorTransition>, call: Call): Promise<boolean> {
    try {
      return await this.tryTo(event, fields, call);
    } catch (error) {
      const { retriable, code } = failureOf(error, undefined);
      this.#mayHaveBegun = retriable || code === 'TIMED_OUT' || call.signal?.aborted === true;
      throw error;
    }
  }

  /** Makes a transition as the runner. @throws MoldauError */
  async proceed(event: MirrorEvent, call: Call, fields: Partial<MirrorTransition> = {}): Promise<void> {
    if (!(this.isOwn && (await this.tryTo(event, fields, call)))) throw this.overtaken();
  }

  overtaken(): MoldauError {
    return overtakenError(this.#key.name);
  }

  /** Waits until no other process works on a transition. @throws MoldauError */
  async awaitRunner(call: Call): Promise<void> {
    const { clock, timers } = partsOf(this.#client).ports;
    const deadlineMs = clock.nowMs() + call.timeoutMs + LEASE_MS;
    while (this.state.isRunning && !this.isOwn && !this.hasLapsed) {
      if (clock.nowMs() > deadlineMs) {
        const { name } = this.#key;
        const message = `another process still works on mirror ${name} (${this.state.phase}), and goes on: see moldau mirror status ${name}`;
        throw new MoldauError('POLICY_VIOLATION', message);
      }
      await delay(timers, WATCH_EVERY_MS, call.signal);
      await this.refresh(call);
    }
  }

  /** Does the runner's work, which is ended if another process takes over. A failure is stored for the next one. */
  async run<T>(call: Call, work: (call: Call) => Promise<T>): Promise<T> {
    const aborter = new LinkedAbortController(call.signal);
    const worked = work({ ...call, signal: aborter }).finally(() =>
      aborter.abort(new MoldauError('CLOSED', 'the transition has ended')),
    );
    const renewed = this.#renew(aborter);
    const [outcome] = await Promise.allSettled([worked, renewed]);
    await renewed;
    if (outcome.status === 'rejected' && this.isOwn && isUnderWay(this.state)) {
      const { code, message } = failureOf(outcome.reason, undefined);
      await this.#tell('release', { failure: code === 'ABORTED' ? 'it was interrupted' : message }, undefined);
    }
    return await worked;
  }

  async #renew(aborter: LinkedAbortController): Promise<void> {
    try {
      for (;;) {
        await delay(partsOf(this.#client).ports.timers, RENEW_EVERY_MS, aborter);
        if (this.isOwn && this.state.isRunning) await this.#tell('renew', {}, aborter);
        if (!this.isOwn) aborter.abort(this.overtaken());
      }
    } catch (error) {
      if (!(aborter.aborted && error instanceof MoldauError)) throw error;
    }
  }

  /** If this fails, the lease runs out, and another process takes over. */
  async #tell(event: MirrorEvent, fields: Partial<MirrorTransition>, signal: Call['signal']): Promise<void> {
    try {
      await this.tryTo(event, fields, { timeoutMs: RENEW_EVERY_MS, signal });
    } catch (error) {
      const reason = failureOf(error, signal).message;
      partsOf(this.#client).ports.logger.debug('the lease of a mirror is not updated', { event, reason });
    }
  }

  async #ask(value: MirrorTransition | undefined, call: Call): Promise<void> {
    const response = await alterMirror(
      this.#client,
      { ...this.#key, change: value && { kind: 'transition', value } },
      call,
    );
    // The response to a renewal may arrive after a later one.
    if (response.metadataOffset >= this.#last.metadataOffset) this.#last = response;
  }
}

/** Comes before a change that cannot carry the call's guard. @throws MoldauError if the mirror has had a transition since */
export async function checkGuard(target: Client, { [MIRROR_GUARD]: guard, ...call }: Call): Promise<void> {
  if (guard === undefined) return;
  const { record } = await alterMirror(target, guard, call);
  if (record?.target?.turn !== guard.turn) throw overtakenError(guard.name);
}

export function overtakenError(name: string): MoldauError {
  const message = `another command has changed mirror ${name} meanwhile: see moldau mirror status ${name}`;
  return new MoldauError('POLICY_VIOLATION', message);
}

/** @throws MoldauError */
export async function alterMirror(
  client: Client,
  fields: Partial<AlterMirrorRequest>,
  call: Call,
): Promise<AlterMirrorResponse> {
  const request = AlterMirrorRequest.create(fields);
  const response = await askForRecord(client, MirrorApiService.alterMirror, request, call);
  partsOf(client).metadata.saw(response.metadataOffset);
  return response;
}

/** Returns the record as a broker knows it. @throws MoldauError */
export function describeMirror(target: Client, link: Named, call: Call): Promise<AlterMirrorResponse> {
  const request = { name: link.name, peerClusterId: link.sourceClusterId };
  return askForRecord(target, MirrorApiService.describeMirror, request, call);
}

/** Commands and copiers ask for the record before they change anything, so this is where they refuse an old cluster. */
async function askForRecord<Request>(
  client: Client,
  method: UnaryMethod<Request, AlterMirrorResponse>,
  request: Request,
  call: Call,
): Promise<AlterMirrorResponse> {
  try {
    return await partsOf(client).calls.any((channel, limits) => channel.call(method, request, limits), call);
  } catch (error) {
    throw hasCode(error, 'UNSUPPORTED_VERSION') ? tooOldError('this cluster') : error;
  }
}
