import { randomBytes } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DiskLock } from '@moldau/base';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Lane } from '../src/disk-lanes.ts';
import { isExt4OrXfs } from '../src/file-systems.ts';
import { GradualRemoval, STEP_BYTES } from '../src/gradual-removal.ts';
import { NodeDisk } from '../src/node-disk.ts';
import { PLATFORM, platformOf } from '../src/platform.ts';

const BLOCK = 4096;
const LARGE_BYTES = 3 * STEP_BYTES + 1;
const disk = new NodeDisk();
let directory = '';
let path = '';
let lock: DiskLock;
const failures: string[] = [];
const onRemovalFailed = ({ message }: Error): void => void failures.push(message);

beforeEach(async () => {
  directory = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'moldau-disk-')));
  path = join(directory, 'file');
  lock = await disk.lock(directory, { usesDirectIo: true, onRemovalFailed });
});

afterEach(async () => {
  await lock.release();
  fs.rmSync(directory, { recursive: true });
  expect(failures.splice(0)).toEqual([]);
});

/** Returns the flags of this process's descriptors of the file, also if it is removed. */
function openFlags(): number[] {
  return fs
    .readdirSync('/proc/self/fd')
    .filter((fd) => fs.existsSync(`/proc/self/fdinfo/${fd}`) && fs.readlinkSync(`/proc/self/fd/${fd}`).startsWith(path))
    .map((fd) =>
      Number.parseInt(/flags:\s+(\d+)/.exec(fs.readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8'))?.[1] ?? '', 8),
    );
}

function createLarge(name = path): void {
  fs.writeFileSync(name, '');
  fs.truncateSync(name, LARGE_BYTES);
}

test('a directory on another system offers no direct I/O', async () => {
  fs.mkdirSync(path);
  const other = await new NodeDisk(platformOf({ platform: 'darwin', arch: 'arm64' })).lock(path, {
    usesDirectIo: true,
  });
  await other.release();
  expect(other.directIoBlockBytes).toBeUndefined();
});

describe.runIf(await isExt4OrXfs(tmpdir(), PLATFORM))('a directory on ext4 or XFS', () => {
  test.each([
    [1, true],
    [200, true],
    [5_000, false],
  ])('syncs a write of %i blocks, with direct I/O if the memory suffices', async (blocks, isDirect) => {
    expect(lock.directIoBlockBytes).toBe(BLOCK);
    const bytes = randomBytes(blocks * BLOCK);
    const file = await disk.open(path, { lane: 'journal', mode: 'create' });
    await file.truncate(bytes.length);
    await file.writeDurably(0, [bytes.subarray(0, 0), bytes.subarray(0, 77), bytes.subarray(77)], 'direct');
    const syncing = openFlags().filter((flags) => (flags & fs.constants.O_DSYNC) !== 0);
    await file.close();
    expect(syncing.map((flags) => (flags & fs.constants.O_DIRECT) !== 0)).toEqual([isDirect]);
    expect(fs.readFileSync(path).equals(bytes)).toBe(true);
    expect(openFlags()).toEqual([]);
  });

  test('keeps one descriptor for durable writes, although they change their way', async () => {
    const file = await disk.open(path, { lane: 'journal', mode: 'create' });
    await file.truncate(BLOCK);
    for (const io of ['direct', undefined, 'direct'] as const) {
      const bytes = randomBytes(BLOCK);
      await file.writeDurably(0, [bytes], io);
      expect([fs.readFileSync(path).equals(bytes), openFlags().length]).toEqual([true, 2]);
    }
    await file.close();
    expect(openFlags()).toEqual([]);
  });

  test('shows each write to a reader that had the block in the page cache', async () => {
    const writer = await disk.open(path, { lane: 'journal', mode: 'create' });
    const reader = await disk.open(path, { lane: 'read', mode: 'existing' });
    await writer.truncate(400 * BLOCK);
    const found = Buffer.alloc(2 * BLOCK);
    for (let block = 0; block < 300; block++) {
      const bytes = randomBytes(found.length);
      await Promise.all([writer.writeDurably(block * BLOCK, [bytes], 'direct'), reader.read(block * BLOCK, found)]);
      await reader.read(block * BLOCK, found);
      expect(found.equals(bytes)).toBe(true);
    }
    // The memory for direct I/O has not run out.
    expect(openFlags().filter((flags) => (flags & fs.constants.O_DIRECT) !== 0)).toHaveLength(1);
    expect(openFlags()).toHaveLength(3);
    await Promise.all([writer.close(), reader.close()]);
  });

  test.each(['removeFile', 'removeDirectory'] as const)('frees a large file after %s has returned', async (remove) => {
    createLarge();
    await disk[remove](path);
    expect([fs.existsSync(path), openFlags().length]).toEqual([false, 1]);
    await expect.poll(openFlags, { timeout: 20_000 }).toEqual([]);
  });

  test('frees all removed files before its lock is released', async () => {
    createLarge();
    await disk.removeFile(path);
    await lock.release();
    expect(openFlags()).toEqual([]);
  });

  test('leaves a removed file whole for its reader, and for its other names', async () => {
    for (const link of [fs.linkSync, fs.symlinkSync]) {
      createLarge(`${path}.backup`);
      expect(await disk.hasOtherNames(`${path}.backup`)).toBe(false);
      link(`${path}.backup`, path);
      expect(await disk.hasOtherNames(path)).toBe(true);
      await disk.removeFile(path);
      expect([fs.statSync(`${path}.backup`).size, openFlags().length]).toEqual([LARGE_BYTES, 0]);
    }
    createLarge();
    const reader = await disk.open(path, { lane: 'read', mode: 'existing' });
    await disk.removeFile(path);
    await lock.release();
    expect(await reader.size()).toBe(LARGE_BYTES);
    await reader.close();
  });

  test('frees a file at once if many wait, or if it is large beside the free space', async () => {
    const gate = new EventEmitter();
    const opened = once(gate, 'open');
    const removal = new GradualRemoval(directory, { run: (task) => opened.then(task) }, onRemovalFailed);
    createLarge();
    await removal.remove(path, Number.MAX_SAFE_INTEGER, () => false);
    expect(openFlags()).toEqual([]);
    for (let count = 0; count < 40; count++) {
      createLarge();
      await removal.remove(path, STEP_BYTES, () => false);
    }
    expect(openFlags()).toHaveLength(16);
    gate.emit('open');
    await removal.close();
  });

  test('reports each failure to free a file, without a further call', async () => {
    const sick: Lane = { run: (task) => task().then(() => Promise.reject(new Error('sick'))) };
    const removal = new GradualRemoval(directory, sick, onRemovalFailed);
    for (let count = 0; count < 20; count++) {
      createLarge();
      await removal.remove(path, LARGE_BYTES, () => false);
      await expect.poll(() => failures.length, { interval: 2, timeout: 10_000 }).toBe(1);
      expect(failures.pop()).toContain('free the space of a removed file: sick');
    }
    expect(openFlags()).toEqual([]);
  });

  test('frees a file at once if nobody would learn of a later failure', async () => {
    await lock.release();
    lock = await disk.lock(directory);
    createLarge();
    await disk.removeFile(path);
    expect(openFlags()).toEqual([]);
  });

  test('gets no test write unless it is to use direct I/O', async () => {
    await lock.release();
    fs.mkdirSync(join(directory, 'lock', 'direct-io-test'));
    await expect(disk.lock(directory, { usesDirectIo: true })).rejects.toThrow('direct-io-test');
    lock = await disk.lock(directory, { usesDirectIo: false });
    expect(lock.directIoBlockBytes).toBeUndefined();
  });
});
