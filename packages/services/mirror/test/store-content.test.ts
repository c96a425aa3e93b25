import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { StoreContent, type StoredRecord } from '../src/link/store-content.ts';

const KEY = 'acls/dr';

function contentOf(records: readonly StoredRecord[]): StoreContent {
  const content = new StoreContent();
  for (const record of records) content.apply(record);
  return content;
}

test('store content: a write counts if its writer had the last version, however much compaction has dropped before it', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const random = new SimRandom(seed);
    const log: StoredRecord[] = [];
    let version = -1;
    for (let offset = 0; offset < 10; offset++) {
      const lag = random.uint32() % 5;
      const condition = lag === 4 ? undefined : contentOf(log.slice(0, Math.max(0, offset - lag))).conditionFor(KEY);
      log.push({ key: KEY, value: Uint8Array.of(offset), offset, condition });
      if (condition === undefined || condition.replacedOffset === version) version = offset;
      for (let start = 0; start <= version; start++)
        expect(contentOf(log.slice(start)).values.get(KEY)?.[0], `seed ${seed}, from ${start}`).toBe(version);
    }
  }
});

test('store content: a reader who knows a deletion accepts a writer who came after its compaction', () => {
  const deletion = { key: KEY, value: null, offset: 0, condition: undefined };
  const other = { key: 'link/dr', value: Uint8Array.of(1), offset: 1, condition: undefined };
  const write = { key: KEY, value: Uint8Array.of(2), offset: 2, condition: contentOf([other]).conditionFor(KEY) };
  expect(contentOf([deletion, other, write]).version(KEY)).toBe(2);
});
