import { assert, present } from '@moldau/base';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Assignment, NO_PARTITIONS } from '../src/groups/modern/assignment.ts';
import { type DriverResponse, ModernDriver } from './support/modern-driver.ts';

const CLIENTS = 5;
const SESSION_MS = 45_000;

/** A consumer that follows KIP-848. It is fenced by itself when it has had no response for the time of its session. */
interface Client {
  readonly instanceId: string | null;
  memberId: string;
  run: number;
  epoch: number;
  owned: Assignment;
  /** Whether the next heartbeat has all fields: the outcome of the last one is not known. */
  isFull: boolean;
  hasChanged: boolean;
  isWaiting: boolean;
  answeredMs: number;
}

type Step =
  | { readonly kind: 'beat'; readonly client: number; readonly lost: 'nothing' | 'request' | 'answer' }
  | { readonly kind: 'leave'; readonly client: number }
  | { readonly kind: 'restart'; readonly client: number }
  | { readonly kind: 'pass'; readonly ms: number }
  | { readonly kind: 'topic'; readonly name: string; readonly partitions: number }
  | { readonly kind: 'replicate' }
  | { readonly kind: 'failover'; readonly kept: number };

const client = fc.nat(CLIENTS - 1);
const lost = fc.constantFrom(
  'nothing' as const,
  'nothing' as const,
  'nothing' as const,
  'request' as const,
  'answer' as const,
);
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 20, arbitrary: fc.record({ kind: fc.constant('beat' as const), client, lost }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom('leave' as const, 'restart' as const), client }) },
  {
    weight: 3,
    arbitrary: fc.record({ kind: fc.constant('pass' as const), ms: fc.integer({ min: 1000, max: 20_000 }) }),
  },
  { weight: 8, arbitrary: fc.constant({ kind: 'replicate' as const }) },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant('topic' as const),
      name: fc.constantFrom('t', 'u'),
      partitions: fc.nat(6),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('failover' as const), kept: fc.nat(3) }) },
);

class Model {
  readonly driver: ModernDriver;
  readonly clients: Client[] = Array.from({ length: CLIENTS }, (_, index) => ({
    instanceId: index < 2 ? `s${index}` : null,
    memberId: `m${index}-0`,
    run: 0,
    epoch: 0,
    owned: NO_PARTITIONS,
    isFull: true,
    hasChanged: false,
    isWaiting: false,
    answeredMs: 0,
  }));
  #epoch = 0;

  constructor() {
    this.driver = new ModernDriver({ t: 5 });
  }

  take(each: Step): void {
    const { driver } = this;
    if (each.kind === 'beat') this.#beat(this.#client(each.client), each.lost);
    else if (each.kind === 'restart') this.#restart(this.#client(each.client));
    else if (each.kind === 'leave') this.#leave(this.#client(each.client));
    else if (each.kind === 'pass') driver.pass(each.ms);
    else if (each.kind === 'replicate') driver.replicate();
    else if (each.kind === 'topic')
      driver.changeTopic(each.name, Math.max(each.partitions, driver.topics.get(each.name) ?? 0));
    else this.#failover(each.kept);
    this.check();
  }

  /** At any time a partition has at most one owner, and the epoch of the group never goes back. */
  check(): void {
    const owned: string[] = [];
    for (const each of this.clients) {
      if (this.driver.nowMs - each.answeredMs >= SESSION_MS) continue;
      for (const [topicId, partitions] of each.owned) {
        for (const partition of partitions) owned.push(`${topicId}-${partition}`);
      }
    }
    // This runs after each heartbeat, where `expect` would take most of the test's time.
    const { epoch } = this.driver.group.stored;
    assert(new Set(owned).size === owned.length, 'a partition must have at most one owner', { owned: owned.join() });
    assert(epoch >= this.#epoch, 'the epoch of the group must not go back', { epoch, before: this.#epoch });
    this.#epoch = epoch;
  }

  /** Lets all clients send heartbeats until everything is assigned. */
  settle(): void {
    for (let round = 0; round < 30; round++) {
      for (const each of this.clients) {
        this.#beat(each, 'nothing');
        this.driver.replicateAll();
        this.check();
      }
      this.driver.pass(5000);
      this.driver.replicateAll();
    }
    const owned = this.clients.flatMap((each) =>
      [...each.owned].flatMap(([name, all]) => all.map((one) => `${name}-${one}`)),
    );
    const all = [...this.driver.topics].flatMap(([name, count]) =>
      Array.from({ length: count }, (_, one) => `${name}-${one}`),
    );
    expect(owned.sort()).toEqual(all.sort());
    expect(this.driver.group.state).toBe('Stable');
  }

  #client(index: number): Client {
    return present(this.clients[index], 'a client');
  }

  #beat(each: Client, outcome: 'nothing' | 'request' | 'answer'): void {
    const { driver } = this;
    if (each.isWaiting) return;
    const sentMs = driver.nowMs;
    if (sentMs - each.answeredMs >= SESSION_MS) this.#lose(each);
    const isFull = each.isFull || each.epoch === 0;
    const hasOwned = isFull || each.hasChanged;
    each.isFull = true;
    if (outcome === 'request') return;
    each.isWaiting = outcome === 'nothing';
    const { run } = each;
    const request = {
      memberId: each.memberId,
      instanceId: each.instanceId,
      epoch: each.epoch,
      rebalanceTimeoutMs: isFull ? 300_000 : -1,
      topics: isFull ? ['t', 'u'] : null,
      owned: hasOwned ? each.owned : null,
    };
    driver.send(request, (response) => {
      if (outcome === 'nothing' && each.run === run) this.#answered(each, response, sentMs);
    });
  }

  #answered(each: Client, response: DriverResponse, sentMs: number): void {
    each.isWaiting = false;
    if (response.error !== undefined) {
      // The previous run of a static member may still be in the group.
      if (response.error !== 'UNRELEASED_INSTANCE_ID') this.#lose(each);
      return;
    }
    expect(response.epoch).toBeGreaterThanOrEqual(each.epoch);
    // With a new epoch, the member can no longer commit what it did before.
    if (response.epoch > each.epoch) {
      expect(this.driver.group.offsetFault(each.memberId, each.epoch)).toBeDefined();
    }
    each.answeredMs = sentMs;
    each.epoch = response.epoch;
    each.isFull = false;
    each.hasChanged = response.assignment !== null;
    if (response.assignment !== null) each.owned = response.assignment;
  }

  #lose(each: Client): void {
    each.epoch = 0;
    each.owned = NO_PARTITIONS;
    each.isFull = true;
  }

  /** The process ends without a word and starts again. */
  #restart(each: Client): void {
    each.run++;
    each.memberId = `${each.memberId.split('-')[0]}-${each.run}`;
    each.isWaiting = false;
    this.#lose(each);
  }

  #leave(each: Client): void {
    if (each.epoch === 0 || each.isWaiting) return;
    const { memberId, instanceId } = each;
    this.#restart(each);
    this.driver.send({ memberId, instanceId, epoch: instanceId === null ? -1 : -2 }, () => undefined);
  }

  #failover(kept: number): void {
    this.driver.failover(kept);
    this.#epoch = this.driver.group.stored.epoch;
    for (const each of this.clients) each.isWaiting = false;
  }
}

function run(steps: readonly Step[]): void {
  const model = new Model();
  for (const each of steps) model.take(each);
  model.settle();
}

const steps = fc.array(step, { minLength: 5, maxLength: 120 });

test('group property: a partition has at most one owner, epochs never go back, and everything is assigned in the end', async () => {
  await fc.assert(
    fc.property(steps, (each) => run(each)),
    { numRuns: 1000 },
  );
});
