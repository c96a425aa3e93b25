/**
 * The entries of a run's history file: one JSON line each, in the order of events.
 *
 *   run      first line: the scenario, and the topic of each workload
 *   sent     a producer learned the outcome of a record
 *   leaders  the leaders of a workload's partitions, after each change
 *   steady   all workloads have begun to work, or are about to be ended; pauses count in between
 *   fault    a fault begins, is being repaired, or is over
 *   error    a client reported an error to its program
 *   stuck    the cluster did not recover in time
 *   found    a record of the log, read at the end or after half of its retention
 *   assigned, polled, committed
 *            a group member got a partition, a record, or the confirmation of a commit
 *   output   the same for what a workload makes of its records: the output of a pipeline, the copy of a mirror, a dead
 *            letter, or a record of a compacted topic before its compaction
 *   killed   a processor of a pipeline was killed
 *   attempt  a worker ran a job
 *   sample   what a process or a directory uses
 *   observed the result of a check that needs the cluster, such as a command
 *   visible  number of outputs that a reader got since the last entry
 *   sum      a reader of a bank added up all accounts
 *   transactions
 *            number of transactions of a workload, at the end
 *   topic    an administrator learned the outcome of a change; topic-found: a topic that exists at the end
 *   demotions
 *            the demotions of brokers during the run, at the end
 *   end      last line: without it the run was interrupted, and cannot be judged
 */

import type { Demotions } from '@moldau/harness';
import type { TopicChange } from '@moldau/history';
import { DevUsageError } from '@moldau/local-cluster';
import { list, readJsonShape, wholeNumber } from '@moldau/shapes';
import { z } from 'zod';
import { checkScenario, SCENARIO } from '../scenarios/read-scenario.ts';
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

interface SteadyEntry extends Happened {
  readonly kind: 'steady';
  readonly phase: 'begins' | 'ends';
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
  /** Absent in older histories. */
  readonly atMs?: number | undefined;
  readonly member: string;
}

interface CommittedEntry extends Omit<AssignedEntry, 'kind'> {
  readonly kind: 'committed';
  readonly offset: number;
}

/** A visible output. `key` and `sequence` are those of its input. */
interface OutputEntry extends Omit<FoundEntry, 'kind'> {
  readonly kind: 'output';
  /** The count of its key in the state of a stream application. */
  readonly count?: number | undefined;
}

interface AttemptEntry extends Happened, Pick<FoundEntry, 'load' | 'key' | 'sequence'> {
  readonly kind: 'attempt';
  /** Absent in older histories. */
  readonly partition?: number | undefined;
  /** By the monotonic clock of the machine. The entries of two workers may be out of order. */
  readonly startedMs: number;
  /** Time since the job was sent. */
  readonly waitedMs: number;
  readonly isDone: boolean;
}

export interface SampleEntry extends Happened {
  readonly kind: 'sample';
  readonly name: string;
  /** Absent while none runs. Its memory is the resident one, and its processor time counts from its start. */
  readonly process?: Readonly<Record<'pid' | 'memoryBytes' | 'descriptors' | 'processorSeconds', number>> | undefined;
  /** JavaScript's heap in use, and the buffers outside of it. Only of nodes and the runner. */
  readonly heapBytes?: number | undefined;
  readonly externalBytes?: number | undefined;
  /** Why a running node did not tell these two. */
  readonly metricsError?: string | undefined;
  readonly diskBytes?: number | undefined;
}

export interface ObservedEntry extends Happened {
  readonly kind: 'observed';
  /** Entries with the same name form one check. */
  readonly name: string;
  readonly result: 'kept' | 'violated' | 'told';
  readonly detail: string;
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

interface DemotionsEntry extends Demotions {
  readonly kind: 'demotions';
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
  | SteadyEntry
  | StuckEntry
  | FoundEntry
  | AssignedEntry
  | PolledEntry
  | CommittedEntry
  | OutputEntry
  | AttemptEntry
  | SampleEntry
  | ObservedEntry
  | VisibleEntry
  | KilledEntry
  | SumEntry
  | TransactionsEntry
  | TopicEntry
  | TopicFoundEntry
  | DemotionsEntry
  | EndEntry;

export const FORMAT = 1;

const LOAD_MAX = 99;
const PARTITIONS_MAX = 10_000;

const text = z.string();
const atMs = z.number();
const load = wholeNumber(0, LOAD_MAX);
const count = wholeNumber(0, Number.MAX_SAFE_INTEGER);
const countOrNone = wholeNumber(-1, Number.MAX_SAFE_INTEGER);
const byPartition = list(z.int('a whole number'), PARTITIONS_MAX).default([]);
const RECORD = { load, partition: count, offset: count, key: text, sequence: count };
const MEMBERSHIP = { load, member: text, partition: count };

const ENTRY: z.ZodType<Entry> = z.discriminatedUnion('kind', [
  ofKind('run', {
    format: z.literal(FORMAT, `${FORMAT}, the format that this version reads`),
    scenario: SCENARIO,
    startedAt: z.number(),
    topics: list(text, LOAD_MAX + 1).default([]),
  }),
  ofKind('sent', {
    atMs,
    load,
    key: text,
    sequence: count,
    outcome: z.enum(['acknowledged', 'kept', 'unknown', 'refused']),
    partition: countOrNone,
    offset: countOrNone,
    tookMs: z.number(),
    isTombstone: z.boolean().default(false),
  }),
  ofKind('leaders', { atMs, load, leaders: byPartition }),
  ofKind('fault', { atMs, phase: z.enum(['begins', 'repairs', 'over']), name: text, detail: text }),
  ofKind('error', { atMs, load, code: text, message: text }),
  ofKind('steady', { atMs, phase: z.enum(['begins', 'ends']) }),
  ofKind('stuck', { atMs, message: text }),
  ofKind('found', RECORD),
  ofKind('assigned', MEMBERSHIP),
  ofKind('polled', { ...RECORD, atMs: atMs.optional(), member: text }),
  ofKind('committed', { ...MEMBERSHIP, offset: count }),
  ofKind('output', { ...RECORD, count: count.optional() }),
  ofKind('attempt', {
    atMs,
    load,
    key: text,
    sequence: count,
    partition: count.optional(),
    startedMs: z.number(),
    waitedMs: z.number(),
    isDone: z.boolean(),
  }),
  ofKind('sample', {
    atMs,
    name: text,
    process: z.object({ pid: count, memoryBytes: count, descriptors: count, processorSeconds: z.number() }).optional(),
    heapBytes: count.optional(),
    externalBytes: count.optional(),
    metricsError: text.optional(),
    diskBytes: count.optional(),
  }),
  ofKind('observed', { atMs, name: text, result: z.enum(['kept', 'violated', 'told']), detail: text }),
  ofKind('visible', { atMs, load, counts: byPartition }),
  ofKind('killed', { atMs, load, processor: text }),
  ofKind('sum', { atMs, load, reader: text, sum: z.number(), transfers: count, half: count }),
  ofKind('transactions', { load, committed: count, aborted: count, gapMs: z.number() }),
  ofKind('topic', {
    atMs,
    load,
    topic: text,
    change: z.enum(['create', 'delete']),
    outcome: z.enum(['acknowledged', 'unknown', 'refused']),
  }),
  ofKind('topic-found', { load, topic: text }),
  ofKind('demotions', { count, examples: z.array(text), doubt: text }),
  ofKind('end', { atMs }),
]);

/** @throws DevUsageError that names `where` */
export function parseEntry(line: string, where: string): Entry {
  const entry = readJsonShape(ENTRY, line, { where, fail: (message) => new DevUsageError(message) });
  if (entry.kind === 'run') checkScenario(entry.scenario, `${where}: scenario`);
  return entry;
}

/** An entry may have further fields, which are ignored. */
function ofKind<Kind extends string, Shape extends z.ZodRawShape>(kind: Kind, shape: Shape) {
  return z.object({ kind: z.literal(kind), ...shape });
}
