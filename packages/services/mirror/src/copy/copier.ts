import { type AbortSignalLike, counter, gauge, type MetricSample, type MetricsSource } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { delay, LinkedAbortController, partsOf } from '@moldau/client/parts';
import type { MirrorLink } from '@moldau/proto';
import { type Clusters, failureOf } from '../cluster/call.ts';
import { isWorking } from '../cluster/link-scope.ts';
import { FailoverKeeper } from '../failover/failover-keeper.ts';
import { LinkStore } from '../link/link-store.ts';
import { describeMirror } from '../link/mirror-control.ts';
import { reportedProblems } from '../operations/status.ts';
import { type CopierState, LinkRun } from './link-run.ts';
import { lagSamples, mirrorReport } from './mirror-report.ts';
import { SourceWatch } from './source-watch.ts';

/** Time within which a copier follows a pause or a failover. */
const WATCH_EVERY_MS = 500;
const CALL_MS = 10_000;
const STATES = ['active', 'paused', 'failing-over', 'failed-over'] as const;

/** Does the work of one link, and follows its changes. It stores nothing outside the target, and several may run. */
export class Copier implements MetricsSource {
  readonly #clusters: Clusters;
  readonly #name: string;
  readonly #state: CopierState;
  readonly #keeper: FailoverKeeper;
  #link: MirrorLink | undefined;
  #unreadable: string | undefined = 'the link is not read yet';

  constructor(clusters: Clusters, name: string) {
    this.#clusters = clusters;
    this.#name = name;
    const store = new LinkStore(clusters.target);
    const watch = new SourceWatch(clusters, store, name);
    this.#keeper = new FailoverKeeper({ ...clusters, store, name });
    this.#state = { store, watch, copiedBytes: 0, copiedRecords: 0, progress: undefined };
  }

  /** Why the link cannot be read from the target; undefined when it can. */
  get unreadable(): string | undefined {
    return this.#unreadable;
  }

  /** Resolves when the signal aborts or the link is deleted. Failures of either cluster do not end it. */
  async run(signal: AbortSignalLike): Promise<void> {
    const aborter = new LinkedAbortController(signal);
    const tasks = [this.#follow(aborter), this.#state.watch.run(aborter), this.#keeper.run(aborter)].map(
      async (task) => {
        try {
          await task;
        } catch (error) {
          if (!(aborter.aborted && error instanceof MoldauError)) throw error;
        } finally {
          aborter.abort(new MoldauError('CLOSED', 'the copier has ended'));
        }
      },
    );
    await Promise.allSettled(tasks);
    await this.#state.store.close();
    await Promise.all(tasks);
  }

  async #follow(signal: AbortSignalLike): Promise<void> {
    const { clock, timers, logger } = partsOf(this.#clusters.target).ports;
    let run: LinkRun | undefined;
    const reports = () => (run && this.#link ? [mirrorReport(this.#link, this.#state, clock.wallMs())] : []);
    const reporter = this.#clusters.target.reporter({ kind: 'mirror', owner: this.#name, reports });
    try {
      for (;;) {
        run?.throwIfBroken();
        const link = await this.#read(signal);
        if (link === 'deleted') return logger.info('the mirror does not exist', { mirror: this.#name });
        if (link !== undefined && !(this.#link && this.#state.store.isCurrent(this.#link))) {
          await run?.close();
          this.#link = link;
          logger.info('the mirror has a new state', { mirror: link.name, state: link.state });
          run = isWorking(link) ? new LinkRun(this.#clusters, link, this.#state, signal, run) : undefined;
          if (run === undefined) this.#state.progress = undefined;
        }
        await delay(timers, WATCH_EVERY_MS, signal);
      }
    } finally {
      await reporter.end();
      await run?.close();
    }
  }

  *samples(): Iterable<MetricSample> {
    const mirror = this.#name;
    const { copiedBytes, progress, watch } = this.#state;
    const nowMs = partsOf(this.#clusters.target).ports.clock.wallMs();
    for (const state of STATES)
      yield gauge('moldau_mirror_state', '1 for the state of the mirror.', Number(this.#link?.state === state), {
        mirror,
        state,
      });
    yield counter('moldau_mirror_copied_bytes_total', 'Bytes of batches that this copier has appended.', copiedBytes, {
      mirror,
    });
    yield* this.#keeper.samples();
    const problemCount =
      (progress === undefined ? 0 : reportedProblems(progress).length) +
      watch.findings.lateWrites.length +
      this.#keeper.problemCount +
      Number(this.#unreadable !== undefined);
    yield gauge('moldau_mirror_problems', 'Problems that moldau mirror status shows.', problemCount, { mirror });
    if (progress !== undefined) yield* lagSamples(mirror, progress, nowMs);
  }

  /** Returns undefined when the target does not answer. */
  async #read(signal: AbortSignalLike): Promise<MirrorLink | 'deleted' | undefined> {
    const { store } = this.#state;
    const call = { timeoutMs: CALL_MS, signal };
    try {
      await store.refresh(call);
      const link = store.find(this.#name);
      // Refuses an old cluster before the first run writes to it.
      if (link !== undefined && this.#link === undefined) await describeMirror(this.#clusters.target, link, call);
      this.#unreadable = undefined;
      return link ?? 'deleted';
    } catch (error) {
      const { message } = failureOf(error, signal);
      if (message !== this.#unreadable)
        partsOf(this.#clusters.target).ports.logger.warn('the mirror cannot be read', { reason: message });
      this.#unreadable = message;
      return undefined;
    }
  }
}
