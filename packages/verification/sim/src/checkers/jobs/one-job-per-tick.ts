import { type GhostSchedule, type JobHistory, nameOf } from '../../ghost/job-history.ts';
import { ticksOf } from '../../schedule-times.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

/** A tick that is later than this is missed. */
const LATE_MS = 60_000;

/** A tick, and the time at which its job was made. */
interface Made {
  readonly tickMs: number;
  readonly timeMs: number;
}

export const oneJobPerTick: Invariant = {
  name: 'jobs/one-job-per-tick',
  // Limits of the check: missing ticks are found on the healed cluster; not those after the last job of a removed
  // schedule, nor the limit of 1,000 for `all`.
  sentence:
    'Each tick of a schedule makes exactly one job, not before its time, and not after the schedule was removed. If a tick is over a minute late, `once` makes a job only for the latest tick, `skip` only for those of the last minute, and `all` for all.',
  create() {
    const check = violationReporter(oneJobPerTick.name);
    return eachJobEvent((event, jobs) => {
      for (const schedule of jobs.schedules) {
        const { name, times, askedMs, removedMs = Infinity, missed } = schedule;
        if (event.kind === 'end') {
          const lost = lostTick(schedule, madeBy(name, jobs), event);
          check(lost === undefined, () => `the tick ${lost} of ${name} has no job, with the rule ${missed}`);
        }
        if (event.kind !== 'stored' || event.job.tick?.schedule !== name) continue;
        const [tickMs, timeMs] = [event.job.tick.ms, event.job.timeMs];
        const what = `${nameOf(event.job)} is made at ${timeMs} for ${tickMs} of ${name}`;
        const due = ticksOf(times, { afterMs: askedMs, throughMs: timeMs });
        check(
          due.includes(tickMs) && timeMs <= Math.min(event.wallMs, removedMs),
          () => `${what}, which is no tick that is due`,
        );
        check(madeBy(name, jobs).filter((each) => each.tickMs === tickMs).length === 1, () => `${what}, a second time`);
        check(
          timeMs - tickMs <= LATE_MS || missed === 'all' || (missed === 'once' && tickMs === due.at(-1)),
          () => `${what}, which the rule ${missed} leaves out`,
        );
      }
    });
  },
};

function madeBy(name: string, { all }: JobHistory): Made[] {
  const made = all.flatMap(({ tick, timeMs }) => (tick?.schedule === name ? { tickMs: tick.ms, timeMs } : []));
  return made.sort((left, right) => left.tickMs - right.tickMs);
}

/** Returns the first tick that has no job, although its rule asks for one. */
function lostTick(
  { times, missed, askedMs, setMs, isRemoved }: GhostSchedule,
  made: readonly Made[],
  end: Readonly<Record<'throughMs' | 'wallMs', number>>,
): number | undefined {
  // A removal takes the ticks that are still due along.
  const throughMs = isRemoved ? (made.at(-1)?.tickMs ?? 0) : end.throughMs;
  return ticksOf(times, { afterMs: setMs, throughMs }).find((tickMs) => {
    const next = made.find((each) => each.tickMs >= tickMs);
    if (next?.tickMs === tickMs) return false;
    if (missed === 'skip') return (next?.timeMs ?? end.wallMs) - tickMs <= LATE_MS;
    if (missed === 'all' || next === undefined) return true;
    const afterMs = made.findLast((each) => each.tickMs < tickMs)?.tickMs ?? askedMs;
    const due = ticksOf(times, { afterMs, throughMs: next.timeMs });
    return next.timeMs - Math.min(...due) <= LATE_MS || next.tickMs !== due.at(-1);
  });
}
