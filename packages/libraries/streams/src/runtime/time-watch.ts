import { type AbortSignalLike, sleep } from '@moldau/base';
import { MoldauError, partitionKey } from '@moldau/client';
import { FUTURE_MS_MAX } from '../task/progress.ts';
import { type Sighting, TimeBoard } from '../time/time-board.ts';
import type { Context } from './context.ts';
import { retryMs } from './failures.ts';
import { decodeMetadata } from './offset-metadata.ts';
import { FETCH_WAIT_MS_MAX } from './source-queue.ts';

/** Time between two looks, which follows the commit interval. Each partition costs a ms, if that is more. */
const LOOK_MS_MIN = 20;
const LOOK_MS_MAX = 200;
/** Time between two looks while nothing changes, or if only quiet partitions need them. */
const IDLE_LOOK_MS_MAX = 1_000;
const CALL_TIMEOUT_MS = 5_000;
/** A look that takes longer has waited for a leader, and so have the producers. */
const OUTAGE_MS_MIN = 2_000;
/** A task has a backlog when it is so far behind, besides the time until its commit. */
const BACKLOG_MS_MIN = 1_000;

/** Reads the commits of the group and the ends of its partitions again and again, and shows them to the board. */
export class TimeWatch {
  readonly board: TimeBoard;
  readonly #context: Context;
  readonly #onChange: () => void;
  /** The names in the topology, by those in the cluster. */
  readonly #sources: ReadonlyMap<string, string>;
  /** Time between two looks while tasks commit. */
  readonly #busyMs: number;
  #lookedAtMs: number;
  #lastView = '';
  #isInterrupted = false;

  constructor(context: Context, onChange: () => void) {
    const { plan, settings, clock } = context;
    const { time, subtopologies } = plan.topology;
    const watched = subtopologies.filter(({ sources }) => sources.some(({ name }) => time.followed.has(name)));
    this.board = new TimeBoard(time, { ...settings, backlogAfterMs: BACKLOG_MS_MIN + 2 * settings.commitIntervalMs });
    this.#context = context;
    this.#onChange = onChange;
    this.#sources = new Map(watched.flatMap(({ sources }) => sources.map((each) => [plan.names.of(each), each.name])));
    const count = [...this.#sources.keys()].reduce((sum, topic) => sum + plan.topic(topic).partitionCount, 0);
    this.#busyMs = Math.max(LOOK_MS_MIN, Math.min(LOOK_MS_MAX, settings.commitIntervalMs), count);
    this.#lookedAtMs = clock.nowMs();
  }

  /** Whether tasks may wait for others. Otherwise one partition without a leader could stop them all. */
  get isFresh(): boolean {
    return this.#context.clock.nowMs() - this.#lookedAtMs < FETCH_WAIT_MS_MAX + this.#busyMs;
  }

  async run(stop: AbortSignalLike): Promise<void> {
    const { timers, settings, plan } = this.#context;
    if (this.#sources.size === 0) return;
    const busyMs = this.#busyMs;
    const idleMs = Math.max(busyMs, Math.min(IDLE_LOOK_MS_MAX, settings.quietAfterMs / 5));
    for (let [waitMs, failures] = [0, 0]; !stop.aborted; await sleep(timers, waitMs, stop)) {
      try {
        const hasChanged = await this.#look(stop);
        failures = 0;
        waitMs = hasChanged && plan.topology.time.carried.size > 0 ? busyMs : Math.min(idleMs, 2 * waitMs + busyMs);
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        if (!stop.aborted) this.#failed(error);
        waitMs = retryMs(++failures);
      }
    }
  }

  /** Returns whether anything has changed. */
  async #look(signal: AbortSignalLike): Promise<boolean> {
    const { settings, plan, clock } = this.#context;
    const admin = settings.client.admin();
    const call = { signal, timeoutMs: CALL_TIMEOUT_MS };
    const [nowMs, wallMs] = [clock.nowMs(), clock.wallMs()];
    const commits = await admin.listGroupOffsets(settings.applicationId, call);
    const partitions = [...this.#sources].flatMap(([topic, source]) => {
      // The source of stateless steps may have grown since the start.
      const count = commits.reduce(
        (most, each) => (each.topic === topic ? Math.max(most, each.partition + 1) : most),
        plan.topic(topic).partitionCount,
      );
      return Array.from({ length: count }, (_, partition) => ({ topic, partition, source, at: 'latest' as const }));
    });
    const ends = await admin.listOffsets(partitions, { ...call, isolation: 'read-uncommitted' });
    const commitOf = new Map(commits.map((each) => [partitionKey(each), each]));
    let view = '';
    const sightings = partitions.map(({ source, ...name }, index): Sighting => {
      const { offset: committed, metadata = '' } = commitOf.get(partitionKey(name)) ?? {};
      const end = ends[index]?.offset ?? 0n;
      view += `${committed} ${end} ${metadata}\n`;
      return { source, partition: name.partition, committed, end, report: decodeMetadata(metadata) };
    });
    this.#lookedAtMs = clock.nowMs();
    if (this.#lookedAtMs - nowMs >= OUTAGE_MS_MIN || this.#isInterrupted) this.board.interrupt(this.#lookedAtMs);
    this.#isInterrupted = false;
    this.board.observe(sightings, { nowMs, wallMs, horizonMs: wallMs + FUTURE_MS_MAX });
    this.#onChange();
    const hasChanged = view !== this.#lastView;
    this.#lastView = view;
    return hasChanged;
  }

  #failed({ code, message: reason }: MoldauError): void {
    const { throttle, logger } = this.#context;
    this.#isInterrupted = true;
    throttle.note('time unknown', (count) => logger.warn('streams.time_unknown', { code, reason, count }));
  }
}
