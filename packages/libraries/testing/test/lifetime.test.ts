import { expect, test } from 'vitest';
import { AdjustableClock } from '../src/clock/adjustable-clock.ts';
import { AdjustableTimers } from '../src/clock/adjustable-timers.ts';
import { Lifetime } from '../src/lifetime.ts';
import { MemoryDisk } from '../src/memory/memory-disk.ts';
import { KillableDisk } from '../src/node/killable-disk.ts';
import { pause } from '../src/pause.ts';

test('life: after a kill no promise settles, and its end waits for running work', async () => {
  const life = new Lifetime();
  const heard: string[] = [];
  let finish: () => void = () => undefined;
  const work = new Promise<void>((resolve) => {
    finish = resolve;
  });
  void life.does(() => work).then(() => heard.push('work'));
  const ended = life.end().then(() => heard.push('end'));
  await pause();
  expect(heard).toEqual([]);
  finish();
  await ended;
  void life.does(async () => heard.push('late')).then(() => heard.push('later'));
  await pause();
  expect(heard).toEqual(['end']);
});

test('life: after a kill the written data remains and locks are released', async () => {
  const memory = new MemoryDisk();
  const life = new Lifetime();
  const disk = new KillableDisk(life, memory);
  await disk.makeDirectory('/data');
  await disk.lock('/data');
  const file = await disk.open('/data/f', { lane: 'bulk', mode: 'create' });
  await file.write(0, [new Uint8Array([1, 2, 3])]);
  await life.end();
  await (await memory.lock('/data')).release();
  const again = await memory.open('/data/f', { lane: 'bulk', mode: 'existing' });
  expect(await again.size()).toBe(3);
});

test('turnable timers: advancing the clock fires timers in order, and none of a killed node', async () => {
  const clock = new AdjustableClock();
  const [life, killed] = [new Lifetime(), new Lifetime()];
  const fired: string[] = [];
  const timers = new AdjustableTimers(clock, life);
  timers.after(7_200_000, () => fired.push('second'));
  timers.after(3_600_000, () => fired.push('first'));
  timers.after(86_400_000, () => fired.push('tomorrow'));
  timers.after(3_600_000, () => fired.push('cancelled')).cancel();
  new AdjustableTimers(clock, killed).after(3_600_000, () => fired.push('killed'));
  await killed.end();
  const wallMs = clock.wallMs();
  clock.turn(10_000_000);
  expect(clock.wallMs() - wallMs).toBeGreaterThanOrEqual(10_000_000);
  expect(fired).toEqual([]);
  while (fired.length < 2) await pause();
  await pause();
  expect(fired).toEqual(['first', 'second']);
  await life.end();
});
