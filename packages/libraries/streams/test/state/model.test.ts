import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromBinary, toBinary } from '../../src/state/binary.ts';
import { LocalStateDirectory } from '../../src/state/local-state-directory.ts';
import { memoryDatabases } from '../../src/state/memory-databases.ts';
import type { Change } from '../../src/state/task-state.ts';
import type { ByteStore } from '../../src/task/byte-store.ts';
import { collected, ORDERED, statePorts } from './ports.ts';

const KEY_COUNT = 200;
const index = fc.nat(KEY_COUNT);
const run = { from: index, count: fc.nat(80), stride: fc.constantFrom(1, 1, 7) };
const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constantFrom('put', 'put', 'delete'), ...run }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('drain', 'commit', 'commit', 'rollback', 'reopen') }) },
);
const bound = fc.option(index, { nil: undefined });
const query = fc.record({ start: bound, end: bound, isReversed: fc.boolean(), countMax: fc.nat(KEY_COUNT) });

test('task state: equals sorted arrays after any writes, commits and rollbacks, and so does its changelog', async () => {
  // Long keys make a tree of several levels out of few.
  const cases = [fc.constantFrom(0, 900), fc.array(fc.tuple(step, query), { maxLength: 30, size: 'max' })] as const;
  const property = fc.property(...cases, async (padding, steps) => {
    const keys = Array.from({ length: KEY_COUNT + 1 }, (_, at) =>
      at === 0 ? new Uint8Array() : fromBinary(String.fromCharCode(at + 50).padEnd(at % 3 ? padding : 0, '\0')),
    );
    const keyOf = (at: number) => keys[at] ?? new Uint8Array();
    const indexOf = (key: Uint8Array) => (key[0] ?? 50) - 50;
    const directory = new LocalStateDirectory(memoryDatabases('id'), statePorts());
    const standby = await directory.open('standby', [ORDERED]);
    let state = await directory.open('active', [ORDERED]);
    let current = new Map<number, number>();
    let drained = new Map(current);
    let committed = new Map(current);
    let transaction: Change[] = [];
    let writing = Promise.resolve();

    for (const [number, [action, { start, end, isReversed, countMax }]] of steps.entries()) {
      if ('from' in action) {
        for (let count = 0; count < action.count; count++) {
          const at = (action.from + count * action.stride) % keys.length;
          if (action.kind === 'put') {
            state.store('windows').put(keyOf(at), Uint8Array.of(number));
            current.set(at, number);
          } else {
            state.store('windows').delete(keyOf(at));
            current.delete(at);
          }
        }
      } else if (action.kind === 'drain' || (action.kind === 'commit' && isReversed)) {
        const changes = state.drain().get('windows') ?? [];
        expect(new Set(changes.map(({ key }) => toBinary(key))).size).toBe(changes.length);
        transaction.push(...changes);
        drained = new Map(current);
      }
      if (action.kind === 'commit') {
        await writing;
        await standby.restore('windows', transaction, BigInt(number));
        writing = state.commit(new Map([['windows', BigInt(number)]]));
        committed = new Map(drained);
        transaction = [];
      } else if (action.kind === 'rollback' || action.kind === 'reopen') {
        if (action.kind === 'rollback') state.rollback();
        else state = await state.close().then(() => directory.open('active', [ORDERED]));
        current = new Map(committed);
        drained = new Map(committed);
        transaction = [];
        expect(state.bufferedBytes).toBe(0);
      }

      const check = (store: Pick<ByteStore, 'get' | 'range'>, model: Map<number, number>) => {
        const sorted = [...model].filter(([at]) => at >= (start ?? 0) && at < (end ?? keys.length));
        sorted.sort(([a], [b]) => (isReversed ? b - a : a - b));
        const [first, last] = [start, end].map((at) => (at === undefined ? undefined : keyOf(at)));
        const found = store.range({ start: first, end: last, isReversed }, countMax);
        expect(found.map(([key, value]) => [indexOf(key), value[0]]).join()).toBe(sorted.slice(0, countMax).join());
        expect(store.get(keyOf(countMax))?.[0]).toBe(model.get(countMax));
      };
      check(state.store('windows'), current);
      check(state.committed('windows'), committed);
      check(standby.store('windows'), committed);
      expect(state.checkpoint).toEqual(standby.checkpoint);
    }
  });
  await fc.assert(property, { numRuns: 40 });
});

test('task state: a large store is scanned in order, and keeps no pages when its keys have expired', async () => {
  const databases = memoryDatabases('id');
  const state = await new LocalStateDirectory(databases, statePorts()).open('task', [ORDERED]);
  const keys = Array.from({ length: 10_000 }, (_, at) => fromBinary(`${(at * 7919) % 10_000}`));
  for (const [offset, value] of [Uint8Array.of(1), null].entries()) {
    const records = keys.map((key) => ({ key, value }));
    await state.restore('windows', records, BigInt(offset));
    const expected = value === null ? '' : keys.map(toBinary).sort().join();
    const scanned = await collected(state.committed('windows').scan(new Uint8Array()));
    for (const entries of [scanned, state.store('windows').range({}, 20_000)]) {
      expect(entries.map(([key]) => toBinary(key)).join()).toBe(expected);
    }
  }
  const [name = ''] = await databases.list();
  const left = await collected((await databases.open(name)).entries({ start: '', end: '\xff' }));
  expect(left.map(([key]) => key)).toEqual(['format', 'h/2', 'p/windows/last']);
});
