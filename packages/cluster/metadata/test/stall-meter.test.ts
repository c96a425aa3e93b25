import { expect, test } from 'vitest';
import { StallMeter } from '../src/index.ts';

/** Each character is a tick of 100 ms: `w` waits, `p` waits after progress, `b` has a break, and `.` is idle. */
function meterAfter(ticks: string): StallMeter {
  const meter = new StallMeter();
  for (const tick of ticks) {
    if (tick === 'p') meter.progressed();
    if (tick === 'b') meter.broke();
    meter.tick(tick !== '.' && tick !== 'b', { elapsedMs: 100, limitMs: 2000 });
  }
  return meter;
}

test.each([
  ['short waits do not count, however many', 'pwww'.repeat(20), 0],
  ['a long wait counts with its whole length', '..wwwww', 500],
  ['long waits add up', `${'w'.repeat(15)}p${'w'.repeat(5)}`, 2100],
  ['a wait is remembered after its end', `${'w'.repeat(10)}${'.'.repeat(40)}`, 1000],
  ['it fades as it leaves the window', `${'w'.repeat(10)}${'.'.repeat(45)}`, 500],
  ['it is forgotten', `${'w'.repeat(10)}${'.'.repeat(50)}`, 0],
  ['sparse waits reach the limit if they keep coming', `${'.'.repeat(24)}${'w'.repeat(8)}`.repeat(5), 2000],
  ['they do so with pauses nearly as long as the window', `${'.'.repeat(45)}${'w'.repeat(11)}`.repeat(3), 2000],
  ['so do short ones every 5 s', `${'.'.repeat(42)}${'w'.repeat(8)}`.repeat(4), 2000],
  ['they do not with longer pauses', `${'.'.repeat(51)}${'w'.repeat(14)}`.repeat(20), 1400],
  ['they do not if they fill only an eighth of the time', `${'.'.repeat(35)}${'w'.repeat(5)}`.repeat(20), 1000],
  ['one earlier hang does not make a wait chronic', `${'w'.repeat(100)}${'.'.repeat(40)}wwwww`, 1000],
  ['repeated waits are forgotten too', `${'w'.repeat(10)}.${'w'.repeat(10)}${'.'.repeat(50)}`, 0],
  ['a break is a wait', `b${'.'.repeat(9)}b`, 800],
  ['a burst of breaks counts for little more than its length', 'b..b..b', 1000],
  ['a break does not count a wait twice', 'wwwwwb', 600],
  ['a hang counts up to the window', 'w'.repeat(500), 5000],
])('stall meter: %s', (_, ticks, expectedMs) => {
  expect(meterAfter(ticks).stalledMs).toBe(expectedMs);
});

test.each([
  ['wwwww', false],
  ['b', false],
  [`wwwww${'.'.repeat(9)}`, false],
  [`wwwww${'.'.repeat(10)}`, true],
  [`wwwww${'pwww'.repeat(3)}`, true],
  [`wwwww${'.'.repeat(10)}wwwww`, false],
])('stall meter: after %s, the stall is over: %s', (ticks, isOver) => {
  expect(meterAfter(ticks).isOver).toBe(isOver);
});

test.each([
  ['a busy part that answers within each tick has none', 'p'.repeat(100), 0],
  ['a hang counts in full', 'w'.repeat(301), 30_000],
  ['once it has ended, it counts for a third of the limit', `${'w'.repeat(301)}.`, 700],
  ['short waits count too, by their squares', 'pwww'.repeat(4), 600],
  ['so do breaks', 'b...b...b...b', 800],
  ['repeated waits leave a trace beyond the window', `${'w'.repeat(10)}.${'w'.repeat(10)}${'.'.repeat(70)}`, 700],
  ['the trace fades', `${'w'.repeat(10)}.${'w'.repeat(10)}${'.'.repeat(700)}`, 0],
])('stall meter: burden: %s', (_, ticks, expectedMs) => {
  expect(Math.round(meterAfter(ticks).burdenMs / 100) * 100).toBe(expectedMs);
});
