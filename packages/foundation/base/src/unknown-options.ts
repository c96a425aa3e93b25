/** Finds options that a function does not have. JavaScript programs pass them, and so do spreads in TypeScript. */
import { nearestName } from './nearest-name.ts';
import type { Logger } from './ports/logger.ts';

/** The names of a type of options; of a union, those of all its members. */
export type OptionName<Options> = Options extends unknown ? keyof Options & string : never;

/** The options of a function. The compiler rejects a list that differs from the type. */
export interface KnownOptions<Name extends string> {
  readonly names: Readonly<Record<Name, true>>;
  /** Our name for each name of another library, where the spelling does not lead to it. */
  readonly renamed?: Readonly<Record<string, Name>>;
  /** What to do, for names that have no counterpart with the same values. */
  readonly advice?: Readonly<Record<string, string>>;
}

interface UnknownOption {
  readonly option: string;
  readonly advice: string;
}

/** Longer names are cut, which also bounds the search for the nearest one. */
const NAME_LENGTH_MAX = 100;
/** A logger gets this many warnings of unknown options. A program with more passes data in place of options. */
const WARNINGS_MAX = 100;

const warned = new WeakMap<Logger, Set<string>>();

/** Logs each unknown option of a function once for each logger. `of` names the function, as users know it. */
export function warnOfUnknownOptions<Options extends object | undefined>(
  logger: Logger,
  of: string,
  given: Options,
  known: KnownOptions<NoInfer<OptionName<Options>>>,
): void {
  // `send` calls this for each record, so known names allocate nothing.
  for (const name in given) {
    if (!isUnknown(given, name, known)) continue;
    const seen = warned.get(logger) ?? new Set<string>();
    const key = `${of} ${name.slice(0, NAME_LENGTH_MAX)}`;
    if (seen.has(key) || seen.size >= WARNINGS_MAX) continue;
    warned.set(logger, seen.add(key));
    logger.warn('client.unknown_option_ignored', { of, ...describe(name, known) });
  }
}

/** Returns the first unknown option, for functions that reject it. */
export function findUnknownOption<Options extends object>(
  given: Options,
  known: KnownOptions<NoInfer<OptionName<Options>>>,
): UnknownOption | undefined {
  const name = Object.keys(given).find((each) => !Object.hasOwn(known.names, each));
  return name === undefined ? undefined : describe(name, known);
}

/** An option without a value asks for nothing. */
function isUnknown(given: unknown, name: string, { names }: { readonly names: object }): boolean {
  if (Object.hasOwn(names, name) || typeof given !== 'object' || given === null) return false;
  return Object.hasOwn(given, name) && Reflect.get(given, name) !== undefined;
}

function describe<Name extends string>(name: string, known: KnownOptions<Name>): UnknownOption {
  const { names, renamed = {}, advice = {} } = known;
  const option = name.slice(0, NAME_LENGTH_MAX);
  const use = (own: string): string => `use ${own}`;
  const byName = new Map([
    ...Object.keys(names).map((own) => [plain(own), use(own)] as const),
    ...Object.entries<string>(renamed).map(([other, own]) => [plain(other), use(own)] as const),
    ...Object.entries(advice).map(([other, text]) => [plain(other), text] as const),
  ]);
  const nearest = byName.get(nearestName(plain(option), byName.keys()) ?? '');
  return { option, advice: nearest ?? `the options are ${Object.keys(names).join(', ')}` };
}

/** Makes `groupId`, `group_id` and Kafka's `group.id` the same. */
function plain(name: string): string {
  return name.toLowerCase().replaceAll(/[._-]/g, '');
}
