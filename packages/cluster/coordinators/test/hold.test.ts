import { Scheduler, SimClock, SimProcess, SimRandom, SimTimers } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { Hold } from '../src/runtime/hold.ts';

test('hold: requests wait for the last holder, and each holder has its own limit', async () => {
  const random = new SimRandom('hold');
  const scheduler = new Scheduler(random.fork('scheduler'));
  const life = new SimProcess(scheduler, { name: 'broker' }).start();
  const hold = new Hold({ clock: new SimClock(life), timers: new SimTimers(life, random) });
  const run = (ms: number) => scheduler.run({ untilMs: scheduler.nowMs + ms });
  const [long, ended] = [hold.begin(1000), hold.begin(1000)];
  await run(5000);
  expect(long.isOn).toBe(true);
  const waiting = hold.wait();
  const short = hold.begin(100);
  ended.end();
  ended.end();
  await run(500);
  expect([short.isOn, ended.isOn, long.isOn, hold.waited.count]).toEqual([false, false, true, 0]);
  await scheduler.settle(waiting);
  expect([long.isOn, hold.isOn, hold.waited.count]).toEqual([false, false, 1]);
  expect(hold.waited.ms).toBeLessThan(1100);
});
