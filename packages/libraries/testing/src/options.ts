import { findUnknownOption, type KnownOptions, type LogLevel, type OptionName } from '@moldau/base';
import { type DeclaredQueue, type DeclaredTopic, MoldauError, type NewTopicSpec } from '@moldau/client';

/** Options of `startCluster`. All have defaults. */
export interface ClusterOptions {
  /** Number of brokers, 1 to 9; their ids are 1 and up. Default 1. */
  readonly brokers?: number | undefined;
  /** Number of controllers: 1, 3 or 5; their ids are 11 and up. Default 1. */
  readonly controllers?: number | undefined;
  /** Topics to create at the start: a name, a name with options, or the result of `defineTopic`. */
  readonly topics?: readonly (string | NewTopicSpec | DeclaredTopic)[] | undefined;
  /** Queues to set up at the start: results of `defineQueue`. */
  readonly queues?: readonly DeclaredQueue[] | undefined;
  /**
   * Storage of the nodes: `memory`, or a folder, which is created if it is missing. A later cluster on the same folder
   * has the data of this one, and so has `moldau dev up --data FOLDER`. Default `memory`.
   */
  readonly disk?: string | undefined;
  /**
   * Settings of the nodes and defaults of the cluster by their names in `server.properties`, such as
   * `log.retention.ms`.
   */
  readonly settings?: Readonly<Record<string, string | number | boolean>> | undefined;
  /** Lowest level of log events that are written to standard error. Default `silent`. */
  readonly logLevel?: LogLevel | 'silent' | undefined;
}

const BROKERS_MAX = 9;
const CONTROLLERS = [1, 3, 5];
const LOG_LEVELS = ['silent', 'error', 'warn', 'info', 'debug'];
const OPTIONS: KnownOptions<keyof ClusterOptions> = {
  names: { brokers: true, controllers: true, topics: true, queues: true, disk: true, settings: true, logLevel: true },
};
/** Settings that `startCluster` sets for each node. */
const OWN_SETTINGS: ReadonlySet<string> = new Set([
  'process.roles',
  'node.id',
  'cluster.id',
  'controller.quorum.voters',
  'listeners',
  'advertised.listeners',
  'admin.listener',
  'metadata.log.dir',
  'log.dirs',
  'remote.log.storage.url',
]);

/** @throws MoldauError INVALID_ARGUMENT with the option */
export function checkOptions(options: ClusterOptions): void {
  const { brokers = 1, controllers = 1, topics = [], disk = 'memory', settings = {}, logLevel = 'silent' } = options;
  checkNames('startCluster', options, OPTIONS);
  if (!Number.isInteger(brokers) || brokers < 1 || brokers > BROKERS_MAX)
    throw invalid(`brokers must be a whole number from 1 to ${BROKERS_MAX}, not ${String(brokers)}`);
  if (!CONTROLLERS.includes(controllers))
    throw invalid(`controllers must be one of ${CONTROLLERS.join(', ')}, not ${String(controllers)}`);
  if (!Array.isArray(topics)) throw invalid('topics must be a list of names or descriptions');
  if (!Array.isArray(options.queues ?? [])) throw invalid('queues must be a list of results of defineQueue');
  if (typeof disk !== 'string' || disk === '') throw invalid("disk must be 'memory' or a folder");
  if (!LOG_LEVELS.includes(logLevel))
    throw invalid(`logLevel must be one of ${LOG_LEVELS.join(', ')}, not ${String(logLevel)}`);
  for (const name of Object.keys(settings)) {
    if (OWN_SETTINGS.has(name)) throw invalid(`settings must not have ${name}: the cluster sets it for each node`);
  }
}

/** @throws MoldauError INVALID_ARGUMENT for an unknown option */
export function checkNames<Options extends object>(
  of: string,
  given: Options,
  known: KnownOptions<NoInfer<OptionName<Options>>>,
): void {
  const unknown = findUnknownOption<Options>(given, known);
  if (unknown !== undefined) throw invalid(`unknown option ${unknown.option} of ${of}; ${unknown.advice}`);
}

export function invalid(message: string, cause?: unknown): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message, { cause });
}
