import { RoundPlanner } from '../src/round-planner.ts';
import { progressRecord } from '../src/schedule-records.ts';
import type { ScheduleTable } from '../src/schedule-table.ts';

/** Commits the rounds that are due at the table's clock, as a new scheduler would. Returns the ticks that have made jobs. */
export function runRounds(table: ScheduleTable): number[] {
  const [planner, ticksMs] = [new RoundPlanner(table), [] as number[]];
  for (let round = 0; planner.nextRoundMs() <= table.clockMs; round++) {
    if (round === 100) throw new Error('the rounds do not end');
    for (const part of planner.plan()) {
      ticksMs.push(...part.ticksMs);
      table.apply({ ...progressRecord(part.name, part.progress), timestamp: table.clockMs });
    }
  }
  return ticksMs;
}
