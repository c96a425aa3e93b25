import { type AbortSignalLike, gauge, type MetricSample } from '@moldau/base';
import { delay, partsOf } from '@moldau/client/parts';
import { failoverProblems, isUnderWay, NO_MIRROR_TARGET } from '@moldau/metadata';
import type { AlterMirrorResponse } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import type { StoredLink } from '../history/history-entries.ts';
import { agrees, controlOf } from '../link/adoption.ts';
import { describeMirror } from '../link/mirror-control.ts';
import { advance } from './advance.ts';
import { informSource } from './source-record.ts';

const ROUND_MS = 1_000;
/** Each denial is a line in the audit log of its cluster. */
const DENIED_PAUSE_MS = 10_000;
const CALL_MS = 10_000;
/** Timeout of one attempt to reach the source. It is short, so that no back-off delays the fence of one that returns. */
const FENCE_ATTEMPT_MS = 3_000;
/** Time after which the source is asked again. It may have lost its fence with its quorum. */
const VERIFY_EVERY_MS = 30_000;

/** A copier's part in failovers: it ends those that their command has left, and brings each decision to the source. */
export class FailoverKeeper {
  readonly #of: Clusters & StoredLink;
  #seen: AlterMirrorResponse | undefined;
  #verifiedMs = -Infinity;
  #failure = '';

  constructor(of: Clusters & StoredLink) {
    this.#of = of;
  }

  get problemCount(): number {
    return this.#seen?.record ? failoverProblems(this.#seen.record, this.#seen.nowMs).length : 0;
  }

  *samples(): Iterable<MetricSample> {
    const { generation, isFenceDue } = this.#seen?.record?.target ?? NO_MIRROR_TARGET;
    const labels = { mirror: this.#of.name };
    yield gauge('moldau_mirror_generation', 'Rises with each decision about who may write.', generation, labels);
    yield gauge('moldau_mirror_fence_due', '1 until the source has the last decision.', Number(isFenceDue), labels);
  }

  /** @throws MoldauError when the signal aborts */
  async run(signal: AbortSignalLike): Promise<never> {
    const { timers, logger } = partsOf(this.#of.target).ports;
    for (;;) {
      await delay(timers, ROUND_MS, signal);
      try {
        await this.#round({ timeoutMs: CALL_MS, signal });
      } catch (error) {
        const { code, message: reason } = failureOf(error, signal);
        if (code !== this.#failure) logger.warn('the state of the failover cannot be kept up', { reason });
        this.#failure = code;
        if (code.endsWith('AUTHORIZATION_FAILED')) await delay(timers, DENIED_PAUSE_MS, signal);
      }
    }
  }

  async #round(call: Call): Promise<void> {
    const { target, store, name } = this.#of;
    const { clock, logger } = partsOf(target).ports;
    const link = store.find(name);
    this.#seen = link && (await describeMirror(target, link, call));
    if (link === undefined || this.#seen === undefined) return;
    const seen = this.#seen.record?.target ?? NO_MIRROR_TARGET;
    const isVerified =
      seen.wantedFence === undefined || (!seen.isFenceDue && clock.nowMs() - this.#verifiedMs < VERIFY_EVERY_MS);
    // A command may have ended after a write of the link that does not count, and a paused mirror has no other round.
    if (!isUnderWay(seen) && agrees(link, seen) && isVerified) return await store.secure(call);
    const control = await controlOf(this.#of, call);
    const { phase, isRunning } = control.state;
    if (phase === 'failing-back' || (isRunning && !control.hasLapsed)) return;
    const note = (text: string): void => logger.warn('the failover has a warning', { text });
    const runner = { ...this.#of, control, note };
    if (!isUnderWay(control.state)) {
      this.#verifiedMs = clock.nowMs();
      await informSource(runner, { ...call, timeoutMs: FENCE_ATTEMPT_MS }, control.state.move?.isForced);
      this.#failure = '';
    } else if (control.hasLapsed && (await control.tryTo('claim', { failure: control.state.failure }, call))) {
      logger.info('the copier goes on with an interrupted failover', { mirror: name, phase });
      await advance(runner, call);
    }
  }
}
