/**
 * Faults in the handlers of one program: one every few seconds. The faults of the seed rarely hit a client, and hardly
 * ever between the commit of offsets and the end of a transaction.
 */
import type { Ports } from '@moldau/base';
import { type ClientErrorCode, MoldauError, type TraceChannel, type Tracing } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import { pick } from '../../pick.ts';
import type { Machine } from '../../world/machine.ts';
import { ASSIGNED_SESSION_MS } from '../../world/nodes.ts';
import type { World } from '../../world/world.ts';
import { sleep } from '../client-machine.ts';
import { isTransactional } from './loop-plan.ts';

/** Mean time between two faults of a program. */
const EVERY_MS = 1_200;
/** Hangs, stalls and cuts last up to this time, which exceeds poll intervals, locks and most sessions. */
const DURATION_MS_MAX = ASSIGNED_SESSION_MS + 1_500;
/** A crash, stall or cut begins within this number of network delays, so it hits each step after the handler. */
const DELAYS_MAX = 8;
const DOWN_MS_MAX = 1_000;
/** A handler throws up to this number of times in a row, which exceeds all `retries`. */
const THROWS_MAX = 3;
/** A handler that uses another producer or consumer throws their errors. The loop must not take them for its own. */
const THROWN_CODES: readonly ClientErrorCode[] = [
  'OUTCOME_UNKNOWN',
  'OUTCOME_UNKNOWN',
  'CLOSED',
  'ABORTED',
  'TIMED_OUT',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'PRODUCER_FENCED',
];

/** An error that a handler throws on purpose. */
export class HandlerError extends MoldauError {}

/** The life of a program that meets handler faults. */
export interface Victim {
  readonly world: World;
  readonly machine: Machine<unknown>;
  readonly ports: Ports;
  readonly random: SimRandom;
  /** Time at which the faults of the seed end. No fault lasts longer. */
  readonly untilMs: number;
  /** Tells the program to end its loop, as a signal does. It then starts again. */
  readonly stop: () => void;
}

export class HandlerFaults {
  readonly #victim: Victim;
  #dueMs: number;
  #throws = 0;
  #cutsAtCommit = false;

  constructor(victim: Victim) {
    this.#victim = victim;
    this.#dueMs = this.#drawDue();
  }

  /** Injects the fault that is due. Each handler must await this. @throws HandlerError */
  async inHandler(): Promise<void> {
    const { world, random, untilMs } = this.#victim;
    if (world.nowMs >= untilMs) return;
    if (world.nowMs >= this.#dueMs) {
      this.#dueMs = this.#drawDue();
      await this.#strike();
    }
    if (this.#throws === 0) return;
    this.#throws--;
    throw new HandlerError(pick(random, THROWN_CODES) ?? 'OUTCOME_UNKNOWN', 'a call of the handler has failed');
  }

  /** Reports a commit of offsets. In a transaction, the next request commits the transaction. */
  offsetsCommitted(): void {
    if (this.#cutsAtCommit) this.#cut();
    this.#cutsAtCommit = false;
  }

  async #strike(): Promise<void> {
    const { world, machine, ports, random, stop } = this.#victim;
    const fail = (): void => {
      this.#throws = 1 + Math.floor(random.between(0, THROWS_MAX));
    };
    const cut = (): void => {
      if (isTransactional(world.options)) this.#cutsAtCommit = true;
      else this.#soon(() => this.#cut());
    };
    const hang = (): Promise<void> => sleep(ports, this.#drawDuration());
    const stall = (): void => this.#soon(() => machine.process.stall(this.#drawDuration()));
    const crash = (): void =>
      this.#soon(() => {
        machine.kill();
        world.startLater(machine, random.between(0, DOWN_MS_MAX));
      });
    const fault = pick<() => void | Promise<void>>(random, [fail, fail, cut, cut, hang, hang, stall, crash, stop]);
    world.ring.add(machine.host, 'info', `fault ${fault?.name}`, {});
    await fault?.();
  }

  /** Cuts the program off from all brokers. The requests that wait meanwhile arrive late, or never. */
  #cut(): void {
    const { world, machine, random, untilMs } = this.#victim;
    if (world.nowMs >= untilMs) return;
    const hosts = [...world.brokers.values()].map(({ host }) => host);
    const oneWay = random.chance(0.3);
    const isReset = random.chance(0.5);
    for (const host of hosts) world.network.partition(host, machine.host, { oneWay });
    world.scheduler.after(this.#drawDuration(), () => {
      for (const host of hosts) {
        if (isReset) world.network.reset(host, machine.host);
        world.network.heal(host, machine.host);
      }
    });
  }

  #soon(act: () => void): void {
    const { world, machine, random, untilMs } = this.#victim;
    const { lifeNumber } = machine;
    world.scheduler.after(random.between(0, DELAYS_MAX * world.options.networkDelayMsMax), () => {
      if (machine.running && machine.lifeNumber === lifeNumber && world.nowMs < untilMs) act();
    });
  }

  #drawDuration(): number {
    const { world, random, untilMs } = this.#victim;
    return Math.min(random.between(DURATION_MS_MAX / 4, DURATION_MS_MAX), untilMs - world.nowMs);
  }

  #drawDue(): number {
    const { world, random } = this.#victim;
    return world.nowMs + random.between(0, 2 * EVERY_MS);
  }
}

/** Returns a tracing port that calls the listener when the client has committed offsets, also within a run. */
export function afterOffsetCommits(listener: () => void): Tracing {
  const unused = { hasSubscribers: false, tracePromise: <T>(run: () => Promise<T>) => run() };
  const commit: TraceChannel<unknown> = {
    hasSubscribers: true,
    async tracePromise(run) {
      const result = await run();
      listener();
      return result;
    },
  };
  return { send: unused, receive: unused, process: unused, commit };
}
