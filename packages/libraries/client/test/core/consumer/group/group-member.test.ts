import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { PartitionName } from '../../../../src/core/base/partition-name.ts';
import {
  GroupMember,
  type MemberEffect,
  type MemberSettings,
} from '../../../../src/core/consumer/group/group-member.ts';

const [A, B, C]: readonly [PartitionName, PartitionName, PartitionName] = [
  { topic: 't', partition: 0 },
  { topic: 't', partition: 1 },
  { topic: 't', partition: 2 },
];

/** Drives a member with the responses of a coordinator, and records its effects. */
class Driven {
  readonly member: GroupMember;
  readonly effects: MemberEffect[] = [];
  nowMs = 0;
  #attempt = 0;

  constructor(settings: Partial<MemberSettings> = {}) {
    this.member = new GroupMember({ instanceId: '', heartbeatIntervalMs: 1_000, isCooperative: true, ...settings });
  }

  do(effects: readonly MemberEffect[]): string {
    this.effects.push(...effects);
    for (const effect of effects) if (effect.kind === 'join' || effect.kind === 'sync') this.#attempt = effect.attempt;
    return effects.map(textOf).join(' ');
  }

  start(): string {
    return this.do(this.member.start(this.nowMs));
  }

  joined(
    error?: 'MEMBER_ID_REQUIRED' | 'UNKNOWN_MEMBER_ID' | 'REBALANCE_IN_PROGRESS' | 'FENCED_INSTANCE_ID',
    generation = 1,
  ): string {
    const response = {
      error,
      memberId: error === 'UNKNOWN_MEMBER_ID' ? '' : 'm',
      generation,
      protocol: 'x',
      leader: 'm',
    };
    return this.do(this.member.joined(this.#attempt, response, this.nowMs));
  }

  synced(assigned: readonly PartitionName[]): string {
    return this.do(this.member.synced(this.#attempt, undefined, assigned, this.nowMs));
  }

  syncRejected(error: 'REBALANCE_IN_PROGRESS' | 'UNKNOWN_MEMBER_ID' | 'NOT_COORDINATOR'): string {
    return this.do(this.member.synced(this.#attempt, error, [], this.nowMs));
  }

  unanswered(): string {
    return this.do(this.member.unanswered(this.#attempt, this.nowMs));
  }

  heartbeaten(
    error?:
      | 'REBALANCE_IN_PROGRESS'
      | 'UNKNOWN_MEMBER_ID'
      | 'ILLEGAL_GENERATION'
      | 'FENCED_INSTANCE_ID'
      | 'NOT_COORDINATOR',
    generation = this.member.generation,
  ): string {
    return this.do(this.member.heartbeaten(error, generation, this.nowMs));
  }

  changed(): string {
    return this.do(this.member.changed(this.nowMs));
  }

  tick(): string {
    this.nowMs = Math.max(this.nowMs, this.member.dueMs === Infinity ? this.nowMs : this.member.dueMs);
    return this.do(this.member.tick(this.nowMs));
  }

  /** Brings the member into the stable state with these partitions. */
  with(assigned: readonly PartitionName[]): this {
    this.start();
    this.joined('MEMBER_ID_REQUIRED');
    this.joined();
    this.synced(assigned);
    this.changed();
    return this;
  }
}

function textOf(effect: MemberEffect): string {
  switch (effect.kind) {
    case 'change': {
      const list = (sign: string, of: readonly PartitionName[]): string =>
        of.map((each) => `${sign}${each.partition}`).join('');
      return `change(${effect.losesAll ? 'all lost' : ''}${list('-', effect.revoke)}${list('+', effect.assign)})`;
    }
    case 'leave':
      return `leave(${effect.memberId})`;
    case 'fail':
      return `fail(${effect.code})`;
    default:
      return effect.kind;
  }
}

describe('join', () => {
  test('a new member gets an id, joins again with it, and reads its partitions', () => {
    const driven = new Driven();
    expect(driven.start()).toBe('join');
    expect(driven.joined('MEMBER_ID_REQUIRED')).toBe('join');
    expect(driven.member.memberId).toBe('m');
    expect(driven.joined()).toBe('sync');
    expect(driven.synced([A, B])).toBe('change(+0+1)');
    expect(driven.member.state).toBe('changing');
    expect(driven.changed()).toBe('');
    expect(driven.member.state).toBe('stable');
    expect(driven.member.owned).toEqual([A, B]);
  });

  test.each(['joined', 'synced'] as const)('a response to an earlier attempt is ignored: %s', (kind) => {
    const driven = new Driven();
    const [first] = driven.member.start(0);
    const attempt = first?.kind === 'join' ? first.attempt : -1;
    driven.member.unanswered(attempt, 0);
    driven.tick();
    const response = { error: undefined, memberId: 'm', generation: 9, protocol: 'x', leader: 'm' };
    const effects =
      kind === 'joined' ? driven.member.joined(attempt, response, 0) : driven.member.synced(attempt, undefined, [A], 0);
    expect(effects).toEqual([]);
    expect(driven.member.state).toBe('joining');
  });

  test('retriable failures are retried with a growing backoff of up to a second', () => {
    const driven = new Driven();
    driven.start();
    const waits: number[] = [];
    for (let times = 0; times < 8; times++) {
      driven.unanswered();
      waits.push(driven.member.dueMs - driven.nowMs);
      expect(driven.tick()).toBe('join');
    }
    expect(waits).toEqual([50, 100, 200, 400, 800, 1000, 1000, 1000]);
    expect(driven.joined('REBALANCE_IN_PROGRESS')).toBe('');
    expect(driven.member.state).toBe('waiting');
  });

  test('any other error fails the member', () => {
    const driven = new Driven();
    driven.start();
    expect(driven.joined('FENCED_INSTANCE_ID')).toBe('fail(FENCED_INSTANCE_ID)');
    expect(driven.member.state).toBe('failed');
    expect(driven.tick()).toBe('');
    expect(driven.member.dueMs).toBe(Infinity);
  });
});

describe('rebalance', () => {
  test('cooperative: the member gives up only reassigned partitions, and then joins again', () => {
    const driven = new Driven().with([A, B, C]);
    expect(driven.tick()).toBe('heartbeat');
    expect(driven.heartbeaten('REBALANCE_IN_PROGRESS')).toBe('join');
    expect(driven.member.owned).toEqual([A, B, C]);
    driven.joined(undefined, 2);
    expect(driven.synced([A, B])).toBe('change(-2)');
    expect(driven.changed()).toBe('join');
    expect(driven.member.owned).toEqual([A, B]);
    driven.joined(undefined, 3);
    expect(driven.synced([A, B])).toBe('');
    expect(driven.member.state).toBe('stable');
  });

  test('eager: the member first gives up all partitions', () => {
    const driven = new Driven({ isCooperative: false }).with([A, B]);
    expect(driven.heartbeaten('REBALANCE_IN_PROGRESS')).toBe('change(-0-1)');
    expect(driven.member.owned).toEqual([A, B]);
    expect(driven.changed()).toBe('join');
    driven.joined(undefined, 2);
    expect(driven.synced([A])).toBe('change(+0)');
  });

  test('during a change it waits for the end of the change', () => {
    const driven = new Driven().with([A]);
    driven.heartbeaten('REBALANCE_IN_PROGRESS');
    driven.joined(undefined, 2);
    driven.synced([A, B]);
    expect(driven.heartbeaten('REBALANCE_IN_PROGRESS')).toBe('');
    expect(driven.changed()).toBe('join');
    expect(driven.member.owned).toEqual([A, B]);
  });

  test('after a rejected sync the member joins again', () => {
    const driven = new Driven().with([A]);
    driven.heartbeaten('REBALANCE_IN_PROGRESS');
    driven.joined(undefined, 2);
    expect(driven.syncRejected('REBALANCE_IN_PROGRESS')).toBe('');
    expect(driven.tick()).toBe('join');
    expect(driven.member.memberId).toBe('m');
  });
});

describe('removed member', () => {
  test.each([
    ['UNKNOWN_MEMBER_ID', ''],
    ['ILLEGAL_GENERATION', 'm'],
  ] as const)('%s: it loses all partitions and joins again', (error, memberId) => {
    const driven = new Driven().with([A, B]);
    expect(driven.heartbeaten(error)).toBe('change(all lost)');
    expect(driven.member.generation).toBe(-1);
    expect(driven.changed()).toBe('join');
    expect(driven.member.owned).toEqual([]);
    expect(driven.member.memberId).toBe(memberId);
  });

  test('an error of an earlier generation is ignored', () => {
    const driven = new Driven().with([A]);
    driven.heartbeaten('REBALANCE_IN_PROGRESS');
    driven.joined(undefined, 2);
    driven.synced([A]);
    expect(driven.heartbeaten('ILLEGAL_GENERATION', 1)).toBe('');
    expect(driven.member.state).toBe('stable');
  });

  test('removed during a join: it loses all partitions and joins again', () => {
    const driven = new Driven().with([A]);
    driven.heartbeaten('REBALANCE_IN_PROGRESS');
    expect(driven.joined('UNKNOWN_MEMBER_ID')).toBe('change(all lost)');
    expect(driven.changed()).toBe('join');
  });

  test('removed during a change: it loses all partitions after the change', () => {
    const driven = new Driven().with([A]);
    driven.heartbeaten('REBALANCE_IN_PROGRESS');
    driven.joined(undefined, 2);
    driven.synced([B]);
    expect(driven.heartbeaten('UNKNOWN_MEMBER_ID')).toBe('');
    expect(driven.changed()).toBe('change(all lost)');
    expect(driven.changed()).toBe('join');
  });

  test('FENCED_INSTANCE_ID: it fails', () => {
    expect(new Driven({ instanceId: 'i' }).with([A]).heartbeaten('FENCED_INSTANCE_ID')).toBe(
      'fail(FENCED_INSTANCE_ID)',
    );
  });
});

describe('leave', () => {
  test('close: the member gives up its partitions and leaves, and a static one sends no leave request', () => {
    const driven = new Driven().with([A]);
    expect(driven.do(driven.member.close(0))).toBe('change(-0)');
    expect(driven.member.generation).toBe(1);
    expect(driven.changed()).toBe('leave(m)');
    expect(driven.member.state).toBe('left');
    const lasting = new Driven({ instanceId: 'i' }).with([A]);
    expect(lasting.do(lasting.member.close(0))).toBe('change(-0)');
    expect(lasting.changed()).toBe('');
    expect(lasting.member.state).toBe('left');
  });

  test('close during a change: new partitions are given up too', () => {
    const driven = new Driven().with([A]);
    driven.heartbeaten('REBALANCE_IN_PROGRESS');
    driven.joined(undefined, 2);
    driven.synced([A, B]);
    expect(driven.do(driven.member.close(0))).toBe('');
    expect(driven.changed()).toBe('change(-0-1)');
    expect(driven.changed()).toBe('leave(m)');
  });

  test('close during a join: the response is ignored', () => {
    const driven = new Driven();
    driven.start();
    driven.joined('MEMBER_ID_REQUIRED');
    expect(driven.do(driven.member.close(0))).toBe('leave(m)');
    expect(driven.joined()).toBe('');
    expect(driven.member.state).toBe('left');
  });

  test('stall: the member leaves at once, loses all partitions, and can join as a new member', () => {
    const driven = new Driven().with([A, B]);
    expect(driven.do(driven.member.stall(0))).toBe('leave(m) change(all lost)');
    expect(driven.changed()).toBe('');
    expect(driven.member).toMatchObject({ state: 'out', memberId: '', generation: -1, owned: [] });
    expect(driven.start()).toBe('join');
  });
});

describe('heartbeats', () => {
  test('they are sent one at a time, an interval apart, and sooner after a lost one', () => {
    const driven = new Driven({ heartbeatIntervalMs: 3_000 }).with([A]);
    expect(driven.member.dueMs).toBe(3_000);
    expect(driven.tick()).toBe('heartbeat');
    expect(driven.member.dueMs).toBe(Infinity);
    driven.nowMs += 500;
    driven.heartbeaten();
    expect(driven.member.dueMs).toBe(6_000);
    driven.tick();
    driven.member.heartbeatLost(driven.nowMs);
    expect(driven.member.dueMs).toBe(driven.nowMs + 1_000);
    driven.tick();
    driven.heartbeaten('NOT_COORDINATOR');
    expect(driven.member.dueMs).toBe(driven.nowMs + 1_000);
  });
});

test('group member: after any events, it waits for an event that will come, or has ended', async () => {
  const codes = ['REBALANCE_IN_PROGRESS', 'UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'NOT_COORDINATOR'] as const;
  const step = fc.oneof(
    fc.constantFrom('joined', 'unanswered', 'changed', 'tick', 'rejoin', 'stall', 'start', 'lost'),
    fc.constantFrom('refused', 'required'),
    fc.record({ heard: fc.constantFrom(...codes, undefined) }),
    fc.record({ synced: fc.subarray([A, B, C]) }),
  );
  await fc.assert(
    fc.property(fc.boolean(), fc.array(step, { maxLength: 60 }), (isCooperative, steps) => {
      const driven = new Driven({ isCooperative });
      driven.start();
      let generation = 0;
      for (const each of steps) {
        const { member } = driven;
        if (each === 'joined') driven.joined(undefined, ++generation);
        else if (each === 'required') driven.joined('MEMBER_ID_REQUIRED');
        else if (each === 'refused') driven.syncRejected('NOT_COORDINATOR');
        else if (each === 'unanswered') driven.unanswered();
        else if (each === 'changed') driven.changed();
        else if (each === 'tick') driven.tick();
        else if (each === 'rejoin') driven.do(member.rejoin(driven.nowMs));
        else if (each === 'stall') driven.do(member.stall(driven.nowMs));
        else if (each === 'start') driven.start();
        else if (each === 'lost') member.heartbeatLost(driven.nowMs);
        else if ('heard' in each) driven.heartbeaten(each.heard);
        else driven.synced(each.synced);
        // Each state has a pending effect or a due time, except `out`, which waits for the application.
        const { state, dueMs } = member;
        const last = driven.effects.findLast(({ kind }) => kind !== 'heartbeat' && kind !== 'leave')?.kind;
        if (state === 'joining') expect(last).toBe('join');
        if (state === 'syncing') expect(last).toBe('sync');
        if (state === 'changing') expect(last).toBe('change');
        if (state === 'waiting') expect(dueMs).toBeLessThan(Infinity);
        if (state === 'stable') expect(member.generation).toBeGreaterThan(0);
        if (!isCooperative && state === 'joining') expect(member.owned).toEqual([]);
        if (state === 'out') expect(member.owned).toEqual([]);
      }
    }),
    { numRuns: 500 },
  );
});
