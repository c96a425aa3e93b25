/** The times that schedules draw, each with its ticks written out. They use no parser of cron and no rules of time zones. */

export interface Times {
  readonly options: { readonly every: number } | { readonly cron: string; readonly timeZone: string };
  /** @param unixMs a whole second */
  readonly isTick: (unixMs: number) => boolean;
}

const SECOND_MS = 1_000;
/** On 29 March 2026 the clocks of Prague go from 02:00 to 03:00, and on 25 October from 03:00 to 02:00. */
const SPRING_MS = 1_774_746_000_000;
const AUTUMN_MS = 1_792_890_000_000;
export const CLOCK_CHANGES_MS: readonly number[] = [SPRING_MS, AUTUMN_MS];

export const STEADY_TIMES: readonly Times[] = [
  { options: { every: 1_000 }, isTick: () => true },
  { options: { every: 7_000 }, isTick: (ms) => ms % 7_000 === 0 },
  inPrague('*/2 * * * * *', (ms) => ms % 2_000 === 0),
];

/** Their ticks are right for the 20 minutes before and after each change. */
export const DAYLIGHT_TIMES: readonly Times[] = [
  // A fixed time in the skipped hour ticks at the change. In the repeated hour, it ticks only the first time.
  inPrague('59 59 2 * * *', (ms) => ms === SPRING_MS || ms === AUTUMN_MS - SECOND_MS),
  inPrague('1 0 2 * * *', (ms) => ms === SPRING_MS),
  inPrague('1 0 3 * * *', (ms) => ms === SPRING_MS + SECOND_MS),
  // A time with a step has no ticks in the skipped hour, and ticks in both repeated hours.
  inPrague('*/5 * 2 * * *', (ms) => ms > (SPRING_MS + AUTUMN_MS) / 2 && ms % 5_000 === 0),
];

/** Returns the ticks in `(afterMs, throughMs]`. */
export function ticksOf(
  { isTick }: Times,
  { afterMs, throughMs }: Readonly<Record<'afterMs' | 'throughMs', number>>,
): number[] {
  const ticksMs: number[] = [];
  for (let ms = afterMs - (afterMs % SECOND_MS) + SECOND_MS; ms <= throughMs; ms += SECOND_MS)
    if (isTick(ms)) ticksMs.push(ms);
  return ticksMs;
}

function inPrague(cron: string, isTick: Times['isTick']): Times {
  return { options: { cron, timeZone: 'Europe/Prague' }, isTick };
}
