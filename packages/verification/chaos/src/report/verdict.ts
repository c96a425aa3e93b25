import { unreachable } from '@moldau/base';
import { type Demotions, demotionsText } from '@moldau/harness';
import {
  type CompactionVerdict,
  checkCompaction,
  checkGroup,
  checkHistory,
  checkTopics,
  type Finding,
  Findings,
  type GroupEvent,
  type GroupVerdict,
  type HistoryVerdict,
  type ReadRecord,
  type SendOutcome,
  type SentValue,
} from '@moldau/history';
import { DevUsageError } from '@moldau/local-cluster';
import type {
  Entry,
  FoundEntry,
  ObservedEntry,
  PolledEntry,
  RunEntry,
  SampleEntry,
  SentEntry,
  SumEntry,
  TransactionsEntry,
} from '../history-file/entry.ts';
import { JOB_DELAY_MS } from '../scenarios/content.ts';
import { type Goals, pauseGoalMs, sumOfAccounts, type WorkloadSpec } from '../scenarios/scenario.ts';
import { checkCounts } from './check-counts.ts';
import { checkJobs } from './check-jobs.ts';
import { checkSums } from './check-sums.ts';
import { type Curve, coresUsed, curvesOf } from './curves.ts';
import { type FaultFigures, FigureCounter, type Figures, momentText } from './figures.ts';
import { longestPauses, type SidePauses } from './pauses.ts';

/** One check of a run. */
export interface Check {
  readonly name: string;
  /**
   * `missed`: a figure exceeds the scenario's goal. That violates no guarantee, because figures depend on the machine.
   */
  readonly result: 'kept' | 'violated' | 'missed' | 'told';
  readonly detail: string;
  readonly findings: readonly Finding<string>[];
}

export interface Verdict {
  readonly run: RunEntry;
  readonly figures: Figures;
  readonly curves: readonly Curve[];
  readonly checks: readonly Check[];
}

/**
 * Judges a run by its history, which is read several times. `ofLoad` may leave out the entries of other workloads.
 *
 * @throws DevUsageError if the history has no start or no end
 */
export function judge(history: Iterable<Entry>, ofLoad: (load: number) => Iterable<Entry> = () => history): Verdict {
  const counter = new FigureCounter();
  let run: RunEntry | undefined;
  const stuck: string[] = [];
  const samples: SampleEntry[] = [];
  const observed = new Observations();
  let demotions: Demotions = { count: 0, examples: [], doubt: 'the history does not count them' };
  let isComplete = false;
  for (const entry of history) {
    if (entry.kind === 'run') run = entry;
    if (entry.kind === 'stuck') stuck.push(entry.message);
    if (entry.kind === 'sample') samples.push(entry);
    if (entry.kind === 'observed') observed.add(entry);
    if (entry.kind === 'demotions') demotions = entry;
    isComplete = entry.kind === 'end';
    counter.add(entry);
  }
  if (!run) throw new DevUsageError('the history does not begin with a run entry');
  if (!isComplete)
    throw new DevUsageError('the history has no end: the run was interrupted, so missing records prove nothing');
  const figures = counter.figures();
  const { workloads, goals } = run.scenario;
  const curves = curvesOf(samples, figures, run.scenario);
  return {
    run,
    figures,
    curves,
    checks: [
      ...workloads.flatMap((workload, load) => checkWorkload(workload, load, ofLoad(load), figures)),
      ...observed.checks(),
      ...(stuck.length === 0
        ? []
        : [{ name: 'recovery', result: 'violated' as const, detail: stuck.join('; '), findings: [] }]),
      checkErrors(figures, goals),
      ...checkDemotions(demotions, goals),
      ...figures.pauses.map((side) => checkPauses(side, figures, pauseGoalMs(workloads[side.load]))),
      ...curves.map(checkCurve),
      ...(samples.length === 0
        ? []
        : [
            {
              name: 'processor',
              result: 'told' as const,
              detail: `${coresUsed(samples).toFixed(2)} cores`,
              findings: [],
            },
          ]),
      ...checkGaps(figures.faults, goals),
    ],
  };
}

/** Returns the checks that fail the run. */
export function failedChecks({ run, checks }: Verdict): Check[] {
  return checks.filter(({ result }) => result === 'violated' || (result === 'missed' && run.scenario.goals.required));
}

/** Joins the observations of each name into one check, which any violation fails. */
class Observations {
  readonly #byName = new Map<string, { last: ObservedEntry; count: number; findings: Findings<'failed'> }>();

  add(last: ObservedEntry): void {
    const { count = 0, findings = new Findings({ failed: 0 }) } = this.#byName.get(last.name) ?? {};
    if (last.result === 'violated') findings.add('failed', `at ${(last.atMs / 1000).toFixed(1)} s: ${last.detail}`);
    this.#byName.set(last.name, { last, count: count + 1, findings });
  }

  checks(): Check[] {
    return [...this.#byName].map(
      ([
        name,
        {
          last,
          count,
          findings: { counts, violations },
        },
      ]) =>
        counts.failed > 0
          ? { name, result: 'violated', detail: `${counts.failed} failed`, findings: violations }
          : {
              name,
              result: last.result,
              detail: count > 1 ? `${count} times, last: ${last.detail}` : last.detail,
              findings: [],
            },
    );
  }
}

function checkPauses({ name, byFault }: SidePauses, { faults }: Figures, goalMs: number | undefined): Check {
  const longest = longestPauses(byFault.values());
  const texts = longest.map(
    ({ forMs, fromMs, fault, isOpen }) =>
      `${wholeMs(forMs)} ms${isOpen ? ' and not over' : ''} ${momentText({ atMs: fromMs, fault }, faults)}`,
  );
  return { name: `pause, ${name}`, ...against(texts.join('; '), longest[0]?.forMs ?? 0, goalMs, ' ms'), findings: [] };
}

function checkCurve({ quantity, name, trend, detail, peak }: Curve): Check {
  const result = trend === 'levels off' ? 'kept' : trend === 'grows' ? 'missed' : 'told';
  return { name: `${quantity}, ${name}`, result, detail: `${trend}: ${detail}; ${peak}`, findings: [] };
}

function checkWorkload(
  spec: WorkloadSpec,
  load: number,
  history: Iterable<Entry>,
  { faults }: Figures,
): readonly Check[] {
  const { kind } = spec;
  const name = `${kind} ${load + 1}`;
  const own = map(history, (entry) => ('load' in entry && entry.load === load ? entry : undefined));
  const sent = map(own, (entry) => (entry.kind === 'sent' ? sentValue(entry) : undefined));
  const found = map(own, (entry) => (entry.kind === 'found' ? recordOf(entry) : undefined));
  const outputs = map(own, (entry) => (entry.kind === 'output' ? recordOf(entry) : undefined));
  switch (kind) {
    case 'produce':
      return [checkRecords(name, checkHistory(sent, found))];
    case 'compaction':
      return [
        checkValues(name, checkCompaction(sent, found)),
        ...(spec.retentionMs > 0 ? [checkRecords(`${name}, records`, checkHistory(sent, outputs))] : []),
      ];
    case 'mirror':
      return [
        checkRecords(`${name}, records`, checkHistory(sent, found)),
        checkRecords(`${name}, copies`, checkHistory(sent, outputs)),
      ];
    case 'queue':
      return [checkRecords(`${name}, records`, checkHistory(sent, found)), checkQueue(`${name}, jobs`, own, faults)];
    case 'stream':
      return [
        checkRecords(`${name}, inputs`, checkHistory(sent, found)),
        checkOutputs(`${name}, outputs`, own),
        checkState(`${name}, state`, own),
      ];
    case 'group':
      return [
        checkRecords(`${name}, records`, checkHistory(sent, found)),
        checkMembers(`${name}, members`, checkGroup(map(own, groupEvent), found)),
      ];
    case 'pipeline':
      return [checkRecords(`${name}, inputs`, checkHistory(sent, found)), checkOutputs(`${name}, outputs`, own)];
    case 'bank':
      return [
        checkRecords(`${name}, transfers`, checkHistory(sent, found)),
        checkBalance(`${name}, sum`, sumOfAccounts(spec), own),
      ];
    case 'admin':
      return [checkAdmin(name, own)];
    default:
      return unreachable(kind);
  }
}

function checkQueue(name: string, own: Iterable<Entry>, faults: readonly FaultFigures[]): Check {
  const jumps = faults.filter((fault) => fault.name.startsWith('clock-jump'));
  const { findings, totals } = checkJobs(own, (atMs) =>
    jumps.some(({ beginsMs, overMs = atMs }) => atMs >= beginsMs && atMs <= overMs + JOB_DELAY_MS),
  );
  const { done, again, delayed, retried, letters, lettersAgain } = totals;
  const detail = `${countsText(findings.counts)}; ${done} done (${delayed} delayed, ${retried} retried), ${again} of them again; ${letters} dead letters, ${lettersAgain} of them again`;
  return promise(name, { detail, count: done, violations: findings.violations });
}

function checkState(name: string, own: Iterable<Entry>): Check {
  const { keys, findings } = checkCounts(own);
  return promise(name, {
    detail: `${countsText(findings.counts)}; ${keys} keys`,
    count: keys,
    violations: findings.violations,
  });
}

function checkValues(name: string, { keys, acknowledged, read, counts, violations }: CompactionVerdict): Check {
  const detail = `${countsText(counts)}; ${acknowledged} values of ${keys} keys acknowledged, ${read} read back`;
  return promise(name, { detail, count: acknowledged, violations });
}

function checkMembers(name: string, { delivered, repeated, commits, counts, violations }: GroupVerdict): Check {
  const detail = `${countsText(counts)}; ${delivered} delivered, ${repeated} of them again, ${commits} commits`;
  return promise(name, { detail, count: delivered, violations });
}

/** Each input must have one output, and the outputs of a key must be in the order of its inputs. */
function checkOutputs(name: string, own: Iterable<Entry>): Check {
  const inputs = map(own, (entry) =>
    entry.kind === 'found'
      ? { key: entry.key, sequence: entry.sequence, outcome: { kind: 'kept' as const } }
      : undefined,
  );
  const outputs = map(own, (entry) => (entry.kind === 'output' ? recordOf(entry) : undefined));
  const { acknowledged, read, counts, violations } = checkHistory(inputs, outputs);
  const kills = count(own, 'killed');
  return promise(name, {
    detail: `${countsText(counts)}; ${read} outputs for ${acknowledged} inputs; ${transactionsText(own)}${kills > 0 ? `; ${kills} processors killed` : ''}`,
    count: read,
    violations,
  });
}

function checkBalance(name: string, wanted: number, own: Iterable<Entry>): Check {
  const sums = map(own, (entry): SumEntry | undefined => (entry.kind === 'sum' ? entry : undefined));
  const { counts, violations, count, transfers } = checkSums(sums, wanted);
  return promise(name, {
    detail: `${countsText(counts)}; ${count} sums of ${wanted}; ${transactionsText(own)}`,
    count: transfers,
    violations,
  });
}

function transactionsText(own: Iterable<Entry>): string {
  const [found] = map(own, (entry): TransactionsEntry | undefined =>
    entry.kind === 'transactions' ? entry : undefined,
  );
  if (found === undefined) return 'transactions not counted';
  const { committed, aborted, gapMs } = found;
  return `${committed} transactions committed, ${aborted} aborted, longest gap ${gapMs} ms`;
}

function count(entries: Iterable<Entry>, kind: Entry['kind']): number {
  let found = 0;
  for (const entry of entries) if (entry.kind === kind) found++;
  return found;
}

function checkAdmin(name: string, own: Iterable<Entry>): Check {
  const found = new Set(map(own, (entry) => (entry.kind === 'topic-found' ? entry.topic : undefined)));
  const changes = map(own, (entry) => (entry.kind === 'topic' ? entry : undefined));
  const { acknowledged, counts, violations } = checkTopics(changes, found);
  return promise(name, {
    detail: `${countsText(counts)}; ${acknowledged} changes acknowledged`,
    count: acknowledged,
    violations,
  });
}

function checkRecords(name: string, verdict: HistoryVerdict): Check {
  const { acknowledged, unknown, unknownFound, read, counts, violations } = verdict;
  const outcome = `${acknowledged} acknowledged, ${unknown} of unknown outcome (${unknownFound} of them there)`;
  return promise(name, {
    detail: `${countsText(counts)}; ${outcome}, ${read} read back`,
    count: acknowledged,
    violations,
  });
}

/** A check fails if nothing was done (`count` is 0), since it would prove nothing. */
function promise(
  name: string,
  { detail, count, violations }: { detail: string; count: number; violations: readonly Finding<string>[] },
): Check {
  const isKept = violations.length === 0 && count > 0;
  return { name, result: isKept ? 'kept' : 'violated', detail, findings: violations };
}

function checkErrors({ errors, errorCodes }: Figures, goals: Goals): Check {
  const codes = [...errorCodes].map(([code, count]) => `${count} ${code}`).join(', ');
  const detail = errors === 0 ? 'none' : `${errors}: ${codes}`;
  return { name: 'client errors', ...against(detail, errors, goals.errors, ''), findings: [] };
}

/** Returns a check if there are demotions, or a goal for them. An uncertain count meets no goal. */
function checkDemotions(demotions: Demotions, goals: Goals): Check[] {
  if (demotions.count === 0 && goals.demotions === undefined) return [];
  const countMax = demotions.doubt === '' ? demotions.count : Number.POSITIVE_INFINITY;
  return [{ name: 'demotions', ...against(demotionsText(demotions), countMax, goals.demotions, ''), findings: [] }];
}

/** Returns two checks for each kind of fault, over all its occurrences. */
function checkGaps(faults: readonly FaultFigures[], goals: Goals): Check[] {
  const names = [...new Set(faults.map(({ name }) => name))];
  return names.flatMap((name) => {
    const same = faults.filter((fault) => fault.name === name);
    const gaps = same.map(({ gapMs }) => gapMs).sort((left, right) => left - right);
    const repairs = same.filter(({ repairsMs }) => repairsMs !== undefined).map(({ repairGapMs }) => repairGapMs);
    const over = `over ${gaps.length}`;
    const afterwards = repairs.length === 0 ? '' : `; at most ${wholeMs(Math.max(...repairs))} ms during the repair`;
    const [p50, p99] = [percentile(gaps, 0.5), percentile(gaps, 0.99)];
    return [
      { name: `gap p50, ${name}`, ...against(`${wholeMs(p50)} ms ${over}`, p50, goals.gapMsP50, ' ms'), findings: [] },
      {
        name: `gap p99, ${name}`,
        ...against(`${wholeMs(p99)} ms ${over}${afterwards}`, p99, goals.gapMsP99, ' ms'),
        findings: [],
      },
    ];
  });
}

function against(
  detail: string,
  value: number,
  goal: number | undefined,
  unit: string,
): Pick<Check, 'result' | 'detail'> {
  if (goal === undefined) return { result: 'told', detail };
  return { result: value <= goal ? 'kept' : 'missed', detail: `${detail} (goal: at most ${goal}${unit})` };
}

/** Uses the nearest-rank method. */
function percentile(sorted: readonly number[], share: number): number {
  return sorted[Math.ceil(sorted.length * share) - 1] ?? 0;
}

function wholeMs(ms: number): string {
  return ms.toFixed(0);
}

function countsText(counts: Readonly<Record<string, number>>): string {
  return Object.entries(counts)
    .map(([kind, count]) => `${count} ${kind}`)
    .join(', ');
}

function sentValue({ key, sequence, outcome, partition, offset, isTombstone = false }: SentEntry): SentValue {
  const learned: SendOutcome =
    outcome === 'acknowledged' ? { kind: outcome, partition, offset: BigInt(offset) } : { kind: outcome };
  return { key, sequence, outcome: learned, isTombstone };
}

function recordOf({ partition, offset, key, sequence }: Omit<FoundEntry | PolledEntry, 'kind'>): ReadRecord {
  return { partition, offset: BigInt(offset), key, sequence };
}

function groupEvent(entry: Entry): GroupEvent | undefined {
  if (entry.kind === 'assigned') return entry;
  if (entry.kind === 'polled') return { kind: entry.kind, member: entry.member, ...recordOf(entry) };
  if (entry.kind === 'committed') return { ...entry, offset: BigInt(entry.offset) };
  return undefined;
}

/** Maps the entries lazily. Each iteration starts again, as with an array. */
function map<E, T>(entries: Iterable<E>, pick: (entry: E) => T | undefined): Iterable<T> {
  return {
    *[Symbol.iterator]() {
      for (const entry of entries) {
        const picked = pick(entry);
        if (picked !== undefined) yield picked;
      }
    },
  };
}
