import { type Client, type CompressionType, MoldauError } from '@moldau/client';
import { QUIET_AFTER_MS } from '../task/progress.ts';
import type { BadRecord } from '../task/task.ts';
import type { TaskStatus } from './status.ts';

/** `fail` stops the instance before the record. `dead-letter` skips it, and sends it to `deadLetterTopic`. */
export type BadRecordAction = 'fail' | 'skip' | 'dead-letter';

/** Options of an instance of an application. */
export interface ApplicationOptions {
  /** Name of the group, and prefix of the internal topics: up to 100 letters, digits, `.`, `_` and `-`. */
  readonly applicationId: string;
  /** Close it after the application. */
  readonly client: Client;
  /** Default `exactly-once`. With `at-least-once` a failure may repeat outputs and updates of state. */
  readonly guarantee?: 'exactly-once' | 'at-least-once' | undefined;
  /**
   * Time between commits under steady traffic, in ms, from 1 to 600,000; default 100. After a pause in its input, an
   * instance commits at once. Results of `exactly-once` are visible after a commit.
   */
  readonly commitIntervalMs?: number | undefined;
  /**
   * Time after which the tasks of a silent instance move, in ms; default 10,000. Brokers allow 6,000 or more by default.
   * A transaction may be open for this time plus `commitIntervalMs`.
   */
  readonly sessionTimeoutMs?: number | undefined;
  /**
   * How long each record waits after its arrival while another source of its task has none, in ms. Default: 100 where a
   * stream joins a table, else 0.
   */
  readonly idleWaitMs?: number | undefined;
  /**
   * Time without a new record after which a partition takes its event time from the others, in ms, up to an hour; default
   * 5,000. With Infinity, a partition without records keeps all windows after a repartition open.
   */
  readonly quietAfterMs?: number | undefined;
  /** Lets the event time of a quiet partition follow the wall clock, this many ms behind it. Default: it does not. */
  readonly wallClockDelayMs?: number | undefined;
  /** Copies of each task's state on other instances, from 0 (default) to 16. The value of the group's leader applies. */
  readonly standbyCount?: number | undefined;
  /** Start in a source without a committed offset. Default `earliest`. A partition that is added later is read whole. */
  readonly autoOffsetReset?: 'earliest' | 'latest' | undefined;
  /** Whether the application stops if records were deleted before it read them, or skips them. Default `fail`. */
  readonly onOffsetOutOfRange?: 'fail' | 'earliest' | undefined;
  /** Whether the start creates missing sinks as declared. Default false. */
  readonly createOutputTopics?: boolean | undefined;
  /** Of the topics that the start creates, unless they declare one. Default: that of the cluster. */
  readonly replicationFactor?: number | undefined;
  /** Of all records that the application sends. Default `none`. */
  readonly compression?: CompressionType | undefined;
  /** Handling of a record that a codec or a step rejects. Default `dead-letter` with a `deadLetterTopic`, else `fail`. */
  readonly onBadRecord?: BadRecordAction | ((bad: BadRecord) => BadRecordAction) | undefined;
  /**
   * The topic for bad records, and for dropped ones such as late records. The start creates it, and the instance stops
   * when it is full. Default: dropped records go to `ID-dead-letters`, which its first letter creates.
   */
  readonly deadLetterTopic?: string | undefined;
  /** Names of stores that earlier topologies had, and whose state may be given up. */
  readonly retiredStores?: readonly string[] | undefined;
  /** Names of new stores that may start empty, without the records that the application has already processed. */
  readonly emptyStores?: readonly string[] | undefined;
  /** Called when a task begins to restore, about once a second while it does, and with `lag` 0 at the end. */
  readonly onRestore?: ((task: TaskStatus) => void) | undefined;
}

type Defaulted = 'guarantee' | 'commitIntervalMs' | 'sessionTimeoutMs' | 'quietAfterMs' | 'standbyCount';
type AlsoDefaulted =
  'autoOffsetReset' | 'compression' | 'onBadRecord' | 'onOffsetOutOfRange' | 'retiredStores' | 'emptyStores';

/** Options with their defaults. */
export type Settings = ApplicationOptions & {
  readonly [Name in Defaulted | AlsoDefaulted]-?: NonNullable<ApplicationOptions[Name]>;
} & {
  /** URL at which other instances reach the queries of this one. */
  readonly queryAddress?: string | undefined;
};

/** Checks the options. @throws MoldauError INVALID_ARGUMENT */
export function settingsOf(options: ApplicationOptions): Settings {
  const { applicationId, client, deadLetterTopic } = options;
  if (typeof applicationId !== 'string' || !/^[\w.-]{1,100}$/.test(applicationId) || /^\.+$/.test(applicationId))
    throw invalid('applicationId must have 1 to 100 letters, digits, ".", "_" and "-"');
  if (client?.ports === undefined) throw invalid('client must be the result of createClient');
  const settings = {
    ...options,
    guarantee: options.guarantee ?? 'exactly-once',
    commitIntervalMs: options.commitIntervalMs ?? 100,
    sessionTimeoutMs: options.sessionTimeoutMs ?? 10_000,
    quietAfterMs: options.quietAfterMs ?? QUIET_AFTER_MS,
    standbyCount: options.standbyCount ?? 0,
    autoOffsetReset: options.autoOffsetReset ?? 'earliest',
    onOffsetOutOfRange: options.onOffsetOutOfRange ?? 'fail',
    compression: options.compression ?? 'none',
    onBadRecord: options.onBadRecord ?? (deadLetterTopic === undefined ? 'fail' : 'dead-letter'),
    retiredStores: options.retiredStores ?? [],
    emptyStores: options.emptyStores ?? [],
  };
  checkChoice('guarantee', settings.guarantee, ['exactly-once', 'at-least-once']);
  checkChoice('autoOffsetReset', settings.autoOffsetReset, ['earliest', 'latest']);
  checkChoice('onOffsetOutOfRange', settings.onOffsetOutOfRange, ['fail', 'earliest']);
  checkChoice('compression', settings.compression, ['none', 'gzip', 'snappy', 'lz4', 'zstd']);
  checkRange('commitIntervalMs', settings.commitIntervalMs, [1, 600_000]);
  checkRange('sessionTimeoutMs', settings.sessionTimeoutMs, [100, 300_000]);
  if (settings.idleWaitMs !== undefined) checkRange('idleWaitMs', settings.idleWaitMs, [0, 3_600_000]);
  if (settings.quietAfterMs !== Number.POSITIVE_INFINITY)
    checkRange('quietAfterMs', settings.quietAfterMs, [1, 3_600_000]);
  if (settings.wallClockDelayMs !== undefined) {
    checkRange('wallClockDelayMs', settings.wallClockDelayMs, [0, Number.MAX_SAFE_INTEGER]);
    if (settings.quietAfterMs === Number.POSITIVE_INFINITY)
      throw invalid('wallClockDelayMs applies to quiet partitions, and with quietAfterMs Infinity there are none');
  }
  checkRange('standbyCount', settings.standbyCount, [0, 16]);
  if (typeof settings.onBadRecord !== 'function') checkAction(settings.onBadRecord, settings);
  if (typeof (options.createOutputTopics ?? false) !== 'boolean')
    throw invalid('createOutputTopics must be true or false');
  for (const name of ['retiredStores', 'emptyStores'] as const)
    if (!Array.isArray(settings[name])) throw invalid(`${name} must be an array of names`);
  return settings;
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkAction(action: BadRecordAction, { deadLetterTopic }: ApplicationOptions): void {
  checkChoice('onBadRecord', action, ['fail', 'skip', 'dead-letter']);
  if (action === 'dead-letter' && deadLetterTopic === undefined) throw invalid('dead-letter needs a deadLetterTopic');
}

function checkChoice(name: string, value: string, choices: readonly string[]): void {
  if (!choices.includes(value)) throw invalid(`${name} must be one of ${choices.join(', ')}, not ${String(value)}`);
}

function checkRange(name: string, value: number, [least, most]: readonly [number, number]): void {
  if (Number.isInteger(value) && value >= least && value <= most) return;
  throw invalid(`${name} must be a whole number from ${least} to ${most}, not ${value}`);
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
