import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TableRows } from '../../src/keys/table/table-rows.ts';
import { TableWatcher } from '../../src/keys/table/table-watcher.ts';

const KEYS = [...'abcd'];
const STEPS = fc.array(fc.tuple(fc.constantFrom('set', 'set', 'delete', 'read'), fc.constantFrom(...KEYS)), {
  size: 'large',
});

test('table watcher: however slow it is, it arrives at the rows of the table with a bounded backlog', () =>
  fc.assert(
    fc.asyncProperty(STEPS, async (steps) => {
      const rows = new TableRows<string, number>('t', Infinity);
      const watcher = new TableWatcher(rows.watchers, undefined, undefined);
      const copy = new Map<string, number>();
      // Two rows fill the backlog.
      const set = (key: string, value: number): void => {
        const record = { value, version: '', partition: 0, offset: 0n, timestamp: 0, headers: [] };
        rows.apply([[key, { key, record, bytes: 2 ** 23 }]]);
      };
      const read = async (): Promise<void> => {
        const { value: event } = await watcher.next();
        if (event.type === 'delete') expect(copy.delete(event.key)).toBe(true);
        else {
          expect(event.row.value).toBeGreaterThan(copy.get(event.key) ?? -1);
          copy.set(event.key, event.row.value);
        }
      };
      const values = () => new Map([...rows.byId].map(([key, { record }]) => [key, record.value]));
      for (const [index, [kind, key]] of steps.entries()) {
        if (kind === 'delete') rows.apply([[key, undefined]]);
        else set(key, index);
        if (kind === 'read') await read();
      }
      set('end', steps.length);
      let readCount = 0;
      for (; !copy.has('end'); readCount++) await read();
      expect(copy).toEqual(values());
      expect(readCount).toBeLessThanOrEqual(2 * KEYS.length + 1);
    }),
  ));
