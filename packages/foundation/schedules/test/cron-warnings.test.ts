import { expect, test } from 'vitest';
import { cronWarnings, timingProblem } from '../src/index.ts';

test.each([
  ['0 12 * * ? *', 'second 0, minute 12, hour *'],
  ['0 12 ? * 2 *', 'ends with the year'],
  ['0 0 12 ? * 2', 'Sunday in Quartz'],
  ['0 12 ? * MON,3', 'Sunday in Quartz'],
  ['0 12 1-7 * MON', 'the day or the weekday'],
  ['0 12 */2 * MON', 'the day or the weekday'],
])('cron warnings: %s is read differently elsewhere', (cron, warning) => {
  expect(timingProblem({ cron, timeZone: 'UTC' })).toBeUndefined();
  expect(cronWarnings(cron)).toEqual([expect.stringContaining(warning)]);
});

test.each([
  '@daily',
  '0 2 * * 1-5',
  '*/5 * * * * *',
  '0 12 * * ?',
  '0 0 12 * * ?',
  '0 0 12 ? * FRI#3',
  '0 12 1-7 * +MON',
])('cron warnings: %s has none', (cron) =>
  expect([timingProblem({ cron, timeZone: 'UTC' }), cronWarnings(cron)]).toEqual([undefined, []]),
);
