import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Logger } from '@moldau/base';
import type { NodeClientOptions } from '@moldau/client';
import { abortBatches, batchIds, fence, fenceZombies } from '../cluster/fencing.ts';
import type { SourceOffset } from '../sdk/connector.ts';
import { ConfigError, RetriableError } from '../sdk/errors.ts';
import { parseConfig } from '../sdk/parse-config.ts';
import { type ConnectorRecord, runOf, type TaskId, taskKey, transactionalId } from '../storage/connector-record.ts';
import type { TaskState } from '../storage/status-store.ts';
import { resolveConfig } from '../worker/config-providers.ts';
import { COMMON_FIELDS } from '../worker/connector-settings.ts';
import { levelLogger } from '../worker/loggers.ts';
import { traceOf } from '../worker/secrets.ts';
import { warningLines } from '../worker/setting-warnings.ts';
import { findConnector, validateStored } from '../worker/validation.ts';
import type { WorkerParts } from '../worker/worker-parts.ts';
import type { Counters, TaskSpec } from './messages.ts';
import type { Notices } from './task-notices.ts';
import { runInThread } from './task-thread.ts';

/** An idle thread with a client takes tens of MiB. */
const THREADS_MAX = 200;
/** Time between two looks at the secrets of a task in trouble. */
const SECRETS_POLL_MS = 1_000;

/** A task of this worker. It is replaced when it must start again. */
export interface LocalTask extends TaskId {
  readonly run: number;
  readonly isPaused: boolean;
  readonly stop: AbortController;
  state: TaskState;
  trace?: string | undefined;
  note?: string | undefined;
  isCollecting?: boolean;
  wait?: Notices['wait'];
  warnings?: readonly string[] | undefined;
  gauges?: ReadonlyMap<string, number> | undefined;
  counters?: Counters;
  memoryBytes?: number | undefined;
  /** Present while it has a thread. */
  running?: Promise<void> | undefined;
}

/** Returns the state of a task that has not reported one yet. */
export function startingState(record: ConnectorRecord, task: number): TaskState {
  return task in record.restarts ? 'RESTARTING' : 'UNASSIGNED';
}

/** The tasks of this worker. */
export class LocalTasks {
  readonly #parts: WorkerParts;
  readonly #onChange: () => void;
  readonly #tasks = new Map<string, LocalTask>();

  constructor(parts: WorkerParts, onChange: () => void) {
    this.#parts = parts;
    this.#onChange = onChange;
  }

  get all(): readonly LocalTask[] {
    return [...this.#tasks.values()];
  }

  /** Stops and starts tasks so that the assigned ones run as their records say. A task starts when its last run has ended. */
  reconcile(assigned: ReadonlySet<string>): void {
    const { configs } = this.#parts;
    const wanted = new Map(configs.tasks().map((id) => [taskKey(id), id]));
    for (const [key, task] of this.#tasks) {
      const record = configs.get(task.connector);
      const isCurrent = task.run === runOf(record, task.task) && task.isPaused === (record.state === 'PAUSED');
      if (!(isCurrent && wanted.has(key) && assigned.has(key))) task.stop.abort();
      if (task.stop.signal.aborted && task.running === undefined) this.#tasks.delete(key);
    }
    for (const [key, id] of wanted) if (assigned.has(key) && !this.#tasks.has(key)) this.#start(id);
  }

  /** Resolves when all tasks have stopped. */
  async stopAll(): Promise<void> {
    this.reconcile(new Set());
    await Promise.all(this.all.flatMap(({ running }) => running ?? []));
    this.#tasks.clear();
  }

  #start(id: TaskId): void {
    const { configs, levels, output } = this.#parts;
    const record = configs.get(id.connector);
    const isPaused = record.state === 'PAUSED';
    const state = isPaused ? 'PAUSED' : startingState(record, id.task);
    const task: LocalTask = { ...id, run: runOf(record, id.task), isPaused, stop: new AbortController(), state };
    this.#tasks.set(taskKey(id), task);
    if (isPaused) return;
    const logger = levelLogger(
      () => levels.get(id.connector).level,
      (level, event, fields) => output[level](event, { ...fields, ...id }),
    );
    task.running = this.#run(task, record, logger)
      .catch((error: unknown) => traceOf(error, (text) => text))
      .then((trace) => {
        task.running = undefined;
        task.memoryBytes = undefined;
        task.note = undefined;
        task.gauges = undefined;
        if (task.stop.signal.aborted) logger[trace === undefined ? 'info' : 'warn']('connect.task_stopped', { trace });
        else {
          logger.error('connect.task_failed', { trace });
          task.state = 'FAILED';
          task.trace = trace;
        }
        this.#onChange();
      });
  }

  async #run(task: LocalTask, record: ConnectorRecord, logger: Logger): Promise<string | undefined> {
    const { settings, levels, statuses, configs, client } = this.#parts;
    if (this.all.filter(({ running }) => running !== undefined).length >= THREADS_MAX)
      throw new Error(`a worker runs at most ${THREADS_MAX} tasks: add a worker, then restart this task`);
    await this.#watchSecrets(task, record, logger);
    const spec = await this.#specOf(task, record, logger);
    if (task.stop.signal.aborted) return undefined;
    const { sasl } = settings.client;
    const trace = await runInThread(spec, {
      memoryBytesMax: settings.taskMemoryBytesMax,
      blockMsMax: settings.taskBlockMsMax,
      stop: task.stop.signal,
      logger,
      logLevel: () => levels.get(task.connector).level,
      offsets: () => this.#offsets(task.connector, record.epoch),
      token: async () => (sasl?.mechanism === 'oauthbearer' ? await sasl.token() : ''),
      onState: (state, reason) => {
        if (reason === undefined) logger.info('connect.task_running');
        else logger.warn('connect.task_restarting', { trace: reason });
        task.state = state;
        task.trace = reason;
        statuses.changed();
      },
      onBeat: (counters, topics, { note, wait, isCollecting, warnings, gauges }) => {
        if (note !== task.note || !isDeepStrictEqual(warnings, task.warnings ?? [])) statuses.changed();
        task.counters = counters;
        task.note = note;
        task.wait = wait;
        task.isCollecting = isCollecting;
        task.warnings = warnings.length > 0 ? warnings : undefined;
        task.gauges = gauges;
        if (configs.get(task.connector).state !== 'DELETED') statuses.addTopics(task.connector, topics);
      },
      onMemory: (bytes) => {
        task.memoryBytes = bytes;
      },
    });
    // A thread that was ended may have left a transaction open, for which readers and other sources would wait.
    if (trace !== undefined && spec.transactionalId !== undefined) {
      await fence(client, spec.transactionalId).catch((err: unknown) => logger.warn('connect.fencing_failed', { err }));
      await abortBatches(client, spec.batchIds, logger);
    }
    return trace;
  }

  /**
   * Replaces a task in trouble when its secrets change. A password often expires before its file is renewed, so this
   * goes on after a failure. Resolves when it has read the first values, which the task must read after it.
   */
  async #watchSecrets(task: LocalTask, record: ConnectorRecord, logger: Logger): Promise<void> {
    const { connectorDefaults, configProviders } = this.#parts.settings;
    const read = () => resolveConfig({ ...connectorDefaults, ...record.config }, configProviders);
    const first = await read();
    const hasReferences = first.secrets.length + Object.keys(first.problems).length > 0;
    if (!hasReferences || parseConfig(COMMON_FIELDS, first.config).values['config.action.reload'] === 'none') return;
    const watch = async (): Promise<void> => {
      for (; !task.stop.signal.aborted; await sleep(SECRETS_POLL_MS, undefined, { ref: false })) {
        if (task.trace === undefined || isDeepStrictEqual(await read(), first)) continue;
        logger.info('connect.secrets_changed');
        task.stop.abort();
        this.#onChange();
      }
    };
    watch().catch((err: unknown) => logger.error('connect.secrets_unread', { err }));
  }

  /**
   * Validates the configuration again, and returns what the task needs. This worker may have other plugins, files and
   * variables than the one that accepted the configuration.
   */
  async #specOf({ connector, task }: TaskId, record: ConnectorRecord, logger: Logger): Promise<TaskSpec> {
    const { settings, plugins } = this.#parts;
    const { groupId } = settings;
    const { plan, problems, warnings, resolved, secrets } = await validateStored(record.config, {
      ...settings,
      plugins,
    });
    // All tasks of a connector have the same settings.
    if (task === 0)
      for (const warning of warningLines(warnings) ?? []) logger.warn('connect.setting_warning', { warning });
    if (plan === undefined) throw new ConfigError(problems);
    return {
      connector,
      task,
      taskCount: record.taskCount,
      config: resolved,
      secrets,
      transactionalId: record.isExactlyOnce ? transactionalId(groupId, { connector, task }, record.epoch) : undefined,
      batchIds: record.isExactlyOnce ? batchIds(groupId, { connector, task }, findConnector(plugins, resolved)) : [],
      groupId,
      modules: settings.modules,
      directories: settings.directories,
      allowsCloudCredentials: settings.allowsCloudCredentials,
      ...clientData(settings.client),
      sessionTimeoutMs: settings.sessionTimeoutMs,
      stopMsMax: settings.taskStopMsMax,
    };
  }

  /**
   * The task has its producer, and its state is in the log, before its epoch is checked. So whoever replaces the epoch
   * later can fence it, or wait for it.
   */
  async #offsets(connector: string, epoch: number): Promise<readonly SourceOffset[]> {
    const { client, configs, statuses, offsets, settings } = this.#parts;
    await statuses.sync();
    await configs.log.readToEnd();
    if (configs.get(connector).epoch !== epoch)
      throw new RetriableError('the connector has changed while this task started');
    await fenceZombies({ client, configs, groupId: settings.groupId }, connector);
    return await offsets.read(connector);
  }
}

/** Returns the options of a client without functions. */
function clientData(options: NodeClientOptions): Pick<TaskSpec, 'client' | 'sasl'> {
  const { sasl, logger: _logger, signal: _signal, openTelemetry: _openTelemetry, ...client } = options;
  return {
    client,
    sasl: sasl?.mechanism === 'oauthbearer' ? { mechanism: sasl.mechanism, extensions: sasl.extensions } : sasl,
  };
}
