import { parseArgs } from 'node:util';
import { parseSlice, type Slice } from '@moldau/sim-host/test-choice';
import { MIX_ITEMS, type Mix } from '../mixed/mix.ts';
import { FAULT_KINDS, type FaultKind, TIERED_FAULT_KINDS } from '../options.ts';
import { PLANTED_CASES } from '../planted/table.ts';
import { ORDINARY_SEEDS_CI } from './ci-seeds.ts';

/** A parsed `npm run sim` command line. */
export interface Command {
  readonly kind:
    | 'seed'
    | 'seeds'
    | 'ci'
    | 'further'
    | 'minutes'
    | 'nightly'
    | 'planted'
    | 'all-planted'
    | 'table'
    | 'requests'
    | 'grid';
  readonly seedStart: number;
  /** Exclusive. */
  readonly seedEnd: number;
  readonly minutes: number;
  readonly only: readonly FaultKind[] | undefined;
  readonly planted: string | undefined;
  readonly isTiered: boolean;
  readonly isMixed: boolean;
  /** Whether each mixed seed has a long absence. */
  readonly hasAbsences: boolean;
  /** Whether each mixed seed loses a controller's disk, a broker or the quorum. */
  readonly hasLosses: boolean;
  /** Whether each mixed seed has declared queues. */
  readonly hasQueues: boolean;
  /** Whether each mixed seed has clients that race for keys. */
  readonly hasKeys: boolean;
  /** The folder that gets their calls. */
  readonly histories: string | undefined;
  readonly hasUnits: boolean;
  readonly hasJobs: boolean;
  readonly isLasting: boolean;
  readonly mix: Mix | undefined;
  readonly trace: boolean;
  /** Number of processes; undefined for one per core. */
  readonly workers: number | undefined;
  /** Number of generated requests to send; 0 for none. */
  readonly requests: number;
  /** The text from which the seeds of `--further` follow. */
  readonly choice?: string;
  /** The share of the bugs that `--all-planted` takes. */
  readonly slice?: Slice;
  /** The text that the names of the cells of `--grid` must contain. */
  readonly cells?: string;
}

/** An invalid command line. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

const USAGE = `usage: npm run sim -- one of
  --seed N [--trace]     run one seed; --trace prints everything that its nodes logged
  --seeds A..B           run the seeds from A to B
  --minutes M            run new random seeds for M minutes
  --nightly [--minutes M] [--seeds A..B]  run 10,000 new seeds, or the given ones, for at most 10 hours or M minutes
  --planted BUG          run up to 1,000 seeds until one catches the planted bug
  --all-planted          do so for each bug of sim/src/planted/caught.md, and begin with the seed that it names
  --table [--seeds A..B] search these seeds for every planted bug; writes sim/src/planted/caught.md
  --ci                   run the fixed seeds, 1 to ${ORDINARY_SEEDS_CI}, and a few tiered ones, mixed ones and ones with units, jobs or lasting faults
  --further CHOICE       run a few seeds of all kinds that follow from this text, such as a commit
  --requests COUNT [--seed N] [--trace]  send generated requests with boundary values, in new seeds or from seed N on
  --grid [--cells TEXT] [--seeds A..B]  print the outages and wrong demotions of sick parts, or of those named so
and  --only KIND[,KIND]  inject only these kinds of faults: ${TIERED_FAULT_KINDS.join(', ')}
     --planted BUG       with --seed or --seeds: enable this bug
     --slice K/N         with --all-planted: take the Kth of N shares of the bugs
     --tiered            give the cluster a bucket, tier its topics, and restore it at the end
     --units             make some brokers the shards of units, and end whole units, also with --only
     --jobs              run declared queues with their senders, workers and schedules, and no other workload
     --lasting           keep the faults outside a healthy core, which must make progress beside them
     --mixed             let random features and operator actions meet on one topic, and count the pairs
     --absences          mixed seeds in which a broker and a copier stay away for longer than every retention
     --losses            mixed seeds that lose a controller's disk, a broker for good, or the quorum
     --queues            mixed seeds with declared queues: a deploy, restarts, and often a failover or a restore
     --keys              mixed seeds in which clients also race for keys, and leaders are deposed
     --histories DIR     write the calls of those clients to DIR/SEED.json, for Porcupine
     --with ITEM[,ITEM]  with --mixed: exactly these, actions in this order: ${MIX_ITEMS.join(', ')}
     --workers N         run N seeds at a time, instead of one per core`;

const SEEDS_MAX_PLANTED = 1_000;
const SEEDS_GRID = 2;
const MINUTES_DEFAULT = 1;
const SEEDS_NIGHTLY = 10_000;
const MINUTES_NIGHTLY = 600;
/** A nightly run sends this many generated requests for each of its seeds, which adds a fifth to its time. */
const REQUESTS_PER_NIGHTLY_SEED = 1_000;

/**
 * @param freshSeed first seed to use when the command asks for new seeds
 * @throws UsageError
 */
export function parseCommand(args: readonly string[], freshSeed: number): Command {
  const { values } = parse(args);
  const { seed, seeds, minutes, planted, table = false, ci = false, trace = false, nightly = false, only } = values;
  const range = seeds === undefined ? undefined : /^(\d+)\.\.(\d+)$/.exec(seeds);
  if (seeds !== undefined && range == null) throw new UsageError(`--seeds takes A..B, not ${seeds}`);
  const isTiered = values.tiered ?? false;
  const hasAbsences = values.absences ?? false;
  const hasLosses = values.losses ?? false;
  const hasQueues = values.queues ?? false;
  const hasKeys = values.keys ?? false;
  const isMixed = values.mixed ?? (hasAbsences || hasLosses || hasQueues || hasKeys);
  if (hasKeys && (hasAbsences || hasLosses || hasQueues || values.with !== undefined))
    throw new UsageError('--keys does not go with --absences, --losses, --queues or --with: name keys in --with');
  if (hasQueues && (hasAbsences || hasLosses || values.with !== undefined))
    throw new UsageError('--queues does not go with --absences, --losses or --with: name queues in --with');
  if (hasLosses && (hasAbsences || values.with !== undefined))
    throw new UsageError('--losses does not go with --absences or --with: name the actions in --with');
  if (hasAbsences && values.with !== undefined)
    throw new UsageError('--absences does not go with --with: name long-absence there');
  if (isMixed && isTiered) throw new UsageError('a seed is either --tiered or --mixed');
  if (values.with !== undefined && !isMixed) throw new UsageError('--with needs --mixed');
  const hasUnits = values.units ?? false;
  if (isMixed && hasUnits) throw new UsageError('--units does not go with --mixed');
  const hasJobs = values.jobs ?? false;
  if (hasJobs && (isTiered || isMixed || hasUnits))
    throw new UsageError('--jobs does not go with --tiered, --mixed or --units: --queues runs mixed seeds with jobs');
  const isLasting = values.lasting ?? false;
  if (isLasting && (isTiered || isMixed || hasUnits || hasJobs))
    throw new UsageError('--lasting does not go with --tiered, --mixed, --units or --jobs');
  const common = {
    isLasting,
    hasJobs,
    hasUnits,
    isTiered,
    isMixed,
    hasAbsences,
    hasLosses,
    hasQueues,
    hasKeys,
    histories: values.histories,
    mix: values.with === undefined ? undefined : mixItems(values.with),
    workers:
      values.workers === undefined ? undefined : positive('workers', String(wholeNumber('workers', values.workers))),
    only: only === undefined ? undefined : faultKinds(only, isTiered || isMixed),
    planted: bug(planted),
    trace,
  };
  const command = (
    kind: Command['kind'],
    seedStart: number,
    seedEnd: number,
    minutesMax = MINUTES_DEFAULT,
  ): Command => ({
    kind,
    seedStart,
    seedEnd,
    minutes: minutesMax,
    requests: kind === 'nightly' ? (seedEnd - seedStart) * REQUESTS_PER_NIGHTLY_SEED : 0,
    ...common,
  });
  if (values.slice !== undefined && !values['all-planted']) throw new UsageError('--slice needs --all-planted');
  if (values.cells !== undefined && !values.grid) throw new UsageError('--cells needs --grid');
  if (values.grid) {
    checkAlone(values, 'grid', ['cells', 'seeds']);
    const [start, end] = [Number(range?.[1] ?? 1), Number(range?.[2] ?? SEEDS_GRID) + 1];
    if (end <= start) throw new UsageError(`--seeds ${seeds} names no seed`);
    return { ...command('grid', start, end), cells: values.cells ?? '' };
  }
  if (values.further !== undefined) {
    checkAlone(values, 'further', ['workers']);
    return { ...command('further', 0, 0), choice: values.further };
  }
  if (values.requests !== undefined) {
    if (
      [
        seeds,
        minutes,
        planted,
        only,
        values['all-planted'],
        values.table,
        values.ci,
        values.nightly,
        values.mixed,
        values.absences,
        values.losses,
        values.queues,
        values.keys,
        values.units,
        values.jobs,
        values.lasting,
      ].some((each) => each !== undefined)
    )
      throw new UsageError('--requests goes only with --seed, --trace and --tiered');
    const start = seed === undefined ? freshSeed : wholeNumber('seed', seed);
    const requests = positive('requests', String(wholeNumber('requests', values.requests)));
    return { ...command('requests', start, Number.MAX_SAFE_INTEGER, Infinity), requests };
  }
  if (values['all-planted']) {
    checkAlone(values, 'all-planted', ['workers', 'slice']);
    const slice = parseSlice(values.slice ?? '1/1');
    if (slice === undefined) throw new UsageError(`--slice takes K/N with K from 1 to N, not ${values.slice}`);
    return { ...command('all-planted', 1, 1 + SEEDS_MAX_PLANTED), slice };
  }
  if (seed !== undefined) return command('seed', wholeNumber('seed', seed), wholeNumber('seed', seed) + 1);
  if (table) return command('table', Number(range?.[1] ?? 1), Number(range?.[2] ?? SEEDS_MAX_PLANTED) + 1);
  if (nightly) {
    const start = Number(range?.[1] ?? freshSeed);
    const end = range == null ? start + SEEDS_NIGHTLY : Number(range[2]) + 1;
    return command('nightly', start, end, minutes === undefined ? MINUTES_NIGHTLY : positive('minutes', minutes));
  }
  if (range != null) return command('seeds', Number(range[1]), Number(range[2]) + 1);
  if (minutes !== undefined)
    return command('minutes', freshSeed, Number.MAX_SAFE_INTEGER, positive('minutes', minutes));
  if (ci) return command('ci', 1, 1 + ORDINARY_SEEDS_CI);
  if (planted !== undefined) return command('planted', 1, 1 + SEEDS_MAX_PLANTED);
  throw new UsageError(USAGE);
}

type Values = Readonly<
  Partial<
    Record<
      | 'seed'
      | 'seeds'
      | 'minutes'
      | 'planted'
      | 'only'
      | 'requests'
      | 'with'
      | 'workers'
      | 'further'
      | 'slice'
      | 'cells'
      | 'histories',
      string
    > &
      Record<
        | 'all-planted'
        | 'table'
        | 'grid'
        | 'ci'
        | 'trace'
        | 'nightly'
        | 'tiered'
        | 'mixed'
        | 'absences'
        | 'losses'
        | 'queues'
        | 'keys'
        | 'units'
        | 'jobs'
        | 'lasting',
        boolean
      >
  >
>;

function parse(args: readonly string[]): { readonly values: Values } {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean' } as const;
  const options = {
    seed: text,
    seeds: text,
    minutes: text,
    planted: text,
    only: text,
    requests: text,
    'all-planted': flag,
    table: flag,
    ci: flag,
    trace: flag,
    nightly: flag,
    tiered: flag,
    mixed: flag,
    absences: flag,
    losses: flag,
    queues: flag,
    keys: flag,
    histories: text,
    units: flag,
    jobs: flag,
    lasting: flag,
    with: text,
    workers: text,
    further: text,
    slice: text,
    grid: flag,
    cells: text,
  };
  try {
    return parseArgs({ args: [...args], options });
  } catch (error) {
    throw new UsageError(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`);
  }
}

function checkAlone(values: Values, option: string, allowed: readonly string[]): void {
  if (Object.keys(values).some((name) => name !== option && !allowed.includes(name)))
    throw new UsageError(`--${option} goes only with --${allowed.join(' and --')}`);
}

function wholeNumber(name: string, value: string): number {
  if (!/^\d+$/.test(value)) throw new UsageError(`--${name} takes a whole number, not ${value}`);
  return Number(value);
}

function positive(name: string, value: string): number {
  if (!(Number(value) > 0)) throw new UsageError(`--${name} takes a number above 0, not ${value}`);
  return Number(value);
}

function bug(name: string | undefined): string | undefined {
  if (name === undefined) return undefined;
  const known = PLANTED_CASES.find((planted) => planted.bug === name);
  if (known !== undefined) return known.bug;
  throw new UsageError(`unknown bug ${name}; known bugs: ${PLANTED_CASES.map((planted) => planted.bug).join(', ')}`);
}

function mixItems(names: string): Mix {
  return [...new Set(names.split(','))].map((name) => {
    const known = MIX_ITEMS.find((item) => item === name);
    if (known === undefined)
      throw new UsageError(`unknown feature or action ${name}; known ones: ${MIX_ITEMS.join(', ')}`);
    return known;
  });
}

function faultKinds(names: string, isTiered: boolean): FaultKind[] {
  return names.split(',').map((name) => {
    const known = TIERED_FAULT_KINDS.find((kind) => kind === name);
    if (known === undefined)
      throw new UsageError(`unknown fault kind ${name}; known kinds: ${TIERED_FAULT_KINDS.join(', ')}`);
    if (!isTiered && !FAULT_KINDS.includes(known)) throw new UsageError(`the fault ${name} needs --tiered`);
    return known;
  });
}
