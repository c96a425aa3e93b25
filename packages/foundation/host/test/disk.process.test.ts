import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type DiskWorld, diskSuite, keyValueStoreSuite, type StoreWorld } from '@moldau/sim-host/suites';
import { expect, type MockInstance, onTestFinished, test, vi } from 'vitest';
import { isDamagedStore, NodeDisk, openLevelStore } from '../src/index.ts';

async function directory(): Promise<{ path: string; end: () => Promise<void> }> {
  const path = await mkdtemp(join(tmpdir(), 'moldau-host-'));
  return { path, end: () => rm(path, { recursive: true, force: true }) };
}

async function diskWorld(): Promise<DiskWorld> {
  const { path, end } = await directory();
  return { disk: new NodeDisk(), otherProcess: new NodeDisk(), directory: path, run: (body) => body(), end };
}

async function storeWorld(): Promise<StoreWorld> {
  const { path, end } = await directory();
  return { open: () => openLevelStore(join(path, 'store')), run: (body) => body(), end };
}

diskSuite('node disk', diskWorld);
keyValueStoreSuite('level store', storeWorld);

test.each(['EMFILE', 'ENFILE'])('node disk: a file waits for a descriptor after %s', async (code) => {
  const { path, end } = await directory();
  const open = vi.spyOn(fs.promises, 'open');
  syncBuiltinESMExports();
  onTestFinished(async () => {
    open.mockRestore();
    syncBuiltinESMExports();
    await end();
  });
  const failOnce = () => open.mockRejectedValueOnce(Object.assign(new Error('too many open files'), { code }));
  const disk = new NodeDisk();
  failOnce();
  const file = await disk.open(join(path, 'a'), { lane: 'journal', mode: 'create' });
  failOnce();
  await file.writeDurably(0, [Uint8Array.of(1)]);
  await file.writeDurably(1, [Uint8Array.of(2)]);
  await file.close();
  failOnce();
  await disk.syncDirectory(path);
  expect([...(await readFile(join(path, 'a')))]).toEqual([1, 2]);
});

test('level store: a store cannot be opened twice at a time', async () => {
  const { path, end } = await directory();
  const store = await openLevelStore(path);
  await expect(openLevelStore(path)).rejects.toMatchObject({ name: 'DiskError', code: 'ELOCKED' });
  await store.close();
  await end();
});

/** Returns a closed store that has had two runs, with one key from each. */
async function usedStore(): Promise<string> {
  const { path, end } = await directory();
  onTestFinished(end);
  for (const key of ['first', 'second']) {
    const store = await openLevelStore(path);
    await store.write([{ key, value: Uint8Array.of(1) }], { sync: true });
    await store.close();
  }
  return path;
}

test.each([
  ['empty', (file: string) => writeFile(file, '')],
  ['zeros', (file: string) => writeFile(file, new Uint8Array(16))],
  ['missing', (file: string) => rm(file)],
])('level store: a store whose CURRENT is %s opens with all its keys', async (_, damage) => {
  const path = await usedStore();
  await damage(join(path, 'CURRENT'));
  const store = await openLevelStore(path);
  expect([await store.get('first'), await store.get('second')].map((value) => value?.[0])).toEqual([1, 1]);
  await store.close();
});

test('level store: a CURRENT that names a missing manifest is rejected, and not changed', async () => {
  const path = await usedStore();
  await writeFile(join(path, 'CURRENT'), 'MANIFEST-000999\n');
  await expect(openLevelStore(path)).rejects.toMatchObject({ code: 'EIO' });
  expect(await readFile(join(path, 'CURRENT'), 'utf8')).toBe('MANIFEST-000999\n');
});

test('level store: the error of a damaged manifest has the reason of LevelDB', async () => {
  const path = await usedStore();
  const [manifest = ''] = (await readdir(path)).filter((name) => name.startsWith('MANIFEST'));
  await writeFile(join(path, manifest), '');
  const message = expect.stringContaining('Corruption');
  await expect(openLevelStore(path)).rejects.toMatchObject({ code: 'EIO', message });
});

test.each([
  ['an empty manifest', /^MANIFEST/, (file: string) => writeFile(file, '')],
  ['no manifest', /^MANIFEST/, (file: string) => rm(file)],
  ['an empty table', /ldb$/, (file: string) => writeFile(file, '')],
  ['half a table', /ldb$/, async (file: string) => writeFile(file, (await readFile(file)).subarray(0, 50))],
  ['a table of zeros', /ldb$/, async (file: string) => writeFile(file, (await readFile(file)).fill(0))],
  ['no table', /ldb$/, (file: string) => rm(file)],
])('level store: a store with %s counts as damaged, and a locked one does not', async (_, pattern, damage) => {
  const path = await usedStore();
  const holder = await openLevelStore(path);
  expect(await openLevelStore(path).catch(isDamagedStore)).toBe(false);
  await holder.close();
  for (const name of await readdir(path)) if (pattern.test(name)) await damage(join(path, name));
  const reading = openLevelStore(path).then(async (store) => {
    try {
      for await (const [key] of store.entries({ from: '', to: '~' })) await store.get(key);
    } finally {
      await store.close();
    }
  });
  await expect(reading).rejects.toSatisfy(isDamagedStore);
});

test('disk lock: a lock with an empty CURRENT is recreated', async () => {
  const { path, end } = await directory();
  const disk = new NodeDisk();
  await (await disk.lock(path)).release();
  await writeFile(join(path, 'lock', 'CURRENT'), '');
  const held = await disk.lock(path);
  await expect(new NodeDisk().lock(path)).rejects.toMatchObject({ code: 'ELOCKED' });
  await held.release();
  await end();
});

test('disk lock: the lock of a killed process is free', async () => {
  const { path, end } = await directory();
  const holder = spawn(process.execPath, [join(import.meta.dirname, 'lock-holder.ts'), path], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(holder.stdout, 'data');
  const disk = new NodeDisk();
  await expect(disk.lock(path)).rejects.toMatchObject({
    code: 'ELOCKED',
    message: expect.stringContaining('stop it first'),
  });
  holder.kill('SIGKILL');
  await once(holder, 'exit');
  await (await disk.lock(path)).release();
  await end();
});

test.each(['CURRENT', 'MANIFEST'])('disk lock: a lock with a flipped bit in %s is recreated', async (file) => {
  const { path, end } = await directory();
  const disk = new NodeDisk();
  await (await disk.lock(path)).release();
  const [name = ''] = (await readdir(join(path, 'lock'))).filter((each) => each.startsWith(file));
  const bytes = await readFile(join(path, 'lock', name));
  bytes.writeUInt8(bytes.readUInt8(10) ^ 1, 10);
  await writeFile(join(path, 'lock', name), bytes);
  const held = await disk.lock(path);
  await expect(new NodeDisk().lock(path)).rejects.toMatchObject({ code: 'ELOCKED' });
  await held.release();
  await end();
});

type Writev = (
  fd: number,
  parts: readonly Uint8Array[],
  position: number,
  done: (error: Error | null, count: number) => void,
) => void;

const realWritev: Writev = fs.writev;

function spyOnWrites(): MockInstance<Writev> {
  const writing: { writev: Writev } = fs;
  const spy = vi.spyOn(writing, 'writev');
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return spy;
}

test.each(['write', 'writeDurably'] as const)(
  '%s: goes on after short writes, and a close waits for it',
  async (how) => {
    const { path, end } = await directory();
    const file = await new NodeDisk().open(join(path, 'file'), { lane: 'journal', mode: 'create' });
    await file[how](0, [Uint8Array.of(1)]);
    // The system takes one byte at a time, and only after a close that does not wait would have ended.
    spyOnWrites().mockImplementation((fd, parts, position, done) => {
      setTimeout(() => realWritev(fd, [Buffer.concat(parts, 1)], position, done), 20);
    });
    await Promise.all([file[how](1, [Uint8Array.of(2, 3), Uint8Array.of(4)]), file.close()]);
    await expect(file[how](0, [Uint8Array.of(9)])).rejects.toMatchObject({ name: 'DiskError' });
    expect([...(await readFile(join(path, 'file')))]).toEqual([1, 2, 3, 4]);
    await end();
  },
);

test('disk lanes: bulk work does not delay the journal', async () => {
  const { path, end } = await directory();
  const disk = new NodeDisk();
  const bulk = await disk.open(join(path, 'bulk'), { lane: 'bulk', mode: 'create' });
  const journal = await disk.open(join(path, 'journal'), { lane: 'journal', mode: 'create' });
  // The lanes decide when a write starts. When it ends depends on how the system schedules the threads.
  const writev = spyOnWrites();
  const block = new Uint8Array(64 * 1024);
  const frame = new Uint8Array(64 * 1024);
  const tasks = Array.from({ length: 200 }, (_, index) => bulk.write(index * 65_536, [block]));
  tasks.push(journal.write(0, [frame]));
  await Promise.all(tasks);
  const started = writev.mock.calls.map(([, parts]) => (parts[0] === frame ? 'journal' : 'bulk'));
  expect(started.slice(0, 100)).toContain('journal');
  await bulk.close();
  await journal.close();
  await end();
});

test('directory sync: concurrent callers share a sync, unless it has already started', async () => {
  const { path, end } = await directory();
  const disk = new NodeDisk();
  const first = disk.syncDirectory(path);
  expect(disk.syncDirectory(path)).toBe(first);
  await Promise.resolve();
  const second = disk.syncDirectory(path);
  expect(second).not.toBe(first);
  await Promise.all([first, second]);
  expect(disk.syncDirectory(path)).not.toBe(second);
  await end();
});
