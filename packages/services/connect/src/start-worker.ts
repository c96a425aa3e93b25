import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from '@moldau/base';
import { type Client, createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { Membership } from './cluster/membership.ts';
import { connectorRoutes } from './rest/connector-routes.ts';
import { offsetRoutes } from './rest/offset-routes.ts';
import { pluginRoutes } from './rest/plugin-routes.ts';
import { RestServer } from './rest/rest-server.ts';
import { workerRoutes } from './rest/worker-routes.ts';
import type { Plugin } from './sdk/plugin.ts';
import { ConfigStore } from './storage/config-store.ts';
import { taskKey } from './storage/connector-record.ts';
import { OffsetStore } from './storage/offset-store.ts';
import { StatusStore } from './storage/status-store.ts';
import { StoredSecrets } from './storage/stored-secrets.ts';
import { prepareTopics, workerTopics } from './storage/topics.ts';
import { connectorReports } from './tasks/connector-reports.ts';
import { LocalTasks } from './tasks/local-tasks.ts';
import { secretsIn } from './worker/hidden-settings.ts';
import { LogLevels, levelLogger, ROOT_LOGGER } from './worker/loggers.ts';
import { loadPlugins } from './worker/plugins.ts';
import type { ConnectWorker, WorkerOptions } from './worker/worker-options.ts';
import type { WorkerParts } from './worker/worker-parts.ts';
import { type WorkerSettings, workerSettings } from './worker/worker-settings.ts';

/** Time for the last write of states. Nobody counts those of a worker that has left. */
const LAST_SYNC_MS_MAX = 1_000;
/** Interval at which the leader looks for passwords to encrypt. The level of the cluster may rise at any time. */
const SEALING_MS = 30_000;

/**
 * Starts a worker. Resolves when it has joined its group and serves the REST API.
 *
 * @throws MoldauError; ListenError; the error of a plugin's module
 */
export async function startWorker(options: WorkerOptions): Promise<ConnectWorker> {
  const settings = workerSettings(options);
  const plugins = await loadPlugins(settings.modules);
  const levels = new LogLevels(settings.logLevel);
  const output = settings.client.logger ?? pinoLogger({ level: 'debug' });
  const logger = levelLogger(
    () => levels.get(ROOT_LOGGER).level,
    (level, event, fields) => output[level](event, fields),
  );
  const server = new RestServer(settings, logger);
  const client = createClient({ ...settings.client, logger });
  let worker: Worker | undefined;
  try {
    await server.listen();
    await prepareTopics(client, workerTopics(settings.groupId), settings.replicationFactor);
    worker = new Worker({ settings, plugins, levels, output, logger, client, server });
    await worker.start();
    return worker;
  } catch (error) {
    await (worker?.close() ?? Promise.all([server.close(), client.close()]));
    throw error;
  }
}

interface Basics {
  readonly settings: WorkerSettings;
  readonly plugins: readonly Plugin[];
  readonly levels: LogLevels;
  readonly output: Logger;
  readonly logger: Logger;
  readonly client: Client;
  readonly server: RestServer;
}

/** Connects the parts of a worker. It stops when one of its loops fails. */
class Worker implements ConnectWorker {
  readonly url: string;
  readonly #closed = Promise.withResolvers<void>();
  readonly closed: Promise<void> = this.#closed.promise;
  readonly #parts: WorkerParts & Basics;
  readonly #tasks: LocalTasks;
  readonly #ending = new AbortController();
  readonly #failures: unknown[] = [];
  #closing: Promise<void> | undefined;
  /** Whether the topics were read to their ends. What came before is history. */
  #isCurrent = false;
  #review: NodeJS.Immediate | undefined;

  constructor(basics: Basics) {
    const { settings, plugins, levels, logger, client, server } = basics;
    const { groupId, sessionTimeoutMs } = settings;
    const topics = workerTopics(groupId);
    const identity = { worker: randomUUID(), address: server.address };
    const secrets = new StoredSecrets({
      client,
      hasLevels: !settings.client.bootstrap.some((address) => address.startsWith('kafka://')),
      secretKeys: settings.secretKeys,
      secretsIn: (config) => secretsIn(plugins, config),
    });
    const configs = new ConfigStore({ client, logger, topic: topics.configs }, secrets, () => this.#reviewSoon());
    const offsets = new OffsetStore({ client, logger, topic: topics.offsets });
    const statuses = new StatusStore(
      { client, logger, topic: topics.status },
      {
        worker: identity.worker,
        own: () =>
          this.#tasks.all.map(({ connector, task, run, state, trace, note, warnings, wait }) => ({
            connector,
            task,
            run,
            state,
            trace,
            note,
            warnings,
            blocked: (state === 'RUNNING' && wait === 'blocked') || undefined,
            ...identity,
          })),
        onLevel: (name, level) => {
          if (this.#isCurrent) levels.set(name, level);
        },
      },
    );
    const membership: Membership = new Membership({
      ...identity,
      client,
      logger,
      groupId,
      sessionTimeoutMs,
      topic: topics.configs,
      tasks: () => configs.tasks().map(taskKey),
      started: () => this.#tasks.all.map(taskKey),
      onChange: () => {
        if (membership.isLeader) statuses.keepOnly(membership.workers);
        this.#reviewSoon();
      },
    });
    this.#parts = { ...basics, configs, offsets, statuses, membership };
    this.#tasks = new LocalTasks(this.#parts, () => this.#reviewSoon());
    this.url = server.url;
    // The failure is logged, so the caller need not look at `closed`.
    this.closed.catch(() => undefined);
  }

  async start(): Promise<void> {
    const parts = this.#parts;
    const { configs, offsets, statuses, membership, server, logger } = parts;
    const { signal } = this.#ending;
    for (const { log } of [configs, offsets, statuses]) this.#keep(log.follow());
    await Promise.race([Promise.all([configs.log.readToEnd(), statuses.log.readToEnd()]), this.closed]);
    this.#isCurrent = true;
    this.#keep(membership.stay());
    await Promise.race([membership.join(), this.closed]);
    this.#keep(membership.watch(signal));
    this.#keep(statuses.publish(signal));
    this.#keep(this.#sealSecrets(signal));
    const reports = () => connectorReports(parts, this.#tasks.all);
    parts.client.reporter({ kind: 'connector', owner: parts.settings.groupId, reports });
    server.serve([
      ...workerRoutes(parts, this.#tasks),
      ...connectorRoutes(parts),
      ...offsetRoutes(parts),
      ...pluginRoutes(parts),
    ]);
    logger.info('connect.worker_started', { url: this.url, group: parts.settings.groupId });
  }

  close(): Promise<void> {
    this.#closing ??= this.#close().finally(() =>
      this.#failures.length > 0 ? this.#closed.reject(this.#failures[0]) : this.#closed.resolve(),
    );
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Stops the tasks, and then leaves the group, so that the next owners of the tasks find their last offsets. */
  async #close(): Promise<void> {
    const { server, statuses, membership, client, logger } = this.#parts;
    clearImmediate(this.#review);
    await Promise.all([server.close(), this.#tasks.stopAll()]);
    this.#ending.abort();
    const synced = statuses.sync().catch((error: unknown) => logger.debug('connect.status_unwritten', { err: error }));
    await Promise.race([synced, sleep(LAST_SYNC_MS_MAX, undefined, { ref: false })]);
    await membership.leave();
    await client.close({ drain: false });
  }

  /** Only the leader does this, so that workers with different first keys do not undo each other's work. */
  async #sealSecrets(signal: AbortSignal): Promise<void> {
    const { configs, membership, logger } = this.#parts;
    for (;;) {
      if (membership.isLeader) {
        await configs.sealOutdated().catch((err: unknown) => {
          if (!signal.aborted) logger.warn('connect.secrets_not_encrypted', { err });
        });
      }
      await sleep(SEALING_MS, undefined, { signal });
    }
  }

  /** Changes that arrive together lead to one review. */
  #reviewSoon(): void {
    if (this.#closing !== undefined || !this.#isCurrent) return;
    this.#review ??= setImmediate(() => {
      const { membership, statuses } = this.#parts;
      this.#review = undefined;
      this.#tasks.reconcile(membership.assigned);
      membership.review();
      statuses.changed();
    });
  }

  /** Runs a loop that ends only with the worker. */
  #keep(loop: Promise<void>): void {
    const stop = (error: unknown): Promise<void> | undefined => {
      if (this.#closing !== undefined) return undefined;
      this.#parts.logger.error('connect.worker_failed', { err: error });
      this.#failures.push(error);
      return this.close();
    };
    loop
      .then(() => stop(new Error('the client of the worker was closed')), stop)
      .catch((error: unknown) => this.#parts.logger.error('connect.close_failed', { err: error }));
  }
}
