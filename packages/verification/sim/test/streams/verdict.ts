/** Compares what an application has done with the batch model. */
import { batchResults, type Input, lastRows, type Output, partitionTimes, SKEW_MS } from './batch-model.ts';
import { type Case, hasLaggingTable, isMisplaced } from './cases.ts';
import { joinsComputedTable, planText, stepsOf } from './plan.ts';

/** What a user sees of a run. */
export interface Outcome {
  /** Committed, and for each key in order. */
  readonly outputs: readonly Output[];
  /** The values of the dead letters. */
  readonly letters: readonly string[];
  /** The errors with which instances have stopped. */
  readonly stops: readonly string[];
  /** The inputs that their topics no longer had when the application returned from its pause. */
  readonly forgotten: readonly Input[];
}

/** Returns the first thing that is wrong. */
export function faultOf(of: Case, { outputs, letters, stops, forgotten }: Outcome): string | undefined {
  if (stops.length > 0) {
    const causes = causesOf(of, forgotten);
    const stop = stops.find((text) => !causes.some((cause) => cause.test(text)));
    return stop && `it has stopped without a reason: ${stop}`;
  }
  const dead = new Set<Input>();
  const missed: Input[] = [];
  for (const letter of letters) {
    const updates = of.inputs.filter((it) => (it.value ?? '') === letter && overtakers(of, it).length > 0);
    missed.push(...updates);
    if (updates.length > 0) continue;
    const input = of.inputs.find(({ value }) => value === inputIn(letter));
    if (input === undefined) return `the dead letter ${JSON.stringify(letter)} is no input`;
    if (dead.has(input)) return `${input.value} is a dead letter twice`;
    if (!mayBeDead(of, input) && !mayLackRow(of, input, forgotten) && !mayBeForgotten(of, input))
      return `${input.value} is a dead letter, and not later than the grace`;
    dead.add(input);
  }
  const counted = of.inputs.filter((input) => !dead.has(input));
  // A result that has a wrong time among its causes has no right time.
  const at = (timeMs: number): string => (of.trouble === 'wrong clock' ? '' : ` at ${timeMs}`);
  const lines = (all: readonly Output[]): string[] =>
    'records' in of.plan
      ? all.map(({ key, value, timeMs }) => `${key} = ${value}${at(timeMs)}`)
      : [...lastRows(all)].map(([key, value]) => `${key} = ${value}`);
  const expected = batchResults(of.plan, counted, (record, row) => cameFirst(of, outputs, { record, row }));
  // The dead letter of an update stands for the records of its key that have missed it.
  const excused = (hasLaggingTable(of) ? missed : []).flatMap((update) => missersOf(of, update));
  const isRight = (text: string): boolean => !excused.some((value) => text.startsWith(`${value}+`));
  // A row after such a join is a set of its results.
  const spared = (all: readonly Output[]): Output[] =>
    all.flatMap((it) => {
      const value = it.value?.split(' ').filter(isRight).join(' ') ?? null;
      return value === '' && it.value !== '' ? [] : { ...it, value };
    });
  const judged = (all: readonly Output[]): string[] => certain(of, lines(spared(all)));
  return firstDifference(judged(expected), judged(outputs));
}

/** Returns the values with which the records that may have missed an update reach the join. */
function missersOf(of: Case, update: Input): (string | null)[] {
  const joined = stepsOf(of.plan).flatMap((it) =>
    it.step === 'joinTable' ? batchResults({ records: it.of }, overtakers(of, update)) : [],
  );
  return joined.filter(({ key }) => key === update.key).map(({ value }) => value);
}

/** Returns the records that were processed before an update of a joined table was sent, and that may belong to it. */
function overtakers({ inputs, unattended, isLive }: Case, update: Input): Input[] {
  if (!update.isJoined) return [];
  const sent = inputs.slice(0, inputs.indexOf(update));
  const before = isLive ? sent : unattended.length > 0 ? sent.filter((it) => !unattended.includes(it)) : [];
  // Only a time in the future is known to be wrong. One in the past looks like a table that lags.
  return before.filter((it) => !it.isJoined && (!it.isAhead || it.isPast) && update.timeMs <= it.timeMs + SKEW_MS);
}

/** Returns the value of the input that a value was made of. */
function inputIn(value: string): string | undefined {
  return /[a-z]\d+/.exec(value)?.[0];
}

/** No join waits for a row that is newer than its record and is sent after it. Only the results tell if it was there. */
function cameFirst(
  { script }: Case,
  outputs: readonly Output[],
  { record, row }: { record: string; row: string },
): boolean {
  const turnOf = (input: string | undefined): number =>
    script.findIndex((action) => action.act === 'send' && action.inputs.some(({ value }) => value === input));
  if (turnOf(row) <= turnOf(inputIn(record))) return false;
  const pair = new RegExp(`${record}\\+${row}\\b`);
  return !outputs.some(({ value }) => pair.test(value ?? ''));
}

/** Nobody knows yet which row a table will have at a time that is far ahead. */
function certain({ plan, inputs }: Case, lines: string[]): string[] {
  const ahead = inputs.find(({ isAhead }) => isAhead);
  if (ahead === undefined || stepsOf(plan).every(({ step }) => step !== 'joinTable')) return lines;
  return lines.filter((line) => !new RegExp(`= ${ahead.value}(?!\\d)`).test(line));
}

/** Describes a case for the report of its fault. */
export function caseText(of: Case): string {
  const { seed, kind, trouble, isLive, instanceCount, partitionCount, inputs, graceMs, plan } = of;
  const sizes = `${instanceCount} instances, ${partitionCount} partitions, ${inputs.length} records, grace ${graceMs} ms`;
  return `seed ${seed}: ${kind}; trouble: ${trouble}; ${isLive ? 'live' : 'backlog'}, ${sizes}\n${planText(plan)}`;
}

/** Returns what an error must say, for each reason to stop that the case has. */
function causesOf(of: Case, forgotten: readonly Input[]): RegExp[] {
  const roleOf = ({ topic }: Input) => of.sources.find((source) => source.topic === topic)?.role;
  return [
    ...of.inputs.flatMap((input) =>
      isMisplaced(of, input) ? new RegExp(`of ${input.topic}/${input.partition} .* partitioner: '`) : [],
    ),
    ...forgotten.flatMap((input) => {
      if (roleOf(input) === 'stream') return new RegExp(`lost \\d+ records? of .*${input.topic}.* by retention`);
      return input.value === null ? /has missed deletions/ : [];
    }),
  ];
}

/** A backlog is read in the order of the batch, so there only a record's own partition can make it late. */
function mayBeDead({ plan, inputs, graceMs, isLive }: Case, input: Input): boolean {
  if (input.isAhead) return true;
  const index = inputs.indexOf(input);
  const times = partitionTimes(inputs);
  const reachedMs = Math.max(...times.slice(isLive ? 0 : index, index + 1));
  const hasGrace = stepsOf(plan).some(({ step }) => ['windows', 'joinStream', 'joinTable'].includes(step));
  return hasGrace && reachedMs - input.timeMs > graceMs;
}

/** A computed table has its replaced rows only in memory, so a record that lags may be late after a restart. */
function mayBeForgotten({ plan, inputs, script, isLive }: Case, input: Input): boolean {
  const sent = inputs.slice(0, inputs.indexOf(input));
  const lags = isLive && sent.some(({ isJoined, timeMs }) => isJoined && timeMs > input.timeMs);
  return joinsComputedTable(plan) && lags && script.some(({ act }) => act === 'close' || act === 'kill');
}

/** Compaction does not tell whose rows it has removed, so any that it has passed may have had an older one. */
function mayLackRow({ unattended }: Case, input: Input, forgotten: readonly Input[]): boolean {
  const hasNewerRow = unattended.some(({ isJoined, timeMs }) => isJoined && timeMs > input.timeMs);
  return hasNewerRow && forgotten.some(({ isJoined }) => isJoined);
}

function firstDifference(expected: readonly string[], found: readonly string[]): string | undefined {
  const surplus = new Map<string, number>();
  for (const line of found) surplus.set(line, (surplus.get(line) ?? 0) + 1);
  for (const line of expected) surplus.set(line, (surplus.get(line) ?? 0) - 1);
  const linesWith = (sign: number): string[] =>
    [...surplus].flatMap(([line, count]) => (Math.sign(count) === sign ? line : [])).sort();
  const [missing, wrong] = [linesWith(-1), linesWith(1)];
  if (missing.length + wrong.length === 0) return undefined;
  return [
    `of ${expected.length} results, ${missing.length} are missing, and ${wrong.length} others are there`,
    ...missing.slice(0, 1).map((line) => `  missing: ${line}`),
    ...wrong.slice(0, 1).map((line) => `  surplus: ${line}`),
  ].join('\n');
}
