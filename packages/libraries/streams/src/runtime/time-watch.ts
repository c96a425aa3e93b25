import { type AbortSignalLike, sleep } from '@moldau/base';
import { MoldauError, type PartitionName, partitionKey } from '@moldau/client';
import { FUTURE_MS_MAX } from '../task/progress.ts';
import { OrderBoard } from '../time/order-board.ts';
import type { Wait } from '../time/outages.ts';
import { type Sighting, TimeBoard } from '../time/time-board.ts';
import type { Context } from './context.ts';
import { retryMs } from './failures.ts';
import { Notifier } from './notifier.ts';
import { decodeMetadata } from './offset-metadata.ts';
import { OutageWatch } from './outage-watch.ts';
import { FETCH_WAIT_MS_MAX } from './source-queue.ts';

/** Time between two looks, which follows the commit interval. Each partition costs a ms, if that is more. */
const LOOK_MS_MIN = 20;
const LOOK_MS_MAX = 200;
/** The same at first while a record waits for one. It grows while the looks find the feeders still behind. */
const HURRIED_MS_MIN = 2;
/** Time between two looks while nothing changes, or if only quiet partitions need them. */
const IDLE_LOOK_MS_MAX = 1_000;
const CALL_TIMEOUT_MS = 5_000;
/** A look that takes longer has waited for a leader, and so have the producers. */
const OUTAGE_MS_MIN = 2_000;
/** A task has a backlog when it is so far behind, besides the time until its commit. */
const BACKLOG_MS_MIN = 1_000;
/** A partition with records whose commit stands for so long, besides the time until a commit, is reported. */
const STALL_MS_MIN = 10_000;
const STALL_REASON =
  'its records are not processed: a transaction in it is open, or its task restores, waits or does not run';
/** Time between two reports of waits, and the shortest outage that is reported. */
const REPORT_MS = 1_000;

/** Reads the commits of the group and the ends of its partitions again and again, and shows them to the board. */
export class TimeWatch {
  readonly board: TimeBoard;
  readonly order: OrderBoard;
  readonly outageWatch: OutageWatch;
  readonly #context: Context;
  /** The partitions with records after their commit, and since when that commit stands. */
  readonly #unprocessed = new Map<string, Wait & { readonly committed: bigint | undefined }>();
  readonly #onChange: () => void;
  /** The names in the topology, by those in the cluster. */
  readonly #sources: ReadonlyMap<string, string>;
  /** Time between two looks while tasks commit. */
  readonly #busyMs: number;
  readonly #hurriedMs: number;
  readonly #notifier: Notifier;
  #isHurried = false;
  #lookedAtMs: number;
  #lastView = '';
  #isInterrupted = false;

  constructor(context: Context, onChange: () => void) {
    const { plan, settings, clock } = context;
    const { time, subtopologies } = plan.topology;
    const needed = new Set([
      ...time.followed,
      ...[...time.sorted].flatMap(([name, { feeders }]) => [name, ...feeders]),
    ]);
    const watched = subtopologies.filter(({ sources }) => sources.some(({ name }) => needed.has(name)));
    this.order = new OrderBoard(time.sorted);
    this.#notifier = new Notifier(context.timers);
    this.board = new TimeBoard(time, { ...settings, backlogAfterMs: BACKLOG_MS_MIN + 2 * settings.commitIntervalMs });
    this.#context = context;
    this.outageWatch = new OutageWatch(context, onChange);
    this.#onChange = onChange;
    this.#sources = new Map(watched.flatMap(({ sources }) => sources.map((each) => [plan.names.of(each), each.name])));
    const count = [...this.#sources.keys()].reduce((sum, topic) => sum + plan.topic(topic).partitionCount, 0);
    this.#busyMs = Math.max(LOOK_MS_MIN, Math.min(LOOK_MS_MAX, settings.commitIntervalMs), count);
    this.#hurriedMs = Math.max(HURRIED_MS_MIN, count / 10);
    this.#lookedAtMs = clock.nowMs();
  }

  /** Lets the next look begin soon. */
  hurry(): void {
    if (!this.#isHurried) this.#notifier.notify();
    this.#isHurried = true;
  }

  /** Whether tasks may wait for others. Otherwise one partition without a leader could stop them all. */
  get isFresh(): boolean {
    return this.#context.clock.nowMs() - this.#lookedAtMs < FETCH_WAIT_MS_MAX + this.#busyMs;
  }

  /** The partitions that hold event time back, because they cannot take records or their records are not processed. */
  get waits(): readonly Wait[] {
    const { clock, settings } = this.#context;
    const stalledAtMs = clock.nowMs() - STALL_MS_MIN - 2 * settings.commitIntervalMs;
    const stalls = [...this.#unprocessed.values()].filter(({ sinceMs }) => sinceMs <= stalledAtMs);
    const outages = this.outageWatch.outages.waits.filter(({ sinceMs }) => sinceMs <= clock.nowMs() - REPORT_MS);
    return [...new Map([...stalls, ...outages].map((each) => [partitionKey(each), each])).values()];
  }

  async run(stop: AbortSignalLike): Promise<void> {
    await Promise.all([this.#keepLooking(stop), this.outageWatch.run(stop), this.#keepReporting(stop)]);
  }

  async #keepReporting(stop: AbortSignalLike): Promise<void> {
    const { timers, clock, throttle, logger } = this.#context;
    for (; !stop.aborted; await sleep(timers, REPORT_MS, stop)) {
      const { waits } = this;
      const [first] = waits;
      if (first === undefined) continue;
      const { topic, partition, reason, sinceMs } = first;
      const fields = {
        topic,
        partition,
        reason,
        waitedMs: Math.round(clock.nowMs() - sinceMs),
        partitionCount: waits.length,
      };
      throttle.note('time waits', () => logger.warn('streams.time_waits', fields));
    }
  }

  async #keepLooking(stop: AbortSignalLike): Promise<void> {
    const { timers, settings, plan } = this.#context;
    if (this.#sources.size === 0) return;
    const busyMs = this.#busyMs;
    const idleMs = Math.max(busyMs, Math.min(IDLE_LOOK_MS_MAX, settings.quietAfterMs / 5));
    const { carried, sorted } = plan.topology.time;
    stop.addEventListener('abort', () => this.#notifier.notify());
    for (let [waitMs, pauseMs, failures] = [0, 0, 0]; !stop.aborted; ) {
      const [wasHurried, { clearedAtMs }] = [this.#isHurried, this.order];
      this.#isHurried = false;
      try {
        const hasChanged = await this.#look(stop);
        failures = 0;
        waitMs = hasChanged && carried.size + sorted.size > 0 ? busyMs : Math.min(idleMs, 2 * waitMs + busyMs);
        const isInVain = wasHurried && this.order.clearedAtMs === clearedAtMs;
        pauseMs = Math.min(busyMs, Math.max(this.#hurriedMs, isInVain ? 1.5 * pauseMs : 0));
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        if (!stop.aborted) this.#failed(error);
        waitMs = retryMs(++failures);
        pauseMs = waitMs;
      }
      await sleep(timers, pauseMs, stop);
      await this.#notifier.wait(waitMs - pauseMs, () => undefined);
    }
  }

  /** Returns whether anything has changed. */
  async #look(signal: AbortSignalLike): Promise<boolean> {
    const { settings, clock } = this.#context;
    const admin = settings.client.admin();
    const call = { signal, timeoutMs: CALL_TIMEOUT_MS };
    const [nowMs, wallMs] = [clock.nowMs(), clock.wallMs()];
    const commits = await admin.listGroupOffsets(settings.applicationId, call);
    // The counts come after the commits, so a partition that they lack is younger than all committed progress.
    const counts = await admin.countPartitions([...this.#sources.keys()], call);
    const partitions = [...this.#sources].flatMap(([topic, source]) => {
      // The broker that was asked may not know yet what others have shown.
      const count = commits.reduce(
        (most, each) => (each.topic === topic ? Math.max(most, each.partition + 1) : most),
        Math.max(counts.get(topic) ?? 0, this.outageWatch.partitionCount(topic)),
      );
      this.outageWatch.notePartitionCount(topic, count);
      return Array.from({ length: count }, (_, partition) => ({ topic, partition, source, at: 'latest' as const }));
    });
    const ends = await admin.listOffsets(partitions, { ...call, isolation: 'read-uncommitted' });
    const commitOf = new Map(commits.map((each) => [partitionKey(each), each]));
    let view = '';
    const sightings = partitions.map(({ source, ...name }, index): Sighting => {
      const { offset: committed, metadata = '' } = commitOf.get(partitionKey(name)) ?? {};
      const end = ends[index]?.offset ?? 0n;
      view += `${committed} ${end} ${metadata}\n`;
      this.#noteCommit(name, committed, end);
      const isObstructed = this.outageWatch.isDoubtful(name);
      return { source, partition: name.partition, committed, end, isObstructed, report: decodeMetadata(metadata) };
    });
    this.#lookedAtMs = clock.nowMs();
    if (this.#lookedAtMs - nowMs >= OUTAGE_MS_MIN || this.#isInterrupted) this.board.interrupt(this.#lookedAtMs);
    this.#isInterrupted = false;
    this.board.observe(sightings, { nowMs, wallMs, horizonMs: wallMs + FUTURE_MS_MAX });
    this.order.observe(sightings, nowMs);
    this.#onChange();
    const hasChanged = view !== this.#lastView;
    this.#lastView = view;
    return hasChanged;
  }

  #noteCommit({ topic, partition }: PartitionName, committed: bigint | undefined, end: bigint): void {
    const key = partitionKey({ topic, partition });
    const last = this.#unprocessed.get(key);
    if ((committed ?? -1n) >= end) this.#unprocessed.delete(key);
    else if (last === undefined || last.committed !== committed)
      this.#unprocessed.set(key, {
        topic,
        partition,
        committed,
        reason: STALL_REASON,
        sinceMs: this.#context.clock.nowMs(),
      });
  }

  #failed({ code, message: reason }: MoldauError): void {
    const { throttle, logger } = this.#context;
    this.#isInterrupted = true;
    throttle.note('time unknown', (count) => logger.warn('streams.time_unknown', { code, reason, count }));
  }
}
