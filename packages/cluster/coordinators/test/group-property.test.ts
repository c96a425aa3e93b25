import { present, utf8Decode } from '@moldau/base';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { JoinResponse } from '../src/groups/group-types.ts';
import { GroupDriver } from './support/group-driver.ts';

const PARTITIONS = 6;
const CLIENTS = 5;

/** A client that follows the protocol, but may send its requests late, twice or not at all. */
interface Client {
  readonly instanceId: string | null;
  memberId: string;
  generation: number;
  join: number | undefined;
  sync: number | undefined;
  response: JoinResponse | undefined;
  version: number;
}

type Step =
  | { readonly kind: 'join' | 'sync' | 'beat' | 'leave' | 'restart' | 'change'; readonly client: number }
  | { readonly kind: 'pass'; readonly ms: number; readonly stalledMs: number }
  /** `late`: the snapshot is replicated after the timeout was reported. */
  | { readonly kind: 'replicate' | 'fail' | 'late' }
  /** `kept`: number of pending snapshots that the next coordinator has. */
  | { readonly kind: 'failover'; readonly kept: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 12, arbitrary: fc.record({ kind: fc.constantFrom('join', 'sync', 'beat'), client: fc.nat(CLIENTS - 1) }) },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constantFrom('leave', 'restart', 'change'), client: fc.nat(CLIENTS - 1) }),
  },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('pass'), ms: fc.nat(7000), stalledMs: fc.nat(300) }) },
  { weight: 5, arbitrary: fc.constant({ kind: 'replicate' }) },
  { weight: 1, arbitrary: fc.constantFrom({ kind: 'fail' }, { kind: 'late' }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('failover'), kept: fc.nat(2) }) },
) as fc.Arbitrary<Step>;

/** Clients and their group, with checks of the invariants. */
class Model {
  driver = new GroupDriver();
  readonly clients: Client[] = Array.from({ length: CLIENTS }, (_, index) => ({
    instanceId: index < 2 ? `s${index}` : null,
    memberId: '',
    generation: -1,
    join: undefined,
    sync: undefined,
    response: undefined,
    version: 0,
  }));
  /** The owner of each partition by generation. */
  readonly owners = new Map<string, string>();
  highestGeneration = 0;
  /** The drivers of all coordinators, for the count of unanswered requests. */
  readonly drivers: GroupDriver[] = [this.driver];

  take(step: Step): void {
    if ('client' in step) this.#client(step.kind, present(this.clients[step.client], 'a client'));
    else if (step.kind === 'pass') this.driver.pass(step.ms, step.stalledMs);
    else if (step.kind === 'replicate') this.#replicate(undefined);
    else if (step.kind === 'fail') this.#replicate('COORDINATOR_NOT_AVAILABLE');
    else if (step.kind === 'late') this.#late();
    else if (step.kind === 'failover') this.#failover(step.kept);
    this.#listen();
    expect(this.driver.group.generation).toBeGreaterThanOrEqual(this.highestGeneration);
    this.highestGeneration = this.driver.group.generation;
  }

  /** Lets all clients follow the protocol until the group is stable and no request waits. */
  settle(): void {
    for (let round = 0; round < 60; round++) {
      for (const client of this.clients) {
        this.#client('beat', client);
        this.#client('join', client);
        this.#client('sync', client);
      }
      while (this.driver.writing.length > 0) this.driver.replicate();
      this.driver.pass(1000);
      this.#listen();
    }
    expect(this.driver.group.state).toBe('Stable');
    expect(this.clients.filter(({ join, sync }) => join !== undefined || sync !== undefined)).toEqual([]);
  }

  #client(kind: 'join' | 'sync' | 'beat' | 'leave' | 'restart' | 'change', client: Client): void {
    const { driver } = this;
    const { memberId, instanceId, generation, response } = client;
    if (kind === 'restart') {
      client.memberId = '';
      client.generation = -1;
      client.response = undefined;
      client.join = undefined;
      client.sync = undefined;
    } else if (kind === 'change') {
      client.version++;
      if (memberId !== '' && client.join === undefined) client.generation = -1;
    } else if (kind === 'leave') {
      driver.leave({ memberId, ...(instanceId !== null && { instanceId }) });
      if (client.join === undefined) this.#client('restart', client);
    } else if (kind === 'beat' && generation >= 0) {
      const error = driver.heartbeat(memberId, generation, instanceId);
      if (error === 'REBALANCE_IN_PROGRESS') client.generation = -1;
      else if (error !== undefined) this.#client('restart', client);
    } else if (kind === 'join' && client.join === undefined && generation < 0) {
      client.join = driver.join({ memberId, instanceId, tells: `${client.version}`, canRetryWithId: true });
    } else if (kind === 'sync' && response !== undefined && client.sync === undefined) {
      const more = instanceId === null ? {} : { instanceId };
      client.sync = driver.sync(memberId, response.generation, assignment(response), more);
    }
  }

  #listen(): void {
    for (const client of this.clients) {
      const joined = client.join === undefined ? undefined : this.driver.joins.get(client.join);
      if (joined !== undefined) {
        client.join = undefined;
        client.response = joined.error === undefined ? joined : undefined;
        client.generation = joined.error === undefined ? joined.generation : -1;
        const isOut = joined.error === 'UNKNOWN_MEMBER_ID' || joined.error === 'FENCED_INSTANCE_ID';
        client.memberId = isOut ? '' : joined.memberId;
      }
      const synced = client.sync === undefined ? undefined : this.driver.syncs.get(client.sync);
      if (synced === undefined) continue;
      client.sync = undefined;
      if (synced.error === undefined) this.#owns(client, utf8Decode(synced.assignment));
      else client.generation = -1;
      if (synced.error === 'UNKNOWN_MEMBER_ID' || synced.error === 'FENCED_INSTANCE_ID') client.memberId = '';
      client.response = undefined;
    }
  }

  /** Checks that a partition has one owner per generation. A restarted static member is the same owner. */
  #owns(client: Client, partitions: string): void {
    const owner = client.instanceId ?? client.memberId;
    for (const partition of partitions.startsWith('[') ? (JSON.parse(partitions) as number[]) : []) {
      const key = `${client.response?.generation ?? client.generation}:${partition}`;
      expect(this.owners.get(key) ?? owner).toBe(owner);
      this.owners.set(key, owner);
    }
  }

  #replicate(error: 'COORDINATOR_NOT_AVAILABLE' | undefined): void {
    if (this.driver.writing.length > 0) this.driver.replicate(error);
  }

  #late(): void {
    const [written] = this.driver.writing;
    this.#replicate('COORDINATOR_NOT_AVAILABLE');
    if (written !== undefined) this.driver.log.push(written.snapshot);
  }

  /** Continues with a new coordinator that has the replicated snapshots. Waiting requests were answered before. */
  #failover(kept: number): void {
    const reached = this.driver.writing.slice(0, kept).map(({ snapshot }) => snapshot);
    this.driver.end();
    this.#listen();
    const log = [...this.driver.log, ...reached];
    const snapshot = log.at(-1);
    const next = new GroupDriver({}, snapshot);
    next.nowMs = this.driver.nowMs;
    next.nextTicket = this.driver.nextTicket;
    next.log.push(...log);
    this.highestGeneration = snapshot?.generation ?? 0;
    this.driver = next;
    this.drivers.push(next);
    for (const client of this.clients) {
      client.join = undefined;
      client.sync = undefined;
    }
  }

  /** Number of requests without a response. */
  unanswered(): number {
    return this.drivers.reduce((sum, { tickets, joins, syncs }) => sum + tickets.size - joins.size - syncs.size, 0);
  }
}

/** Range assignment over the members in order. */
function assignment({ leader, memberId, members }: JoinResponse): Record<string, string> {
  if (leader !== memberId || members.length === 0) return {};
  const share = Math.ceil(PARTITIONS / members.length);
  const all = Array.from({ length: PARTITIONS }, (_, index) => index);
  return Object.fromEntries(
    members.map((each, index) => [each.memberId, JSON.stringify(all.slice(index * share, (index + 1) * share))]),
  );
}

test('group property: each partition has one owner per generation, generations increase, every request is answered', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 5, maxLength: 80 }), (steps) => {
      const model = new Model();
      for (const each of steps) model.take(each);
      model.settle();
      expect(model.unanswered()).toBe(0);
    }),
    { numRuns: 1000 },
  );
});
