/** The options of the calls of `Admin`, and their checks. */

import { type AbortSignalLike, type KnownOptions, type OptionName, warnOfUnknownOptions } from '@moldau/base';
import { CALL_OPTIONS } from '../../core/base/call-options.ts';
import type { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';

/** Options that each method of `Admin` takes. */
export interface AdminOptions {
  readonly signal?: AbortSignalLike | undefined;
  /** Maximum time for all attempts, in ms; default 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** Options of changes that can be validated without applying them. */
export interface ChangeOptions extends AdminOptions {
  /** Only validates the change. */
  readonly validateOnly?: boolean | undefined;
}

/** Options of changes that give up a topic's copy in the bucket. */
export interface ForceOptions extends AdminOptions {
  /** Also if older records that only some replicas have may be lost. Default false. Not with `kafka://`. */
  readonly force?: boolean | undefined;
}

/** Options of the descriptions of groups. */
export interface GroupDescriptionOptions extends AdminOptions {
  /** Also finds the lag in seconds. The leaders read one batch for each partition that lags. Default false. */
  readonly lagSeconds?: boolean | undefined;
  /** Also counts the records that wait. The leaders read up to 4 MiB for each partition that lags. Default false. */
  readonly lagRecords?: boolean | undefined;
}

/** Options of the lists that several brokers make together. */
export interface ListOptions extends AdminOptions {
  /** Called if a part is still missing after `timeoutMs`. The call then returns the rest. Default: it throws this error. */
  readonly onPartial?: ((error: MoldauError) => void) | undefined;
  /** Called if the user lacks the right that shows whether a part is missing. The call returns what is listed. */
  readonly onUnverified?: ((error: MoldauError) => void) | undefined;
}

export const LIST_OPTIONS: KnownOptions<keyof ListOptions> = {
  names: { ...CALL_OPTIONS.names, onPartial: true, onUnverified: true },
};

export const CHANGE_OPTIONS: KnownOptions<keyof ChangeOptions> = {
  names: { ...CALL_OPTIONS.names, validateOnly: true },
  renamed: { dryRun: 'validateOnly' },
  advice: { waitForLeaders: 'producers and consumers wait for the leaders by themselves' },
};

export const GROUP_OPTIONS: KnownOptions<keyof GroupDescriptionOptions> = {
  names: { ...CALL_OPTIONS.names, lagSeconds: true, lagRecords: true },
};

const TIMEOUT_MS = 30_000;

/** Returns the deadline and the signal of a call, with the default timeout. */
export function callOptions(options: AdminOptions): { timeoutMs: number; signal: AbortSignalLike | undefined } {
  return { timeoutMs: options.timeoutMs ?? TIMEOUT_MS, signal: options.signal };
}

/** Warns of each field of `given` that the call does not know. */
export function warnOfUnknown<Options extends object>(
  source: ClientParts,
  call: string,
  given: Options,
  known: KnownOptions<NoInfer<OptionName<Options>>>,
): void {
  warnOfUnknownOptions<Options>(source.ports.logger, `admin.${call}`, given, known);
}
