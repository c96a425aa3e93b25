import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PureAbortController, utf8Decode, utf8Encode } from '@moldau/base';
import { Level } from 'level';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openLevelDatabases, openStateDirectory } from '../../src/node/level-databases.ts';
import { StateCorruptError, StateLayoutError, type TaskState } from '../../src/state/task-state.ts';
import type { ByteStore } from '../../src/task/byte-store.ts';
import { collected, ORDERED, PLAIN, statePorts } from './ports.ts';

const TASK = 'orders/../0';
const STORES = [ORDERED, PLAIN];

function setUp() {
  const path = mkdtempSync(join(tmpdir(), 'moldau-state-'));
  const ports = statePorts();
  onTestFinished(() => rmSync(path, { recursive: true }));
  const open = async () => {
    const directory = await openStateDirectory(path, ports);
    onTestFinished(() => directory.close());
    return directory;
  };
  const file = (pattern: RegExp) => {
    const names = readdirSync(join(path, 'tasks'), { recursive: true, encoding: 'utf8' });
    return join(path, 'tasks', names.find((name) => pattern.test(name)) ?? 'missing');
  };
  return { path, ports, open, file };
}

function write(state: TaskState, key: string, value: string, offset: bigint): Promise<void> {
  for (const { name } of STORES) state.store(name).put(utf8Encode(key), utf8Encode(value));
  state.drain();
  return state.commit(new Map(STORES.map(({ name }) => [name, offset])));
}

async function contentOf(state: TaskState): Promise<string[]> {
  const entries = await collected(state.committed('counts').scan(new Uint8Array()));
  return entries.map((entry) => entry.map(utf8Decode).join('='));
}

function flipBit(file: string, text: string): void {
  const bytes = readFileSync(file);
  const at = bytes.indexOf(text);
  bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
  writeFileSync(file, bytes);
}

describe('state directory', () => {
  test('keeps its id and committed data across a restart, and has one user at a time', async () => {
    const { open } = setUp();
    const first = await open();
    const state = await first.open(TASK, STORES);
    await write(state, 'ä', '', 7n);
    state.store('counts').put(utf8Encode('aborted'), utf8Encode('x'));
    state.drain();
    await expect(open()).rejects.toThrow('another process uses this directory');
    await first.close();

    const second = await open();
    expect(second.instanceId).toBe(first.instanceId);
    expect(second.checkpoints().get(TASK)?.get('counts')).toBe(7n);
    expect(await contentOf(await second.open(TASK, STORES))).toEqual(['ä=']);
  });

  test('keeps the marks of all logs across a restart, until the task writes itself', async () => {
    const { open, file } = setUp();
    const first = await open();
    const mark = { cleanOffset: 50, currentAtMs: 1_000 };
    await (await first.open(TASK, STORES)).restore('counts', [], 7n, 0, new Map([['counts', mark]]));
    await first.close();
    expect(readFileSync(file(/\.log$/), 'latin1')).toContain(
      '"marks":[["counts","7",{"cleanOffset":50,"currentAtMs":1000}]]',
    );
    const state = await (await open()).open(TASK, STORES);
    expect([state.markOf('counts'), state.markOf('windows')]).toEqual([mark, undefined]);
    await write(state, 'a', '', 60n);
    expect(state.markOf('counts')).toBeUndefined();
  });

  test('opens the sample of format 1', async () => {
    const { path, open, ports } = setUp();
    cpSync(join(import.meta.dirname, 'format-1'), path, { recursive: true });
    const state = await (await open()).open('sample-0', STORES);
    expect(ports.events).toEqual([]);
    expect(Object.fromEntries(state.checkpoint)).toEqual({ windows: 100n, counts: 1n });
    expect(await contentOf(state)).toEqual(['ann=3']);
    const keys = state.store('windows').range({}, 1000);
    expect(keys.map(([key]) => key[0])).toEqual(Array.from({ length: 100 }, (_, at) => at));
  });

  test.each([
    ['a new store', [...STORES, { ...PLAIN, name: 'new' }], ['a=1']],
    ['a store less', [PLAIN], []],
    ['a changelog that was created again', [{ ...ORDERED, layout: 'other', changelogId: 'new' }, PLAIN], []],
  ])('keeps only the state that fits: %s', async (_, stores, content) => {
    const directory = await setUp().open();
    const before = await directory.open(TASK, STORES);
    await write(before, 'a', '1', 1n);
    await before.close();
    const state = await directory.open(TASK, stores);
    expect(await contentOf(state)).toEqual(content);
    expect(state.checkpoint.has('counts')).toBe(content.length > 0);
  });

  test('rejects another layout of the same changelog, and keeps the state', async () => {
    const directory = await setUp().open();
    const state = await directory.open(TASK, STORES);
    await write(state, 'a', '1', 1n);
    await state.close();
    await expect(directory.open(TASK, [{ ...ORDERED, layout: 'window:2' }, PLAIN])).rejects.toThrow(StateLayoutError);
    expect(await contentOf(await directory.open(TASK, STORES))).toEqual(['a=1']);
  });

  test('deletes only the tasks that have been idle for long enough', async () => {
    const { path, open, ports } = setUp();
    const directory = await open();
    for (const task of ['early', 'late', 'open']) {
      const state = await directory.open(task, STORES);
      await write(state, 'a', '1', 1n);
      ports.time.ms += 1000;
      if (task !== 'open') await state.close();
    }
    await directory.clean(2000);
    expect([...directory.checkpoints().keys()]).toEqual(['late', 'open']);
    expect(readdirSync(join(path, 'tasks'))).toHaveLength(2);
  });

  test('sets discarded state aside, where neither a restart nor half a load replaces it', async () => {
    const { open } = setUp();
    const first = await open();
    const before = await first.open(TASK, STORES);
    await write(before, 'a', 'whole', 9n);
    await before.close();
    const stores = STORES.map((store) => ({ ...store, changelogId: 'new' }));
    await write(await first.open(TASK, stores), 'a', 'half', 1n);
    await first.close();
    const state = await (await open()).open(TASK, stores);
    await state.wipe();
    expect(await contentOf(state)).toEqual([]);
    const level = new Level<string, Buffer>(state.discardedPath ?? '', { valueEncoding: 'buffer' });
    const stored = await level.get('d/counts/a');
    await level.close();
    expect(stored.subarray(0, -4).toString()).toBe('whole');
    rmSync(level.location, { recursive: true });
    await state.removeDiscarded();
    expect(state.discardedPath).toBeUndefined();
  });

  test('deletes discarded state with its task, and what a crash has left of a deletion', async () => {
    const { path, open, ports } = setUp();
    const first = await open();
    for (const task of ['gone', 'idle', 'open']) {
      const state = await first.open(task, STORES);
      await write(state, 'a', '1', 1n);
      await state.wipe();
    }
    await first.close();
    mkdirSync(join(path, 'discarded', 'half.01234567.deleted'));
    const second = await open();
    const keptAfter = async (ms: number) => {
      ports.time.ms += ms;
      await second.clean(2000);
      return readdirSync(join(path, 'discarded'))
        .map((name) => name.slice(0, 4))
        .sort();
    };
    expect(await keptAfter(1000)).toEqual(['gone', 'idle', 'open']);
    await second.open('open', STORES);
    await (await second.open('idle', STORES)).close();
    expect(await keptAfter(1000)).toEqual(['idle', 'open']);
    expect(await keptAfter(1000)).toEqual(['open']);
  });

  test.each([0, 60_000])('removes a deleted row from its files after a week, beside %s others', async (count) => {
    const { path, open, ports } = setUp();
    // LevelDB compresses its tables, and leaves a text without repetitions as it is.
    const secret = 'Qx7Zk2Vw9Jp4';
    const hasSecret = () =>
      readdirSync(path, { recursive: true, withFileTypes: true }).some(
        (each) =>
          each.isFile() && each.name !== 'LOCK' && readFileSync(join(each.parentPath, each.name)).includes(secret),
      );
    const passDays = (days: number) => {
      ports.time.ms += days * 24 * 3_600_000;
    };
    const first = await open();
    const before = await first.open(TASK, [PLAIN]);
    const commit = (change: (store: ByteStore) => void, offset: bigint) => {
      change(before.store(PLAIN.name));
      before.drain();
      return before.commit(new Map([[PLAIN.name, offset]]));
    };
    await commit((store) => {
      for (let row = 0; row < count; row++) store.put(utf8Encode(`${row}`), utf8Encode('v'));
      store.put(utf8Encode('ann'), utf8Encode(secret));
    }, 1n);
    await commit((store) => store.delete(utf8Encode('ann')), 2n);
    passDays(6);
    await first.compact(new PureAbortController());
    expect(hasSecret()).toBe(true);
    if (count > 0) await first.close();
    const second = count > 0 ? await open() : first;
    const after = count > 0 ? await second.open(TASK, [PLAIN]) : before;
    passDays(1);
    await second.compact(new PureAbortController());
    expect(hasSecret()).toBe(false);
    const rows = Array.from({ length: count }, (_, row) => after.store(PLAIN.name).get(utf8Encode(`${row}`)));
    expect(rows.every(Boolean)).toBe(true);
  });

  test('closes a task during its compaction', async () => {
    const { open, ports } = setUp();
    const directory = await open();
    const state = await directory.open(TASK, STORES);
    await write(state, 'a', '1', 1n);
    ports.time.ms += 7 * 24 * 3_600_000;
    const compacting = directory.compact(new PureAbortController());
    await new Promise(setImmediate);
    await Promise.all([state.close(), compacting]);
    expect(await contentOf(await directory.open(TASK, STORES))).toEqual(['a=1']);
  });

  type Setup = ReturnType<typeof setUp>;
  test.each<[string, (setup: Setup) => unknown]>([
    ['the first write is lost', ({ file }) => flipBit(file(/\.log$/), 'value-0')],
    ['a write in the middle is lost', ({ file }) => flipBit(file(/\.log$/), 'value-2')],
    ['its manifest is missing', ({ file }) => rmSync(file(/MANIFEST/))],
    ['its manifest is damaged', ({ file }) => flipBit(file(/MANIFEST/), 'leveldb')],
    [
      'it has a newer format',
      async ({ path, ports }) => {
        const databases = await openLevelDatabases(path, ports.random);
        const database = await databases.open((await databases.list()).join());
        await database.write([['format', utf8Encode('2')]]);
        await database.close();
        await databases.close();
      },
    ],
  ])('discards a task if %s', async (_, damage) => {
    const setup = setUp();
    const first = await setup.open();
    const before = await first.open(TASK, STORES);
    // LevelDB skips the rest of a damaged block of 32 KiB in its log, and continues after it.
    for (let at = 0; at < 5; at++) await write(before, `${at}`, `value-${at}`.padEnd(20_000), BigInt(at));
    await first.close();
    await damage(setup);
    const state = await (await setup.open()).open(TASK, STORES);
    expect(setup.ports.events).toEqual(['streams.state_unreadable']);
    expect([state.checkpoint.size, await contentOf(state)]).toEqual([0, []]);
  });

  test('commits nothing after a damaged value was read, until the task is wiped', async () => {
    const { open, file } = setUp();
    const first = await open();
    await write(await first.open(TASK, STORES), 'a', 'the-value', 1n);
    await first.close();
    const second = await open();
    flipBit(file(/\.ldb$/), 'the-value');
    const state = await second.open(TASK, STORES);
    const store = state.store('counts');
    expect(() => store.get(utf8Encode('a'))).toThrow(StateCorruptError);
    expect(() => state.drain()).toThrow(StateCorruptError);
    await expect(state.commit(new Map())).rejects.toThrow(StateCorruptError);

    await state.wipe();
    expect(state.checkpoint.size).toBe(0);
    await state.restore('counts', [{ key: utf8Encode('a'), value: utf8Encode('restored') }], 1n);
    expect(store.get(utf8Encode('a'))).toEqual(utf8Encode('restored'));
  });
});
