import type { Logger } from '@moldau/base';
import { pinoLogger } from '@moldau/host';
import type { ConfigOf, ConfigSchema, RawConfig } from '../sdk/config.ts';
import type { TaskContext } from '../sdk/connector.ts';
import { type Configurable, configOf } from '../sdk/parse-config.ts';
import { TaskNotices } from '../tasks/task-notices.ts';

/** Options of the drivers that run a connector in a test. */
export interface DriverOptions {
  /** Default: 0. */
  readonly taskId?: number;
  /** Default: 1. */
  readonly taskCount?: number;
  /** Where the connector may use files. Default: nowhere. */
  readonly directories?: readonly string[];
  /** Default: false. */
  readonly allowsCloudCredentials?: boolean;
  /** Default: none. */
  readonly logger?: Logger;
  /** Gets each note and each obstacle that the task sets for its status. */
  readonly onNote?: (note: string | undefined) => void;
}

/** Returns what the contexts of all runs of a task share. Throws `ConfigError`. */
export function driverContext<S extends ConfigSchema>(
  connector: Configurable<S>,
  raw: RawConfig,
  options: DriverOptions,
): { readonly context: Omit<TaskContext<ConfigOf<S>>, 'signal'>; readonly notices: TaskNotices } {
  const logger = options.logger ?? pinoLogger({ level: 'silent' });
  const notices = new TaskNotices(logger, (text) => text);
  const context = {
    connector: raw['name'] ?? 'test',
    config: configOf(connector, raw),
    taskId: options.taskId ?? 0,
    taskCount: options.taskCount ?? 1,
    directories: options.directories ?? [],
    allowsCloudCredentials: options.allowsCloudCredentials,
    logger,
    setNote: (note: string | undefined) => {
      notices.setNote(note);
      options.onNote?.(note);
    },
    setObstacle: (text: string | undefined) => {
      notices.setObstacle(text);
      options.onNote?.(text);
    },
    warn: notices.warn.bind(notices),
    setGauge: notices.setGauge.bind(notices),
  };
  return { context, notices };
}
