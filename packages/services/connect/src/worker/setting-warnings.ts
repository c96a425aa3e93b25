/** The warnings about the settings of a connector, as the REST API and the log show them. */
import { shortened } from '@moldau/base';
import type { ConfigProblems, RawConfig } from '../sdk/config.ts';
import { type ValidationParts, validateStored } from './validation.ts';

const LINES_MAX = 100;
const LINE_LENGTH_MAX = 500;
/** User interfaces ask for each status every few seconds. */
const remembered = new WeakMap<RawConfig, Promise<string[] | undefined>>();

/** Returns undefined for none, so that a response without warnings has only Kafka's fields. */
export function warningLines(warnings: ConfigProblems): string[] | undefined {
  const all = Object.entries(warnings);
  const lines = all.slice(0, LINES_MAX).map(([name, text]) => shortened(`${name}: ${text}`, LINE_LENGTH_MAX));
  if (all.length > LINES_MAX) lines.push(`${all.length - LINES_MAX} more settings have a warning.`);
  return lines.length > 0 ? lines : undefined;
}

/** Returns the lines for the configuration in a connector's record. A faulty plugin does not take the status away. */
export function storedWarnings(config: RawConfig, parts: ValidationParts): Promise<string[] | undefined> {
  const lines =
    remembered.get(config) ??
    validateStored(config, parts).then(
      ({ warnings }) => warningLines(warnings),
      () => ['A plugin failed while it checked the settings. A task that starts has the error.'],
    );
  remembered.set(config, lines);
  return lines;
}
