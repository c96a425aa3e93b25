import type { Timers } from '@moldau/base';
import { expect, test } from 'vitest';
import { ReplicationQuota } from '../../../src/partitions/replication/replication-quotas.ts';

/** The time advances when the test says so. */
class Ports {
  nowMs = 5000;
  rate = 1000;
  timersStarted = 0;
  readonly #due: { atMs: number; run: () => void }[] = [];
  readonly clock = { nowMs: (): number => this.nowMs, wallMs: (): number => 0 };
  readonly timers: Timers = {
    after: (delayMs, run) => {
      this.timersStarted++;
      const timer = { atMs: this.nowMs + delayMs, run };
      this.#due.push(timer);
      return { cancel: () => void this.#due.splice(this.#due.indexOf(timer), 1) };
    },
    endOfTurn: (run) => run(),
    afterPoll: (run) => run(),
  };

  quota(): ReplicationQuota<object> {
    return new ReplicationQuota<object>(this, () => this.rate);
  }

  pass(ms: number): void {
    this.nowMs += ms;
    for (const timer of this.#due.filter(({ atMs }) => atMs <= this.nowMs)) {
      this.#due.splice(this.#due.indexOf(timer), 1);
      timer.run();
    }
  }
}

const ME = {};

test('replication quota: one second of the rate is available at once, then the rate applies', () => {
  const ports = new Ports();
  const quota = ports.quota();
  expect(quota.available(ME)).toBe(1000);
  quota.charge(ME, 1000);
  expect(quota.available(ME)).toBe(0);
  ports.pass(250);
  expect(quota.available(ME)).toBe(250);
  ports.pass(60_000);
  expect(quota.available(ME)).toBe(1000);
});

test('replication quota: overdrawn bytes delay the next ones', () => {
  const ports = new Ports();
  const quota = ports.quota();
  quota.available(ME);
  quota.charge(ME, 3000);
  ports.pass(1500);
  expect(quota.available(ME)).toBe(0);
  ports.pass(700);
  expect(quota.available(ME)).toBe(200);
  expect(quota.bytes).toBe(3000);
});

test('replication quota: a changed rate applies at once, also to the accumulated balance', () => {
  const ports = new Ports();
  const quota = ports.quota();
  expect(quota.available(ME)).toBe(1000);
  ports.rate = 100;
  expect(quota.available(ME)).toBe(100);
  ports.rate = Number.MAX_SAFE_INTEGER;
  ports.pass(1);
  expect(quota.available(ME)).toBeGreaterThan(2 ** 40);
  ports.rate = 0;
  expect(quota.available(ME)).toBe(0);
});

/** A replica that always takes all available bytes, up to a maximum per request. */
class Greedy {
  taken = 0;
  readonly #quota: ReplicationQuota<object>;
  readonly #atOnce: number;

  constructor(quota: ReplicationQuota<object>, atOnce: number) {
    this.#quota = quota;
    this.#atOnce = atOnce;
  }

  ask(): void {
    const bytes = Math.min(this.#atOnce, this.#quota.available(this));
    if (bytes > 0) {
      this.taken += bytes;
      this.#quota.charge(this, bytes);
    }
    this.#quota.wait(this, () => this.ask());
  }
}

test('replication quota: all waiting replicas get their turn, even if one asks more often', () => {
  const ports = new Ports();
  const quota = ports.quota();
  const greedy = new Greedy(quota, 1_000_000);
  const others = [1, 2, 3].map(() => new Greedy(quota, 1_000));
  for (const each of [greedy, ...others]) each.ask();
  for (let ms = 0; ms < 60_000; ms += 10) {
    greedy.ask();
    ports.pass(10);
  }
  const shares = [greedy, ...others].map(({ taken }) => taken);
  expect(shares.reduce((sum, each) => sum + each)).toBeGreaterThan(59_000);
  expect(Math.min(...shares)).toBeGreaterThan(12_000);
});

test('replication quota: only the last callback of a replica is called', () => {
  const ports = new Ports();
  const quota = ports.quota();
  const called: string[] = [];
  for (const stream of ['live', 'catch-up']) quota.wait(ME, () => void called.push(stream));
  ports.pass(100);
  expect(called).toEqual(['catch-up']);
});

test('replication quota: a replica that has gone delays the others by at most two ticks', () => {
  const ports = new Ports();
  const quota = ports.quota();
  quota.charge(ME, 1000);
  quota.available(ME);
  let called = 0;
  quota.wait(ME, () => called++);
  const other = new Greedy(quota, 10);
  other.ask();
  for (let tick = 0; tick < 2; tick++) ports.pass(100);
  expect(called).toBe(1);
  expect(other.taken).toBe(10);
  expect(quota.waitingCount).toBe(1);
});

test('replication quota: all waiting replicas are called at each tick, even without available bytes', () => {
  const ports = new Ports();
  ports.rate = 0;
  const quota = ports.quota();
  const called: string[] = [];
  for (const name of ['first', 'second']) quota.wait({ name }, () => void called.push(name));
  expect(ports.timersStarted).toBe(1);
  ports.pass(100);
  expect(called).toEqual(['first', 'second']);
  ports.pass(100);
  expect(called).toHaveLength(2);
  expect(quota.waitingCount).toBe(0);
});
