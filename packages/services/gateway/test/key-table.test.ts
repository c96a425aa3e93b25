import { describe, expect, test } from 'vitest';
import { KEY_KEPT_MS, type KeyEvent, KeyTable } from '../src/idempotency/key-table.ts';

/** Applies events such as `claim k ann`, the last one at `lastMs`. */
function tableOf(events: readonly string[], lastMs = 0): KeyTable {
  const table = new KeyTable(2);
  for (const [offset, event] of events.entries()) {
    const [kind, key = '', owner = ''] = event.split(' ');
    const timeMs = offset === events.length - 1 ? lastMs : 0;
    table.apply({ kind: kind as KeyEvent['kind'], key, owner, digest: '' }, { offset, timeMs });
  }
  return table;
}

describe('idempotency keys', () => {
  test.for([
    [['claim k a', 'claim k b'], { owner: 'a', receiptOffset: undefined }],
    [['claim k a', 'claim k b', 'release k b'], { owner: 'a' }],
    [['claim k a', 'claim k b', 'release k a', 'claim k c'], { owner: 'c' }],
    [['claim k a', 'receipt k a', 'claim k b', 'release k a'], { owner: 'a', receiptOffset: 1 }],
    [['claim k b', 'receipt k a'], { owner: 'a', receiptOffset: 1 }],
  ] as const)('the first claim owns a key: %j', ([events, state]) => {
    expect(tableOf(events).get('k', 0)).toMatchObject(state);
  });

  test('a key is free again after a day', () => {
    const events = ['claim k a', 'receipt k a', 'claim k b'];
    expect(tableOf(events, KEY_KEPT_MS - 1).get('k', KEY_KEPT_MS - 1)?.owner).toBe('a');
    expect(tableOf(events, KEY_KEPT_MS).get('k', KEY_KEPT_MS)?.owner).toBe('b');
  });

  test('a full table forgets its oldest key, and released keys take no room', () => {
    const table = tableOf(['claim 1 a', 'claim 2 a', 'claim 3 a', 'release 3 a', 'claim 4 a', 'claim 5 a']);
    expect(['1', '2', '3', '4', '5'].filter((key) => table.get(key, 0))).toEqual(['4', '5']);
  });
});
