import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { present } from '@moldau/base';
import { EventCopies } from '@moldau/proto';
import { expect, test } from 'vitest';
import { type Happening, Timeline } from '../src/index.ts';

class Node {
  nowMs = 1_000_000;
  readonly timeline: Timeline;

  constructor(name: string) {
    this.timeline = new Timeline({ nowMs: () => this.nowMs, wallMs: () => this.nowMs }, name, () => 0);
  }

  events(kind?: string) {
    return [...this.timeline.events(kind === undefined ? [] : [kind])].map(({ event }) => event);
  }

  /** Returns the number of messages. */
  copyTo({ timeline }: Node): number {
    for (let read = this.timeline.read(undefined), count = 1; ; read = this.timeline.read(read.next), count++) {
      if (read.copies !== undefined) timeline.merge(read.copies, this.timeline.run);
      if (!read.hasMore) return count;
    }
  }
}

const FENCED: Happening = { kind: 'broker-fenced', summary: 'fenced', cause: 'silent', nodeIds: [2] };
const joined = (partitions: number[], topic = 't'): Happening => {
  return { kind: 'isr-expanded', summary: 'joined', cause: 'caught up', nodeIds: [2], topics: [{ topic, partitions }] };
};
const rebalanced = (groupId: string): Happening => ({ ...FENCED, kind: 'group-rebalanced', groupId });

test('timeline: 10,000 partitions that join one by one make ten events', () => {
  const node = new Node('b1');
  for (let partition = 0; partition < 10_000; partition += 10)
    node.timeline.extend(joined(Array.from({ length: 10 }, (_, index) => partition + index)));
  expect(node.events().map(({ partitionCount }) => partitionCount)).toEqual(Array(10).fill(1_000));
});

test('timeline: a partition that changes twice, or much later, has two events', () => {
  const node = new Node('b1');
  node.timeline.extend(joined([0]));
  node.timeline.extend(joined([0]));
  node.nowMs += 11_000;
  node.timeline.extend(joined([1]));
  expect(node.events()).toHaveLength(3);
});

test('timeline: a flood of one kind drops only the oldest of that kind, and every copy knows that', () => {
  const [node, other] = [new Node('b1'), new Node('b2')];
  node.timeline.record(FENCED);
  const partitions = Array.from({ length: 10_000 }, (_, index) => index);
  for (let count = 0; count < 100; count++) {
    node.nowMs += 1000;
    node.timeline.record(joined(partitions));
  }
  expect(node.copyTo(other)).toBeGreaterThan(1);
  for (const each of [node, other]) {
    const times = each.events('isr-expanded').map(({ timeMs }) => timeMs);
    expect(times.length).toBeLessThan(60);
    expect(Math.max(...times)).toBe(node.nowMs);
    expect(each.timeline.completeSinceMs([], undefined)).toBe(Math.min(...times) - 999);
    expect(each.events('broker-fenced')).toHaveLength(1);
    expect(each.timeline.completeSinceMs(['broker-fenced'], undefined)).toBe(1_000_000);
  }
});

test('timeline: the time from which it is complete is a safe integer, whatever a peer has dropped', () => {
  const { timeline } = new Node('b1');
  timeline.merge({ events: [], dropped: [{ kind: 'broker-fenced', untilMs: Number.MAX_SAFE_INTEGER }] }, 'b2');
  expect(timeline.completeSinceMs([], undefined)).toBe(Number.MAX_SAFE_INTEGER);
});

test('timeline: a group that rebalances all the time does not push out another', () => {
  const node = new Node('b1');
  node.timeline.record(rebalanced('calm'));
  for (let count = 0; count < 3_000; count++) {
    node.nowMs++;
    node.timeline.record(rebalanced('noisy'));
  }
  expect(node.events().filter(({ groupId }) => groupId === 'calm')).toHaveLength(1);
  expect(node.timeline.completeSinceMs([], 'calm')).toBe(1_000_000);
  expect(node.timeline.completeSinceMs([], 'noisy')).toBe(node.nowMs - 199);
});

test('timeline: repetitions are one event until they pause, also in a copy', () => {
  const [node, other] = [new Node('b1'), new Node('b2')];
  for (const timeMs of [0, 50_000, 100_000, 200_000]) {
    node.timeline.repeat({ ...FENCED, kind: 'client-throttled' }, { timeMs, lastTimeMs: timeMs + 1, count: 5 });
    node.copyTo(other);
  }
  expect(other.events().map(({ timeMs, lastTimeMs, count }) => [timeMs, lastTimeMs, count])).toEqual([
    [0, 100_001, 15],
    [200_000, 200_001, 5],
  ]);
});

test('timeline: a copy with a cause replaces one without, in both orders', () => {
  const [active, standby] = [new Node('c11'), new Node('c12')];
  active.timeline.derive(FENCED, { id: 'm7', timeMs: 5 });
  standby.timeline.derive({ ...FENCED, cause: '' }, { id: 'm7', timeMs: 5 });
  standby.copyTo(active);
  active.copyTo(standby);
  for (const node of [active, standby]) expect(node.events().map(({ cause }) => cause)).toEqual(['silent']);
});

test('timeline: a long name in a cause is cut between characters', () => {
  const node = new Node('b1');
  node.timeline.record({ ...FENCED, cause: `x${'😀'.repeat(10_000)}` });
  expect(node.events()[0]?.cause).toMatch(/^x(😀){200,250}\.\.\.$/u);
});

test('timeline: after the clock is set back, changes and repetitions are new events', () => {
  const node = new Node('b1');
  for (const [partition, timeMs] of [1_000_000, 5_000].entries()) {
    node.nowMs = timeMs;
    node.timeline.extend(joined([partition]));
    node.timeline.repeat({ ...FENCED, kind: 'client-throttled' }, { timeMs, lastTimeMs: timeMs, count: 1 });
  }
  expect(node.events().map(({ timeMs, lastTimeMs }) => lastTimeMs - timeMs)).toEqual([0, 0, 0, 0]);
});

test('timeline: a received event about five topics takes less than 1,800 bytes of memory', () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const heapBytes = (): number => {
    collect();
    return getHeapStatistics().used_heap_size;
  };
  const { timeline } = new Node('b1');
  const topics = [1, 2, 3, 4, 5].map((region) => ({ topic: `orders-of-sales-area-0${region}`, partitions: [0, 1] }));
  for (let count = 0; count < 1000; count++) timeline.record({ ...joined([]), topics });
  const message = EventCopies.encode(present(timeline.read(undefined).copies, 'the events'));
  const others = Array.from({ length: 10 }, () => new Node('c11'));
  const before = heapBytes();
  for (const other of others) other.timeline.merge(EventCopies.decode(message), 'broker');
  const bytes = heapBytes() - before;
  expect(bytes / others.flatMap((other) => other.events()).length).toBeLessThan(1800);
});

test.each([1, 7, 2_999])('timeline: the newest events stay when they arrive and are revised in steps of %i', (step) => {
  const node = new Node('c11');
  for (const cause of ['', 'silent']) {
    for (let count = 0; count < 3_000; count++) {
      const number = 1_000 + ((count * step) % 3_000);
      node.timeline.derive({ ...FENCED, cause }, { id: `m${number}`, timeMs: Math.floor(number / 30) });
    }
  }
  const kept = node.events().map(({ id, cause }) => `${id} ${cause}`);
  expect(kept.sort()).toEqual(Array.from({ length: 2_000 }, (_, index) => `m${2_000 + index} silent`));
});

test('timeline: a message to another node stays small, however long the timeline is', () => {
  const node = new Node('b1');
  for (let count = 0; count < 2000; count++) node.timeline.record(FENCED);
  expect(node.timeline.read(undefined).copies?.events.length).toBeLessThan(500);
  const other = new Node('b2');
  node.copyTo(other);
  expect(other.events()).toEqual(node.events());
});
