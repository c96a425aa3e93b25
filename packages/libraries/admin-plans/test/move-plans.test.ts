import { expect, test } from 'vitest';
import { planBalance, planCancel, planDrain, planMoves } from '../src/index.ts';
import { broker, topic } from './descriptions.ts';

const FIRST = { topic: 't', partition: 0 };
const BROKERS = [broker(1), broker(2), broker(3), broker(4, { cordoned: true })];
const ON_1_AND_2 = [topic({ replicas: [1, 2] })];

test('move plans: given replicas are taken as they are, and an unchanged partition is left out', () => {
  const cluster = { brokers: BROKERS, topics: ON_1_AND_2 };
  expect(planMoves(cluster, [FIRST], { replicas: [3, 1] })).toEqual([
    { ...FIRST, topicId: 'id', from: [1, 2], to: [3, 1], adding: [3], removing: [2] },
  ]);
  expect(planMoves(cluster, [FIRST], { replicas: [1, 2] })).toEqual([]);
});

test.each([
  [{ replicas: [1, 9] }, 'there is no broker 9'],
  [{ replicas: [1, 1] }, 'broker 1 is given twice'],
  [{ replicas: [1, 5] }, 'broker 5 is not running'],
  [{ replicas: [1, 4] }, 'broker 4 is cordoned'],
  [{ replicationFactor: 4 }, 't/0 needs more brokers'],
])('move plans: %j is rejected', (wish, message) => {
  const brokers = [...BROKERS, broker(5, { fenced: true })];
  expect(() => planMoves({ brokers, topics: ON_1_AND_2 }, [FIRST], wish)).toThrow(message);
});

test('move plans: a drain moves only the replicas of its broker, and none to a cordoned one', () => {
  const topics = [topic({ replicas: [1, 2] }, { replicas: [2, 3] })];
  expect(planDrain({ brokers: BROKERS, topics }, 1)).toMatchObject([{ ...FIRST, adding: [3], removing: [1] }]);
});

test('move plans: a demoted broker can be drained, but gets no replica', () => {
  const brokers = [broker(1), broker(2, { demotedFor: 'it hangs' }), broker(3)];
  const on = (...replicas: number[]) => ({ brokers, topics: [topic({ replicas })] });
  expect(planDrain(on(2, 3), 2)).toMatchObject([{ adding: [1] }]);
  expect(() => planDrain(on(1, 3), 1)).toThrow('broker 2 is demoted');
  expect(() => planBalance(on(1), { partitions: new Map(), spaces: new Map(), gaps: [] })).toThrow('2 is demoted');
});

test('move plans: a balance gives each broker its share, and is rejected while a broker with replicas is down', () => {
  const topics = [topic({ replicas: [1] }, { replicas: [1] }, { replicas: [1] })];
  const partitions = new Map([0, 1, 2].map((at) => [`t/${at}`, { bytes: 1000, bytesIn: 0, bytesOut: 0 }]));
  const loads = { partitions, spaces: new Map(), gaps: [] };
  expect(
    planBalance({ brokers: BROKERS, topics }, loads)
      .moves.flatMap(({ to }) => to)
      .sort(),
  ).toEqual([2, 3]);
  expect(() => planBalance({ brokers: BROKERS.slice(1), topics }, loads)).toThrow('broker 1 is not running');
  const spaces = new Map([1, 2, 3].map((id) => [id, { capacityBytes: 1e9, roomBytes: id === 3 ? 999 : 1e9 }]));
  expect(() => planBalance({ brokers: BROKERS, topics }, { ...loads, spaces })).toThrow(
    'broker 3 lacks the disk space',
  );
});

test('move plans: a cancellation returns a moving partition to its original replicas', () => {
  const topics = [topic({ replicas: [3, 1, 2], addingReplicas: [3], removingReplicas: [2] }, { replicas: [1, 2] })];
  expect(planCancel(topics, [FIRST, { topic: 't', partition: 1 }])).toEqual([
    { ...FIRST, topicId: 'id', from: [3, 1], to: [1, 2], adding: [], removing: [3] },
  ]);
});
