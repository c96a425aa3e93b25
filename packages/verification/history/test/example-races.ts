/** Short races for one key, which every checker must judge alike. Most bad ones differ from a good one in one detail. */
import type { KeyOperation, KeyWrite } from '../src/index.ts';

interface ExampleRace {
  readonly name: string;
  readonly isLinearizable: boolean;
  readonly operations: readonly KeyOperation[];
  readonly log: readonly KeyWrite[];
}

/**
 * @param calls each as `CALLED-RETURNED KIND[/SINCE] OUTCOME VALUES...`, where `-` is a tombstone
 * @param written the indexes of the calls whose records the log has, in its order
 */
function race(
  verdict: 'good' | 'bad',
  name: string,
  written: readonly number[],
  ...calls: readonly string[]
): ExampleRace {
  const operations = calls.map((text, index): KeyOperation => {
    const [times = '', call = '', outcome, ...values] = text.split(' ');
    const [[calledAt = 0, returnedAt = 0], [kind, since = null]] = [times.split('-').map(Number), call.split('/')];
    const words = { kind, outcome } as Pick<KeyOperation, 'kind' | 'outcome'>;
    const sent = values.map((value) => (value === '-' ? null : value));
    return { id: String(index), key: 'k', hasHistory: true, ...words, since, values: sent, calledAt, returnedAt };
  });
  const log = written
    .flatMap(
      (index) => operations[index]?.values.map((value) => ({ key: 'k', operationId: String(index), value })) ?? [],
    )
    .map((write, offset) => ({ ...write, version: `${offset}@0` }));
  return { name, isLinearizable: verdict === 'good', operations, log };
}

const A = '1-2 append ok a';

// biome-ignore format: one race in a line
export const EXAMPLE_RACES: readonly ExampleRace[] = [
  race('good', 'an old value beside the write', [0, 1], A, '3-6 append/a ok b', '4-5 get ok a'),
  race('bad', 'a stale read', [0, 1], A, '3-4 append/a ok b', '5-6 get ok a'),
  race('bad', 'a read that goes back', [0, 1], A, '3-9 append/a ok b', '4-5 get ok b', '6-7 get ok a'),
  race('bad', 'a read from the future', [0, 1], A, '5-6 append/a ok b', '3-4 get ok b'),
  race('good', 'one winner', [0, 1], A, '3-6 append/a ok b', '4-5 append/a conflict c'),
  race('bad', 'two winners', [0, 1, 2], A, '3-6 append/a ok b', '4-5 append/a ok c'),
  race('bad', 'a false conflict', [0], A, '3-4 append/a conflict b'),
  race('bad', 'a conflict with its own first attempt', [0, 1], A, '3-4 append/a conflict b', '5-6 get ok b'),
  race('bad', 'a version that no record has', [0, 1], A, '3-4 append/0@1 ok b'),
  race('bad', 'a lost append', [0], A, '3-4 append/a ok b', '5-6 get ok a'),
  race('good', 'an unknown append that comes late', [0, 1], A, '3-4 append/a unknown b', '5-6 get ok a', '7-8 get ok b'),
  race('good', 'an unknown append that never comes', [0, 2], A, '3-4 append/a unknown b', '5-6 send ok c', '7-8 get ok c'),
  race('bad', 'an unknown append that ignores its condition', [0, 1], A, '3-4 append unknown b', '5-6 get ok b'),
  race('bad', 'a failed append that is read', [0, 1], A, '3-4 append/a failed b', '5-6 get ok b'),
  race('bad', 'a read within an append', [0], '1-4 append ok a b', '2-3 get ok a'),
  race('good', 'a history after a tombstone', [0, 1], A, '3-4 append/a ok - b c', '5-6 history ok b c', '7-8 history/b ok c', '7-9 history/a conflict'),
  race('bad', 'an erased history', [0, 1], A, '3-4 append/a ok - b', '5-6 history ok a b'),
  race('bad', 'a history with a gap', [0, 1], A, '3-4 append/a ok b c', '5-6 history ok a c'),
  race('bad', 'a false conflict of a history', [0], A, '3-4 history/a conflict'),
  race('good', 'a deleted key that is new again', [0, 1, 2], A, '3-4 send ok -', '5-6 append ok b'),
  race('bad', 'a key that is new twice', [0, 1], A, '3-4 append ok b'),
];
