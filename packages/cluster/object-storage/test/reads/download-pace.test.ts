import { Scheduler, SimClock, SimProcess, SimRandom, SimTimers } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { DownloadPace } from '../../src/reads/download-pace.ts';

const EXTENT_BYTES = 4_000_000;
/** The fastest that the consumer reads: 2,000 MB/s. */
const EXTENT_MS = 2;

interface Load {
  /** Bytes that the broker appends in each ms. */
  readonly led?: number;
  readonly followed?: number;
  /** Delay of each timer. */
  readonly lateMs: number;
}

/** Returns the MB/s of a consumer under each load. A load lasts for three seconds, of which the last two count. */
async function ratesUnder(...loads: readonly Load[]): Promise<number[]> {
  const scheduler = new Scheduler(new SimRandom(1));
  const life = new SimProcess(scheduler, { name: 'broker' }).start();
  const timers = new SimTimers(life, new SimRandom(2));
  const after = timers.after.bind(timers);
  const counters = { leaderBytesIn: 0, replicationBytesIn: 0 };
  const pace = new DownloadPace({ clock: new SimClock(life), timers }, counters);
  const rates: number[] = [];
  for (const { led = 0, followed = 0, lateMs } of loads) {
    timers.after = (delayMs, run) => after(delayMs + lateMs, run);
    let bytes = 0;
    for (let ms = 0; ms < 3_000; ms += EXTENT_MS) {
      counters.leaderBytesIn += led * EXTENT_MS;
      counters.replicationBytesIn += followed * EXTENT_MS;
      if (!pace.hasWaiting) {
        void pace.take(EXTENT_BYTES);
        if (ms >= 1_000) bytes += EXTENT_BYTES;
      }
      await scheduler.run({ untilMs: scheduler.nowMs + EXTENT_MS });
    }
    rates.push(bytes / 2e6);
  }
  return rates;
}

test('download pace: a busy broker slows consumers to the lowest rate, but only while it appends', async () => {
  const [before, during, after] = await ratesUnder({ lateMs: 10 }, { followed: 100, lateMs: 10 }, { lateMs: 10 });
  expect([before, after]).toEqual([2_000, 2_000]);
  expect(during).toBeCloseTo(16, -1);
});

test('download pace: the rate rises while timers are punctual, and falls when they are late', async () => {
  const punctual = { led: 100, lateMs: 0 };
  const [, risen, fallen] = await ratesUnder(punctual, punctual, { led: 100, lateMs: 10 });
  expect(risen).toBeGreaterThan(200);
  expect(fallen).toBeCloseTo(16, -1);
});

test('download pace: delays that producers hardly notice do not slow consumers', async () => {
  const [rate] = await ratesUnder({ led: 100, lateMs: 3.5 });
  expect(rate).toBeGreaterThan(200);
});

test('download pace: consumers stay faster than producers on an overloaded broker', async () => {
  const [rate] = await ratesUnder({ led: 200_000, lateMs: 50 });
  expect(rate).toBeGreaterThan(200);
});
