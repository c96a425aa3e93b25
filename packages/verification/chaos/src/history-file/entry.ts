/**
 * The entries of a run's history file: one JSON line each, in the order of events.
 *
 *   run      first line: the scenario, and the topic of each workload
 *   sent     a producer learned the outcome of a record
 *   leaders  the leaders of a workload's partitions, after each change
 *   fault    a fault begins, is being repaired, or is over
 *   error    a client reported an error to its program
 *   stuck    the cluster did not recover in time, and the run ended early
 *   found    a record of the final read
 *   assigned, polled, committed
 *            a group member got a partition, a record, or the confirmation of a commit
 *   output   an output of a pipeline, from the final read; killed: one of its processors was killed
 *   visible  number of outputs that a reader got since the last entry
 *   sum      a reader of a bank added up all accounts
 *   transactions
 *            number of transactions of a workload, at the end
 *   topic    an administrator learned the outcome of a change; topic-found: a topic that exists at the end
 *   end      last line: without it the run was interrupted, and cannot be judged
 */
import { unreachable } from '@moldau/base';
import type { TopicChange } from '@moldau/history';
import { DevUsageError } from '@moldau/local-cluster';
import { Fields, parseJson } from '../fields.ts';
import { scenarioOf } from '../scenarios/read-scenario.ts';
import type { Scenario } from '../scenarios/scenario.ts';

/** `atMs`: monotonic time since the start of the run. In all entries, `load` is the index of the workload, from 0. */
interface Happened {
  readonly atMs: number;
}

export interface RunEntry {
  readonly kind: 'run';
  readonly format: typeof FORMAT;
  readonly scenario: Scenario;
  /** Unix time in ms. */
  readonly startedAt: number;
  /** Topic of each workload. */
  readonly topics: readonly string[];
}

export interface SentEntry extends Happened {
  readonly kind: 'sent';
  readonly load: number;
  readonly key: string;
  readonly sequence: number;
  readonly outcome: 'acknowledged' | 'kept' | 'unknown' | 'refused';
  /** Partition of an acknowledged record; otherwise -1. */
  readonly partition: number;
  /** Offset of an acknowledged record; otherwise -1. */
  readonly offset: number;
  /** Time from `send` to the outcome. */
  readonly tookMs: number;
  /** Whether the record deletes its key. Default false. */
  readonly isTombstone?: boolean;
}

export interface LeadersEntry extends Happened {
  readonly kind: 'leaders';
  readonly load: number;
  /** Leader by partition; -1 if there is none. */
  readonly leaders: readonly number[];
}

type FaultPhase = 'begins' | 'repairs' | 'over';

export interface FaultEntry extends Happened {
  readonly kind: 'fault';
  readonly phase: FaultPhase;
  /** For example `kill leader`. */
  readonly name: string;
  /** The action and its nodes. */
  readonly detail: string;
}

export interface ErrorEntry extends Happened {
  readonly kind: 'error';
  readonly load: number;
  readonly code: string;
  readonly message: string;
}

interface StuckEntry extends Happened {
  readonly kind: 'stuck';
  readonly message: string;
}

export interface FoundEntry {
  readonly kind: 'found';
  readonly load: number;
  readonly partition: number;
  readonly offset: number;
  readonly key: string;
  readonly sequence: number;
}

interface AssignedEntry {
  readonly kind: 'assigned';
  readonly load: number;
  readonly member: string;
  readonly partition: number;
}

export interface PolledEntry extends Omit<FoundEntry, 'kind'> {
  readonly kind: 'polled';
  readonly member: string;
}

interface CommittedEntry extends Omit<AssignedEntry, 'kind'> {
  readonly kind: 'committed';
  readonly offset: number;
}

/** A visible output. `key` and `sequence` are those of its input. */
interface OutputEntry extends Omit<FoundEntry, 'kind'> {
  readonly kind: 'output';
}

export interface VisibleEntry extends Happened {
  readonly kind: 'visible';
  readonly load: number;
  /** Number by partition. */
  readonly counts: readonly number[];
}

interface KilledEntry extends Happened {
  readonly kind: 'killed';
  readonly load: number;
  readonly processor: string;
}

export interface SumEntry extends Happened {
  readonly kind: 'sum';
  readonly load: number;
  readonly reader: string;
  /** Sum of all accounts after the transfers of which both records were read. */
  readonly sum: number;
  /** Number of these transfers. */
  readonly transfers: number;
  /** Number of transfers of which only one record was read so far. */
  readonly half: number;
}

export interface TransactionsEntry {
  readonly kind: 'transactions';
  readonly load: number;
  readonly committed: number;
  readonly aborted: number;
  /** Longest time without a committed record on any partition. */
  readonly gapMs: number;
}

interface TopicEntry extends Happened, TopicChange {
  readonly kind: 'topic';
  readonly load: number;
}

interface TopicFoundEntry {
  readonly kind: 'topic-found';
  readonly load: number;
  readonly topic: string;
}

interface EndEntry extends Happened {
  readonly kind: 'end';
}

export type Entry =
  | RunEntry
  | SentEntry
  | LeadersEntry
  | FaultEntry
  | ErrorEntry
  | StuckEntry
  | FoundEntry
  | AssignedEntry
  | PolledEntry
  | CommittedEntry
  | OutputEntry
  | VisibleEntry
  | KilledEntry
  | SumEntry
  | TransactionsEntry
  | TopicEntry
  | TopicFoundEntry
  | EndEntry;

export const FORMAT = 1;

const KINDS = [
  'run',
  'sent',
  'leaders',
  'fault',
  'error',
  'stuck',
  'found',
  'assigned',
  'polled',
  'committed',
  'output',
  'visible',
  'killed',
  'sum',
  'transactions',
  'topic',
  'topic-found',
  'end',
] as const satisfies readonly Entry['kind'][];
const OUTCOMES = ['acknowledged', 'kept', 'unknown', 'refused'] as const;
const PHASES = ['begins', 'repairs', 'over'] as const;
const COUNT = { min: 0, max: Number.MAX_SAFE_INTEGER } as const;
const COUNT_OR_NONE = { min: -1, max: Number.MAX_SAFE_INTEGER } as const;
const LOADS = { min: 0, max: 99 } as const;
const PARTITIONS_MAX = 10_000;

/** @throws DevUsageError that names `where` */
export function parseEntry(line: string, where: string): Entry {
  const fields = new Fields(parseJson(line, where), where);
  const kind = fields.choice('kind', KINDS);
  switch (kind) {
    case 'run':
      return {
        kind,
        format: readFormat(fields, where),
        scenario: scenarioOf(fields.object('scenario'), `${where}: scenario`),
        startedAt: fields.number('startedAt'),
        topics: fields.texts('topics', LOADS.max + 1),
      };
    case 'sent':
      return {
        kind,
        atMs: fields.number('atMs'),
        load: fields.integer('load', LOADS),
        key: fields.text('key'),
        sequence: fields.integer('sequence', COUNT),
        outcome: fields.choice('outcome', OUTCOMES),
        partition: fields.integer('partition', COUNT_OR_NONE),
        offset: fields.integer('offset', COUNT_OR_NONE),
        tookMs: fields.number('tookMs'),
        isTombstone: fields.flag('isTombstone'),
      };
    case 'leaders':
      return {
        kind,
        atMs: fields.number('atMs'),
        load: fields.integer('load', LOADS),
        leaders: fields.integers('leaders', PARTITIONS_MAX),
      };
    case 'fault':
      return {
        kind,
        atMs: fields.number('atMs'),
        phase: fields.choice('phase', PHASES),
        name: fields.text('name'),
        detail: fields.text('detail'),
      };
    case 'error':
      return {
        kind,
        atMs: fields.number('atMs'),
        load: fields.integer('load', LOADS),
        code: fields.text('code'),
        message: fields.text('message'),
      };
    case 'stuck':
      return { kind, atMs: fields.number('atMs'), message: fields.text('message') };
    case 'found':
    case 'output':
      return { kind, ...readRecord(fields) };
    case 'polled':
      return { kind, ...readRecord(fields), member: fields.text('member') };
    case 'assigned':
      return { kind, ...readMembership(fields) };
    case 'committed':
      return { kind, ...readMembership(fields), offset: fields.integer('offset', COUNT) };
    case 'visible':
      return {
        kind,
        atMs: fields.number('atMs'),
        load: fields.integer('load', LOADS),
        counts: fields.integers('counts', PARTITIONS_MAX),
      };
    case 'killed':
      return {
        kind,
        atMs: fields.number('atMs'),
        load: fields.integer('load', LOADS),
        processor: fields.text('processor'),
      };
    case 'sum':
      return {
        kind,
        atMs: fields.number('atMs'),
        load: fields.integer('load', LOADS),
        reader: fields.text('reader'),
        sum: fields.number('sum'),
        transfers: fields.integer('transfers', COUNT),
        half: fields.integer('half', COUNT),
      };
    case 'transactions':
      return {
        kind,
        load: fields.integer('load', LOADS),
        committed: fields.integer('committed', COUNT),
        aborted: fields.integer('aborted', COUNT),
        gapMs: fields.number('gapMs'),
      };
    case 'topic':
      return {
        kind,
        atMs: fields.number('atMs'),
        load: fields.integer('load', LOADS),
        topic: fields.text('topic'),
        change: fields.choice('change', ['create', 'delete']),
        outcome: fields.choice('outcome', ['acknowledged', 'unknown', 'refused']),
      };
    case 'topic-found':
      return { kind, load: fields.integer('load', LOADS), topic: fields.text('topic') };
    case 'end':
      return { kind, atMs: fields.number('atMs') };
    default:
      return unreachable(kind);
  }
}

function readRecord(fields: Fields): Omit<FoundEntry, 'kind'> {
  return {
    load: fields.integer('load', LOADS),
    partition: fields.integer('partition', COUNT),
    offset: fields.integer('offset', COUNT),
    key: fields.text('key'),
    sequence: fields.integer('sequence', COUNT),
  };
}

function readMembership(fields: Fields): Omit<AssignedEntry, 'kind'> {
  return {
    load: fields.integer('load', LOADS),
    member: fields.text('member'),
    partition: fields.integer('partition', COUNT),
  };
}

function readFormat(fields: Fields, where: string): typeof FORMAT {
  const format = fields.number('format');
  if (format === FORMAT) return format;
  throw new DevUsageError(`${where} has format ${format}, but this version reads format ${FORMAT}`);
}
