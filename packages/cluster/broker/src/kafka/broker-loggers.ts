/**
 * Loggers of a broker as config resources (KIP-412): each logger name has a level. Here all events of a process belong
 * to one logger, "root". A level set here lasts until the process ends; the next start reads `log.level`.
 */
import { type LogLevel, type LogThreshold, RequestError } from '@moldau/base';
import type { AskedChange } from './altering-configs.ts';

const ROOT = 'root';
/**
 * Log levels of Kafka. TRACE and FATAL have no counterpart: the nearest level is set, and describe requests return that
 * one.
 */
const LEVELS: ReadonlyMap<string, LogLevel> = new Map([
  ['TRACE', 'debug'],
  ['DEBUG', 'debug'],
  ['INFO', 'info'],
  ['WARN', 'warn'],
  ['ERROR', 'error'],
  ['FATAL', 'error'],
]);

/** Returns each logger with its level, in the notation of Kafka's tools. */
export function describeLoggers({ level }: LogThreshold): { readonly name: string; readonly value: string }[] {
  return [{ name: ROOT, value: level.toUpperCase() }];
}

/** Returns the requested level, `undefined` if there are no changes. @throws RequestError */
export function askedLevel(changes: readonly AskedChange[]): LogLevel | undefined {
  let asked: LogLevel | undefined;
  for (const { name, value, listChange } of changes) {
    if (listChange !== 'unspecified')
      throw new RequestError(
        'INVALID_REQUEST',
        `The level of the logger ${name} is not a list. Use the operation SET.`,
      );
    if (name !== ROOT)
      throw new RequestError(
        'INVALID_CONFIG',
        `There is no logger ${JSON.stringify(name)}. The only logger is "${ROOT}".`,
      );
    if (value === undefined)
      throw new RequestError(
        'INVALID_REQUEST',
        `The level of the logger ${ROOT} cannot be deleted. Set another level.`,
      );
    asked = LEVELS.get(value);
    if (asked === undefined) {
      const message = `${JSON.stringify(value)} is not a level of the logger ${ROOT}. Use one of ${[...LEVELS.keys()].join(', ')}.`;
      throw new RequestError('INVALID_CONFIG', message);
    }
  }
  return asked;
}
