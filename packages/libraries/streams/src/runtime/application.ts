import {
  type AbortSignalLike,
  getOrCreate,
  LogThrottle,
  type MetricSample,
  type MetricsSource,
  PureAbortController,
  present,
  unixMsProblem,
} from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { taskId } from '../assignment/user-data.ts';
import type { HostedStores, LocalPartition, PartitionHosts, StoreInfo } from '../queries/hosted-stores.ts';
import type { Query, QueryResult } from '../queries/query.ts';
import { planQuery } from '../queries/query-plan.ts';
import type { EntryOf, Queryable, QueryKey } from '../queries/queryable.ts';
import { type AskInstance, StoreQueries } from '../queries/store-queries.ts';
import type { StateDirectory } from '../state/task-state.ts';
import type { Topology } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import { BACKLOG_LOOKS, CatchUp } from './catch-up.ts';
import type { Context } from './context.ts';
import { currentPlan, planAfterFailover } from './current-plan.ts';
import { GlobalTable } from './global-table.ts';
import { Counters, samplesOf } from './metrics.ts';
import type { Settings } from './options.ts';
import type { Plan } from './plan.ts';
import { poll } from './poll.ts';
import { activeTasks, failedTasks, reportOf } from './report.ts';
import type { ApplicationState, TaskStatus } from './status.ts';
import { TaskLoop } from './task-loop.ts';

/** Default of `timeoutMs` in a query. A request over HTTP must be answered before its connection counts as silent. */
const WRITE_TIMEOUT_MS = 5_000;
/** The longest delay of a timer. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;

/** Ends the wait of {@link Application.caughtUp}. */
export interface CaughtUpOptions {
  /** Longest wait, in ms. Default: none, because a rebuild takes as long as its input needs. */
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignalLike | undefined;
}

/** What an instance needs besides its client. */
export interface ApplicationPorts {
  readonly directory: StateDirectory;
  /** Converts metrics to the text format of Prometheus. */
  readonly expose: (source: MetricsSource) => Promise<string>;
  /** Missing without a query server. */
  readonly queryServer?: { readonly ask: AskInstance; close(): Promise<void> } | undefined;
}

/**
 * Starts an instance. Resolves when its topics are ready; it then loads its state and joins its group. The instance
 * closes the directory, also if it cannot start.
 *
 * @throws TopologyError, MoldauError
 */
export async function startApplication(
  topology: Topology,
  settings: Settings,
  ports: ApplicationPorts,
): Promise<Application> {
  try {
    return new Application(settings, await currentPlan(topology, settings), ports);
  } catch (error) {
    await ports.directory.close();
    throw error;
  }
}

/** One instance of an application. Close it with `close()` or `await using`, or close its client. */
export class Application implements HostedStores, MetricsSource {
  /** Resolves after `close()`. Rejects with the error that has stopped the instance, which is also logged. */
  readonly closed: Promise<void>;
  readonly stores: ReadonlyMap<string, StoreInfo>;
  /** Of its HTTP server, such as `http://127.0.0.1:8080`; undefined without the option `queries`. */
  readonly url: string | undefined;
  readonly #queryServer: ApplicationPorts['queryServer'];
  #context: Context;
  #catchUp: CatchUp;
  readonly #expose: ApplicationPorts['expose'];
  readonly #stop = new PureAbortController();
  readonly #globals: GlobalTable[] = [];
  #loop: TaskLoop | undefined;
  #isLoaded = false;
  /** Whether the tasks belong to a cluster that the client has left. */
  #hasMoved = false;
  /** Whether the tasks stop, because a global table must be loaded again. */
  #isRestarting = false;
  #isClosed = false;
  #hasWarnedOfTime = false;
  #failure: { readonly error: unknown } | undefined;

  constructor(settings: Settings, plan: Plan, { directory, expose, queryServer }: ApplicationPorts) {
    this.url = settings.queryAddress;
    this.#queryServer = queryServer;
    this.#expose = expose;
    const { client, applicationId } = settings;
    const logger = client.ports.logger.child({ applicationId });
    const fail = (error: unknown): void => this.#fail(error);
    const counters = new Counters();
    const throttle = new LogThrottle(client.ports.timers);
    this.#context = { ...client.ports, logger, settings, plan, directory, counters, throttle, fail };
    this.#catchUp = new CatchUp(this.#context);
    const { subtopologies, globals } = plan.topology;
    const infos = [
      ...subtopologies.flatMap(({ stores }) =>
        stores.map((spec) => ({
          spec,
          partitionCount: plan.topic(plan.names.changelog(spec.name)).partitionCount,
          isGlobal: false,
        })),
      ),
      ...globals.flatMap(({ stores }) => stores.map((spec) => ({ spec, partitionCount: 1, isGlobal: true }))),
    ];
    this.stores = new Map(infos.map((info) => [info.spec.name, info]));
    this.closed = this.#run();
    // The error is logged, so the caller need not wait for it.
    this.closed.catch(() => undefined);
  }

  get state(): ApplicationState {
    if (this.#failure !== undefined) return 'failed';
    if (this.#stop.aborted) return this.#isClosed ? 'closed' : 'closing';
    if (!this.#isLoaded || this.#hasMoved || this.#isRestarting) return 'restoring';
    if (this.#loop === undefined) return 'running';
    const { membership, tasks } = this.#loop;
    if (membership.isRebalancing) return 'rebalancing';
    if (membership.orders.isOutdated) return 'outdated';
    return [...tasks.values()].some(({ phase }) => phase === 'restoring') ? 'restoring' : 'running';
  }

  /** Returns the tasks on this instance, with their progress. */
  tasks(): readonly TaskStatus[] {
    return [...this.#globals.map(({ status }) => status), ...(this.#loop?.statuses() ?? [])];
  }

  /**
   * Reads the committed state of a store, and asks other instances for their partitions. Given the store or its table
   * instead of its name, keys and values have its types.
   *
   * @throws QueryError
   */
  query<K, V>(store: Queryable<K, V>, query?: Query<NoInfer<QueryKey<K>>>): Promise<QueryResult<EntryOf<K, V>>>;
  query(store: string, query?: Query): Promise<QueryResult>;
  async query<K, V>(given: string | Queryable<K, V>, query: Query<unknown> | Query = {}): Promise<QueryResult> {
    const plan = planQuery(this.stores, given, query);
    const { store } = plan;
    const { after, timeoutMs = WRITE_TIMEOUT_MS } = query;
    const queries = new StoreQueries(this, this.#queryServer?.ask);
    const result = await (after === undefined
      ? queries.query(plan, this.#catchUp.staleness(store))
      : this.#catchUp.queryAfter(queries, plan, { after, timeoutMs, stop: this.#stop }));
    const reason = unixMsProblem(query.fromMs ?? 0) ?? unixMsProblem(query.toMs ?? 0);
    if (reason !== undefined && !this.#hasWarnedOfTime) {
      this.#hasWarnedOfTime = true;
      this.#context.logger.warn('streams.query_time_not_ms', { store, reason });
    }
    return result;
  }

  /**
   * Resolves when the application, with all of its instances, has processed and committed what its sources had at this
   * call, also through repartitions, and the stores of this instance show it.
   *
   * @throws MoldauError TIMED_OUT, ABORTED, CLOSED, INVALID_ARGUMENT; the error that has stopped the instance
   */
  async caughtUp({ timeoutMs, signal }: CaughtUpOptions = {}): Promise<void> {
    if (timeoutMs !== undefined && !(Number.isInteger(timeoutMs) && timeoutMs >= 1 && timeoutMs <= TIMEOUT_MS_MAX))
      throw new MoldauError('INVALID_ARGUMENT', `timeoutMs must be a whole number from 1 to ${TIMEOUT_MS_MAX}`);
    // The offsets of one cluster mean nothing in the one that takes over.
    const backlogs = new Map<CatchUp, ReturnType<CatchUp['backlog']>>();
    const look = async (ending: AbortSignalLike): Promise<string | undefined> => {
      const missing = await getOrCreate(backlogs, this.#catchUp, () => this.#catchUp.backlog(this))(ending);
      const { state } = this;
      return missing ?? (state === 'running' || state === 'outdated' ? undefined : `this instance is ${state}`);
    };
    const stops = [this.#stop, ...(signal ? [signal] : [])];
    const missing = await poll<undefined>(this.#context.timers, look, { looks: BACKLOG_LOOKS, timeoutMs, stops });
    if (missing === undefined) return;
    if (this.#failure !== undefined) throw this.#failure.error;
    if (this.#stop.aborted) throw new MoldauError('CLOSED', 'the instance was closed before it had caught up');
    if (signal?.aborted) throw new MoldauError('ABORTED', 'the wait for the application to catch up was aborted');
    throw new MoldauError('TIMED_OUT', `the application has not caught up within ${timeoutMs} ms: ${missing}`);
  }

  /** Returns the metrics of this instance in the text format of Prometheus. */
  metrics(): Promise<string> {
    return this.#expose(this);
  }

  samples(): Iterable<MetricSample> {
    const { settings, counters } = this.#context;
    return samplesOf(settings.applicationId, {
      counters,
      state: this.state,
      tasks: this.tasks(),
      waits: this.#loop?.waits ?? [],
    });
  }

  hosts(store: string, partition: number): PartitionHosts {
    if (this.stores.get(store)?.isGlobal) return { active: this.#context.settings.queryAddress, standbys: [] };
    const id = this.#taskOf(store, partition);
    const hosts = this.#loop?.membership.orders.hosts ?? [];
    return {
      active: hosts.find(({ active }) => active.includes(id))?.queryAddress,
      standbys: hosts.filter(({ standbys }) => standbys.includes(id)).map(({ queryAddress }) => queryAddress),
    };
  }

  local(store: string, partition: number): LocalPartition | undefined {
    if (this.#stop.aborted || this.#hasMoved || this.#isRestarting) return undefined;
    if (this.stores.get(store)?.isGlobal) {
      const table = this.#globals.find(({ subtopology }) => subtopology.stores.some(({ name }) => name === store));
      const { state, lag } = table?.status ?? {};
      if (table === undefined || state === undefined || lag === undefined) return undefined;
      return { store: table.state.committed(store), state, lag, positions: table.positions };
    }
    const task = this.#loop?.tasks.get(this.#taskOf(store, partition));
    const lag = task?.stored?.copy.lag;
    if (task?.stored === undefined || lag === undefined) return undefined;
    const state = task.phase === 'standby' && !task.stored.copy.isWhole ? 'restoring' : task.phase;
    return { store: task.stored.state.committed(store), state, lag, positions: task.running?.positions };
  }

  /** Commits, leaves the group, and closes the local state. Does not throw: {@link closed} has the failure. */
  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.allSettled([this.closed]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #taskOf(store: string, partition: number): string {
    const found = this.#context.plan.layout.find(({ stores }) => stores.includes(store));
    return taskId(present(found, `the store ${store}`).name, partition);
  }

  async #run(): Promise<void> {
    const { directory, fail, settings } = this.#context;
    const reports = () => [reportOf(this.#context, activeTasks(this.state, this.tasks()))];
    const reporter = settings.client.reporter({ kind: 'application', owner: settings.applicationId, reports });
    const forgetClient = settings.client.beforeClose(() => this.close());
    await this.#workInEachCluster().catch(fail);
    await reporter.end(this.#failure && [reportOf(this.#context, failedTasks(this.#failure.error))]);
    await this.#queryServer?.close().catch(fail);
    for (const table of this.#globals.splice(0)) await table.close().catch(fail);
    await directory.close().catch(fail);
    this.#context.throttle.close();
    this.#isClosed = true;
    forgetClient();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /**
   * Starts over after each failover. The changelogs have other ids in the new cluster, so the local state, which may be
   * ahead of them, is discarded when it is opened. It also starts over when a global table must be loaded again, because
   * no task may join records with a table that is wrong or half loaded.
   */
  async #workInEachCluster(): Promise<void> {
    while (!this.#stop.aborted) {
      await this.#workUntilFailover();
      if (!this.#hasMoved) return;
      this.#hasMoved = false;
      await this.#unload();
      const plan = await planAfterFailover(this.#context, this.#stop);
      if (plan !== undefined) this.#context = { ...this.#context, plan };
      this.#catchUp = new CatchUp(this.#context);
    }
  }

  async #workUntilFailover(): Promise<void> {
    const { settings, logger, fail } = this.#context;
    let stop = new PureAbortController();
    const onStop = (): void => stop.abort();
    const restart = (): void => {
      this.#isRestarting = true;
      stop.abort();
    };
    this.#stop.addEventListener('abort', onStop);
    const stopListening = settings.client.onFailover(({ toClusterId }) => {
      logger.warn('streams.restarts_after_failover', { toClusterId });
      this.#hasMoved = true;
      stop.abort();
      return this.#loop?.abandon();
    });
    for (; !this.#stop.aborted && !this.#hasMoved; stop = new PureAbortController()) {
      await this.#work(stop, restart).catch(fail);
      if (!this.#isRestarting) break;
      await this.#unload().catch(fail);
      this.#isRestarting = false;
    }
    stopListening();
    this.#stop.removeEventListener('abort', onStop);
  }

  async #unload(): Promise<void> {
    this.#loop = undefined;
    this.#isLoaded = false;
    for (const table of this.#globals.splice(0)) {
      await table.close();
      await table.state.close();
    }
  }

  async #work(stop: AbortSignalLike, restart: () => void): Promise<void> {
    const { plan, fail } = this.#context;
    for (const each of plan.topology.globals) this.#globals.push(await GlobalTable.open(this.#context, each));
    await Promise.all(this.#globals.map((table) => table.load(stop).catch(fail)));
    if (stop.aborted) return;
    if (plan.layout.length > 0) this.#loop = new TaskLoop(this.#context, this.#globals, stop);
    this.#isLoaded = true;
    await Promise.all([
      this.#catchUp.run(stop).catch(fail),
      this.#loop?.run().catch(fail),
      ...this.#globals.map((table) => table.follow(stop, restart).catch(fail)),
    ]);
  }

  #fail(error: unknown): void {
    if ((this.#stop.aborted || this.#isRestarting) && error instanceof MoldauError && error.code === 'ABORTED') return;
    if (this.#hasMoved && (error instanceof MoldauError || error instanceof TopologyError)) {
      this.#context.logger.info('streams.work_discarded', { err: error });
      return;
    }
    this.#failure ??= { error };
    this.#context.logger.error('streams.failed', { err: error });
    this.#stop.abort();
  }
}
