import type { Timers } from '@moldau/base';
import { type ClientQuotas, quotaEntityKey } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { ClientQuotaManager } from '../../src/access/quotas/client-quota-manager.ts';

const CLIENT = { principal: 'User:ann', clientId: 'c' };

/** The time advances when the test says so. */
class Ports {
  nowMs = 5000;
  quotas: ReadonlyMap<string, ClientQuotas> = new Map();
  readonly #due: { atMs: number; run: () => void }[] = [];
  readonly clock = { nowMs: (): number => this.nowMs, wallMs: (): number => 0 };
  readonly timers: Timers = {
    after: (delayMs, run) => {
      const timer = { atMs: this.nowMs + delayMs, run };
      this.#due.push(timer);
      return {
        cancel: () => {
          const index = this.#due.indexOf(timer);
          if (index >= 0) this.#due.splice(index, 1);
        },
      };
    },
    endOfTurn: (run) => run(),
    afterPoll: (run) => run(),
  };

  get timerCount(): number {
    return this.#due.length;
  }

  set(key: string, value: number): void {
    const entity = [{ type: 'client-id', name: undefined }];
    this.quotas = new Map([[quotaEntityKey(entity), { entity, values: new Map([[key, value]]) }]]);
  }

  pass(ms: number): void {
    this.nowMs += ms;
    for (const timer of this.#due.filter(({ atMs }) => atMs <= this.nowMs)) {
      this.#due.splice(this.#due.indexOf(timer), 1);
      timer.run();
    }
  }
}

function opened() {
  const ports = new Ports();
  const manager = new ClientQuotaManager(
    ports,
    () => ports.quotas,
    () => undefined,
  );
  const steps: boolean[] = [];
  const throttle = manager.open((isPaused) => steps.push(isPaused));
  return { ports, manager, steps, throttle };
}

describe('client throttle', () => {
  test('the time of requests is counted in percent, and a client waits for at most one second', () => {
    const { ports, steps, throttle } = opened();
    const work = (ms: number) => throttle.timed(CLIENT, () => ports.pass(ms));
    work(10_000);
    expect(throttle.leftMs).toBe(0);
    ports.set('request_percentage', 5);
    // This is 5 % of ten seconds.
    work(500);
    expect(throttle.leftMs).toBe(0);
    work(30);
    // 530 ms are 5 % of 10.6 s, and the rate covers 10.03 s.
    expect(throttle.leftMs).toBe(570);
    ports.pass(1000);
    work(900);
    expect(throttle.leftMs).toBe(1000);
    expect(steps).toEqual([true, false, true]);
  });

  test('a pause may last longer than a timer', () => {
    const { ports, steps, throttle } = opened();
    ports.set('producer_byte_rate', 1);
    throttle.charge('producer_byte_rate', CLIENT, 10 + 40 * 3600);
    expect(throttle.leftMs).toBe(40 * 3_600_000);
    for (let hour = 1; hour < 40; hour++) ports.pass(3_600_000);
    expect([steps, throttle.leftMs]).toEqual([[true], 3_600_000]);
    ports.pass(3_600_000);
    expect([steps, throttle.isPaused]).toEqual([[true, false], false]);
    throttle.charge('producer_byte_rate', CLIENT, 1e14);
    expect(throttle.leftMs).toBe(2 ** 31 - 1);
  });

  test('a new connection shares the wait of the last one, unless the quota has changed', () => {
    const { ports, manager, throttle } = opened();
    ports.set('producer_byte_rate', 1);
    throttle.charge('producer_byte_rate', CLIENT, 1010);
    throttle.close();
    expect(ports.timerCount).toBe(0);
    ports.pass(60_000);
    const leftMs = (clientId: string): number => {
      const next = manager.open(() => undefined);
      next.inherit('producer_byte_rate', { ...CLIENT, clientId });
      return next.leftMs;
    };
    expect([leftMs('c'), leftMs('other')]).toEqual([940_000, 0]);
    ports.set('producer_byte_rate', 2);
    expect(leftMs('c')).toBe(0);
  });

  test('a closed connection is not paused by requests that end later', () => {
    const { ports, steps, throttle } = opened();
    ports.set('producer_byte_rate', 1);
    throttle.close();
    throttle.charge('producer_byte_rate', CLIENT, 1000);
    expect([steps, ports.timerCount]).toEqual([[], 0]);
  });
});
