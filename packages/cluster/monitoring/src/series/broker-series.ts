/**
 * Keeps the last hour of the cluster's figures. Time is divided into steps, of 10 s by default. At the end of each step
 * a broker takes a sample, reads the samples of the other brokers, and stores their sum. So each broker has the history
 * of the whole cluster. docs/design/monitoring.md has the reasons.
 */

import {
  counter,
  encodeCells,
  gauge,
  type Logger,
  type MetricSample,
  type NodeId,
  type Ports,
  RequestError,
  type RpcChannel,
  RpcError,
  type RpcHandler,
  type SeriesFilter,
  type SeriesSet,
  seriesSetOf,
  type Timer,
  unaryHandler,
} from '@moldau/base';
import { BrokerChannels } from '@moldau/coordinators';
import { ApiService, type QueuePartition, type SeriesSample, SeriesService } from '@moldau/proto';
import type { Authorizer, BrokerView } from '../broker-view.ts';
import { copyHandlers, copySteps } from './copy-steps.ts';
import { type OwnSample, type SampledParts, Sampler } from './sampler.ts';
import { selectSeries } from './select-series.ts';
import { filterOf, readerOf } from './series-requests.ts';
import { SeriesStore, type StepEnd } from './series-store.ts';
import type { OwnMeasurements, SeriesView, SourceRow } from './series-view.ts';
import { StepSum } from './step-sum.ts';
import { waitAtMost } from './wait-at-most.ts';

/** The sampling interval that responses state if this broker takes no samples. */
const STEP_MS = 10_000;
/**
 * Time for which this broker waits while another broker takes its sample. A sample can take seconds if a partition
 * leader does not answer.
 */
const SAMPLE_MS_MAX = 5_000;
/**
 * Number of other brokers from which this broker copies the samples that it has missed. The first broker may have
 * missed some too.
 */
const COMPARED_BROKERS = 2;
/** Time for which a request for series waits while this broker copies missed samples from other brokers. */
const COPY_WAIT_MS = 2_000;

interface SeriesParts extends SampledParts, Pick<BrokerView, 'isCurrent' | 'checkCurrent'> {
  /** The sampling interval. If it is undefined, the broker takes no samples. */
  readonly stepMs: number | undefined;
}

export class BrokerSeries implements SeriesView {
  readonly stepMs: number;
  readonly #ports: Ports;
  readonly #logger: Logger;
  readonly #parts: SeriesParts;
  readonly #store: SeriesStore;
  readonly #sampler: Sampler;
  readonly #channels: BrokerChannels;
  readonly #listeners: ((own: OwnMeasurements) => void)[] = [];
  readonly #sources: (() => Iterable<SourceRow>)[] = [];
  /** The sequence number of the last sample of each broker. */
  readonly #sequences = new Map<NodeId, number>();
  #sequence = 0;
  #queues: readonly QueuePartition[] = [];
  #latest: Promise<OwnSample> | undefined;
  /** Resolves when the next sample is begun. */
  #begun: PromiseWithResolvers<void> = Promise.withResolvers();
  #dueMs = 0;
  #timer: Timer | undefined;
  #copying: Promise<void> | undefined;
  #isSampling = false;
  #isSumming = false;
  #isClosed = false;

  constructor(ports: Ports, logger: Logger, parts: SeriesParts) {
    this.stepMs = parts.stepMs ?? STEP_MS;
    this.#ports = ports;
    this.#logger = logger;
    this.#parts = parts;
    this.#store = new SeriesStore(this.stepMs, this.#lastEnd(0));
    this.#sampler = new Sampler(ports, parts, this.stepMs);
    this.#channels = new BrokerChannels(ports, { purpose: 'series', clientId: `broker-${parts.nodeId}` }, (id) => {
      const broker = parts.image().brokers.get(id);
      return this.#isClosed || broker?.fenced !== false ? undefined : broker.grpcAddress;
    });
  }

  /** The counts of queues in this broker's last sample. */
  get queues(): readonly QueuePartition[] {
    return this.#queues;
  }

  read(filter: SeriesFilter): SeriesSet {
    const reader = { sees: () => true, valuesMax: Number.POSITIVE_INFINITY };
    return seriesSetOf(selectSeries(this.#store, this.#parts.image(), filter, reader));
  }

  onStep(listener: (own: OwnMeasurements) => void): void {
    this.#listeners.push(listener);
  }

  addSource(source: () => Iterable<SourceRow>): void {
    this.#sources.push(source);
  }

  start(): void {
    if (this.#parts.stepMs !== undefined) this.#schedule(this.#lastEnd(0));
  }

  /** Copies the samples that this broker has missed from other brokers. */
  catchUp(): void {
    if (this.#parts.stepMs === undefined) return;
    this.#copying ??= this.#copy()
      .catch(this.#ports.stopProcess)
      .finally(() => {
        this.#copying = undefined;
      });
  }

  handlers(authorizer: Authorizer): RpcHandler[] {
    const { clock, timers } = this.#ports;
    return [
      unaryHandler(ApiService.describeSeries, async (request, call) => {
        const filter = filterOf(request);
        if (this.#copying !== undefined) await waitAtMost(timers, COPY_WAIT_MS, this.#copying);
        this.#parts.checkCurrent();
        const found = selectSeries(
          this.#store,
          this.#parts.image(),
          filter,
          readerOf(authorizer.admit(call), filter.scope),
        );
        return { ...found, cells: encodeCells(found.cells) };
      }),
      unaryHandler(SeriesService.readSample, ({ after }) => this.#sampleAfter(after)),
      ...copyHandlers(this.#store, clock),
    ];
  }

  *samples(): Iterable<MetricSample> {
    const { rows, steps, newest, droppedRows } = this.#store;
    yield gauge(
      'moldau_broker_series_rows',
      'Topics, groups and other names whose last hour the broker keeps',
      rows.size,
    );
    yield counter(
      'moldau_broker_series_dropped_rows_total',
      'Times that a name lost or got no row, for lack of room',
      droppedRows,
    );
    yield gauge(
      'moldau_broker_series_full_scopes',
      'Scopes of which the last step left out names',
      steps.get(newest)?.dropped.length ?? 0,
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#offer(undefined);
    this.#channels.close();
  }

  /**
   * Returns when the last sampling interval ended.
   *
   * @param earlyMs an interval that ends within this time counts as ended already
   */
  #lastEnd(earlyMs: number): StepEnd {
    const { clock } = this.#ports;
    const nowMs = clock.wallMs();
    const wallMs = Math.floor((nowMs + earlyMs) / this.stepMs) * this.stepMs;
    return { wallMs, monotonicMs: clock.nowMs() - (nowMs - wallMs) };
  }

  #schedule(last: StepEnd): void {
    const { clock, timers, stopProcess } = this.#ports;
    this.#dueMs = last.monotonicMs + this.stepMs;
    this.#timer = timers.after(Math.max(0, Math.ceil(this.#dueMs - clock.nowMs())), () => {
      // Allow for a timer that fires a little early by the wall clock.
      const end = this.#lastEnd(this.stepMs / 10);
      this.#schedule(end);
      this.#step(end).catch(stopProcess);
    });
  }

  /**
   * Takes this broker's sample, and stores the sum of the samples of all brokers. If the previous call is still
   * running, the values of this interval stay unknown.
   */
  async #step(end: StepEnd): Promise<void> {
    if (this.#isSampling) {
      // The previous sample is still being taken. Offer none, so that other brokers do not count that one for this
      // interval.
      this.#offer(undefined);
      return;
    }
    this.#isSampling = true;
    const own = this.#sampler.take(++this.#sequence).finally(() => {
      this.#isSampling = false;
    });
    this.#offer(own);
    if (!this.#isSumming && this.#parts.isCurrent()) {
      this.#isSumming = true;
      await this.#sum(end, own);
      this.#isSumming = false;
    }
    this.#queues = (await own).measured.queues;
  }

  #offer(sample: Promise<OwnSample> | undefined): void {
    this.#latest = sample;
    this.#begun.resolve();
    this.#begun = Promise.withResolvers();
  }

  async #sum(end: StepEnd, own: Promise<OwnSample>): Promise<void> {
    const { nodeId, image } = this.#parts;
    const store = this.#store;
    const before = store.steps.get(store.newest);
    const sum = new StepSum();
    const add = (id: NodeId, sample: SeriesSample): void => {
      if (sample.sequence === this.#sequences.get(id) && sample.sequence > 1)
        sum.markMissing(id, 'it has no new sample');
      else sum.add(id, sample);
      this.#sequences.set(id, sample.sequence);
      if (sample.sequence === 1 && before?.brokers.includes(id)) sum.markMissing(id, 'it has restarted');
    };
    // Skip brokers that were fenced during the whole interval, because they have served no client.
    const served = this.#peers().filter((id) => before?.brokers.includes(id) || !image().brokers.get(id)?.fenced);
    const limits = { timeoutMs: this.stepMs / 4 + SAMPLE_MS_MAX };
    const reading = served.map(async (id) => {
      const request = { after: this.#sequences.get(id) ?? 0 };
      const silence = await this.#ask(id, async (channel) =>
        add(id, await channel.call(SeriesService.readSample, request, limits)),
      );
      if (silence !== undefined) sum.markMissing(id, silence);
    });
    const [sample] = await Promise.all([own, ...reading]);
    if (this.#isClosed) return;
    add(nodeId, sample);
    for (const source of this.#sources) for (const row of source()) sum.addWhole(row);
    sum.appendTo(store, end, image());
    const { brokers = [], dropped = [] } = store.steps.get(store.newest) ?? {};
    const scopes = dropped.filter((scope) => !before?.dropped.includes(scope)).join();
    if (scopes !== '') this.#logger.warn('series leave out names that are too many or too long', { scopes });
    if (sample.sequence === 1 || brokers.length > (store.steps.get(store.newest - 1)?.brokers.length ?? 0))
      this.catchUp();
    for (const listener of this.#listeners) listener(sample.measured);
  }

  /**
   * Returns this broker's latest sample to another broker. If the next sample is due within a quarter of the sampling
   * interval, it waits for that one instead. If the caller already has the latest sample, it waits for up to half of
   * the interval. With one fixed waiting time, a caller whose timing jitters around it would miss some samples and get
   * others twice. The caller's clock plays no part.
   *
   * @param after the sequence number of the last sample that the caller has
   */
  async #sampleAfter(after: number): Promise<SeriesSample> {
    const waitMsMax = this.stepMs / (after === this.#sequence ? 2 : 4);
    const isDue = this.#dueMs - this.#ports.clock.nowMs() <= waitMsMax;
    if (this.#timer !== undefined && isDue) await this.#begun.promise;
    if (this.#latest === undefined) throw new RequestError('BROKER_NOT_AVAILABLE', 'the broker has no sample now');
    return await this.#latest;
  }

  async #copy(): Promise<void> {
    let compared = 0;
    for (const id of this.#peers()) {
      const silence = await this.#ask(id, (channel) => copySteps(this.#store, this.#ports.clock, channel));
      if (silence === undefined && ++compared === COMPARED_BROKERS) return;
    }
  }

  #peers(): NodeId[] {
    return [...this.#parts.image().brokers.keys()].filter((id) => id !== this.#parts.nodeId);
  }

  /** Calls another broker. Returns why the call failed, or undefined if it succeeded. */
  async #ask(id: NodeId, ask: (channel: RpcChannel) => Promise<void>): Promise<string | undefined> {
    const channel = this.#channels.to(id);
    if (channel === undefined) return 'it is down';
    try {
      await ask(channel);
      return undefined;
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      return `it does not answer (${error.code})`;
    }
  }
}
