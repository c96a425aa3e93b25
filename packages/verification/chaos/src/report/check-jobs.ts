import { Findings } from '@moldau/history';
import type { Entry } from '../history-file/entry.ts';
import { JOB_DELAY_MS, jobKindOf } from '../scenarios/content.ts';

/**
 * - `lost`: a job of the log was never done; or it always fails, and lacks an attempt or a dead letter
 * - `disorder`: a job began before the one before it in its key had ended
 * - `early`: a delayed job began before its time
 * - `given-up`: a job that can succeed has a dead letter
 * - `phantom`: a job that is not in the log has an attempt or a dead letter
 */
type JobViolationKind = 'lost' | 'disorder' | 'early' | 'given-up' | 'phantom';

export interface JobVerdict {
  readonly findings: Findings<JobViolationKind>;
  /** After a fault, a job may be done or given up again. That is no violation. */
  readonly totals: Readonly<Record<'done' | 'again' | 'delayed' | 'retried' | 'letters' | 'lettersAgain', number>>;
}

interface JobTrace {
  firstMs: number;
  /** Start of the first attempt that succeeded. */
  doneMs: number;
  hasLetter: boolean;
}

const NEVER = Number.POSITIVE_INFINITY;
const NO_TRACE: Readonly<JobTrace> = { firstMs: NEVER, doneMs: NEVER, hasLetter: false };

/** Compares attempts and dead letters with the log of a queue. Delays are not checked while a node's clock is wrong. */
export function checkJobs(entries: Iterable<Entry>, isClockWrong: (atMs: number) => boolean): JobVerdict {
  const findings = new Findings<JobViolationKind>({ lost: 0, disorder: 0, early: 0, 'given-up': 0, phantom: 0 });
  const totals = { done: 0, again: 0, delayed: 0, retried: 0, letters: 0, lettersAgain: 0 };
  const traces = new Map<string, JobTrace>();
  for (const entry of entries) {
    if (entry.kind !== 'attempt' && entry.kind !== 'output') continue;
    const name = `${entry.key}#${entry.sequence}`;
    const trace = traces.get(name) ?? { ...NO_TRACE };
    traces.set(name, trace);
    if (entry.kind === 'output') {
      totals[trace.hasLetter ? 'lettersAgain' : 'letters']++;
      trace.hasLetter = true;
      continue;
    }
    if (jobKindOf(entry) === 'delayed' && entry.waitedMs < JOB_DELAY_MS && !isClockWrong(entry.atMs))
      findings.add('early', `${name} began after ${entry.waitedMs} ms instead of ${JOB_DELAY_MS}`);
    trace.firstMs = Math.min(trace.firstMs, entry.startedMs);
    if (!entry.isDone) continue;
    totals[trace.doneMs === NEVER ? 'done' : 'again']++;
    trace.doneMs = Math.min(trace.doneMs, entry.startedMs);
  }
  const endsMs = new Map<string, number>();
  for (const entry of entries) {
    if (entry.kind !== 'found') continue;
    const name = `${entry.key}#${entry.sequence}`;
    const { firstMs, doneMs, hasLetter } = traces.get(name) ?? NO_TRACE;
    traces.delete(name);
    const kind = jobKindOf(entry);
    if (kind === 'delayed') totals.delayed++;
    if (kind === 'flaky') totals.retried++;
    // The last attempt of a failing job may be a late one of a worker that had lost it, so its first one counts.
    const endMs = kind === 'doomed' && hasLetter ? firstMs : doneMs;
    if (firstMs < (endsMs.get(entry.key) ?? 0))
      findings.add('disorder', `${name} began before the job before it had ended`);
    if (hasLetter && kind !== 'doomed') findings.add('given-up', `${name} has a dead letter`);
    else if (endMs === NEVER) findings.add('lost', `${name}, a ${kind} job, has not ended`);
    else endsMs.set(entry.key, endMs);
  }
  for (const name of traces.keys()) findings.add('phantom', `${name} is not in the log of the queue`);
  return { findings, totals };
}
