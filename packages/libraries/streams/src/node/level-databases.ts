/**
 * Local state on disk: `lock/`, `instance-id`, one LevelDB for each task in `tasks/`, and `discarded/`.
 *
 * The binding of LevelDB does not verify the checksums of its tables, so each value ends with the CRC-32C of its key
 * and itself (4 bytes, big-endian).
 */
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32c, isError, type Random, randomUuid } from '@moldau/base';
import { NodeDisk, nativeChecksum } from '@moldau/host';
import type { Level } from 'level';
import type { Binary } from '../state/binary.ts';
import type { Database, Databases, Write } from '../state/databases.ts';
import { LocalStateDirectory, type StatePorts } from '../state/local-state-directory.ts';
import { StateCorruptError, type StateDirectory } from '../state/task-state.ts';
import { isDatabaseName, openDiscardedFolder, removeFolder } from './discarded-folder.ts';

const CHECKSUM_BYTES = 4;
/** Up to this size, JavaScript has the checksum before a native call has begun. */
const SHORT_BYTES_MAX = 256;
/** Sizes of LevelDB's buffer and files. With the defaults of 4 and 2 MiB, a restore spends most of its time on compactions. */
const LEVEL_SIZES = { writeBufferSize: 16 * 1024 * 1024, maxFileSize: 16 * 1024 * 1024 };
/** Keys of one step of a compaction. A step cannot be cancelled, so a task that closes waits for it. */
const COMPACTION_STEP_KEYS = 50_000;
/** Above all keys, which begin with a letter. */
const KEYS_END = Buffer.of(0xff);

/** The types of `level` have only what its version for browsers can do too. */
type NodeLevel = Level<Buffer, Buffer> & { compactRange(start: Buffer, end: Buffer): Promise<void> };

/**
 * Opens the local state in a directory, or creates it.
 *
 * @throws DiskError ELOCKED while another instance uses it
 */
export async function openStateDirectory(
  path: string,
  ports: StatePorts & { readonly random: Random },
): Promise<StateDirectory> {
  const directory = new LocalStateDirectory(await openLevelDatabases(path, ports.random), ports);
  try {
    await directory.load();
  } catch (error) {
    await directory.close();
    throw error;
  }
  return directory;
}

/** Locks a directory, and returns its databases. */
export async function openLevelDatabases(path: string, random: Random): Promise<Databases> {
  const tasks = join(path, 'tasks');
  await mkdir(tasks, { recursive: true, mode: 0o700 });
  const lock = await new NodeDisk().lock(path);
  try {
    return {
      instanceId: await instanceIdIn(join(path, 'instance-id'), random),
      discarded: await openDiscardedFolder(tasks),
      list: async () => (await readdir(tasks)).filter(isDatabaseName),
      open: (name) => openDatabase(join(tasks, name)),
      remove: (name) => removeFolder(join(tasks, name)),
      close: () => lock.release(),
    };
  } catch (error) {
    await lock.release();
    throw error;
  }
}

async function instanceIdIn(file: string, random: Random): Promise<string> {
  const stored = (await readFile(file, { encoding: 'utf8', flag: 'a+' })).trim();
  if (/^[\w-]{22}$/.test(stored)) return stored;
  const id = randomUuid(random);
  await writeFile(file, `${id}\n`, { flush: true });
  return id;
}

async function openDatabase(path: string): Promise<Database> {
  // The lock of the directory has loaded it, or has said what to do.
  const { Level } = await import('level');
  const level = new Level<Buffer, Buffer>(path, { keyEncoding: 'buffer', valueEncoding: 'buffer', ...LEVEL_SIZES });
  try {
    await level.open();
  } catch (error) {
    throw toStateError(isError(error) && error.cause !== undefined ? error.cause : error, path);
  }
  return {
    get(binary) {
      const key = bufferOf(binary);
      try {
        const stored = level.getSync(key);
        return stored && verifyChecksum(key, stored, path);
      } catch (error) {
        throw toStateError(error, path);
      }
    },
    // Unlike a chained batch, an array frees its native copy without the garbage collector.
    write: (writes) =>
      level.batch(writes.map(operationOf)).catch((error: unknown) => Promise.reject(toStateError(error, path))),
    async *entries({ start, end }) {
      try {
        for await (const [key, stored] of level.iterator({ gte: bufferOf(start), lt: bufferOf(end) })) {
          yield [key.toString('latin1'), verifyChecksum(key, stored, path)];
        }
      } catch (error) {
        throw toStateError(error, path);
      }
    },
    compact: (start) =>
      compactStep(level as NodeLevel, bufferOf(start)).catch((error: unknown) =>
        Promise.reject(toStateError(error, path)),
      ),
    close: () => level.close(),
  };
}

/**
 * LevelDB rewrites a file of its lowest level only if a newer file overlaps it. So the deletions of two unused keys, at
 * the ends of the range, go into a file of their own, which is then merged with all that lie between them.
 */
async function compactStep(level: NodeLevel, start: Buffer): Promise<Binary | undefined> {
  const last = (await level.keys({ gte: start, limit: COMPACTION_STEP_KEYS }).all())[COMPACTION_STEP_KEYS - 1];
  const end = last === undefined ? KEYS_END : Buffer.concat([last, randomBytes(16)]);
  // Any compaction first writes the buffer to a file.
  await level.compactRange(start, start);
  await level.batch([start, end].map((key) => ({ type: 'del', key })));
  await level.compactRange(start, end);
  return last && end.toString('latin1');
}

function bufferOf(binary: Binary): Buffer {
  return Buffer.from(binary, 'latin1');
}

function operationOf([binary, value]: Write) {
  const key = bufferOf(binary);
  if (value === null) return { type: 'del', key } as const;
  const stored = Buffer.allocUnsafe(value.length + CHECKSUM_BYTES);
  stored.set(value);
  stored.writeUInt32BE(checksumOf(key, value), value.length);
  return { type: 'put', key, value: stored } as const;
}

function checksumOf(key: Buffer, value: Uint8Array): number {
  return continueChecksum(value, continueChecksum(key, 0));
}

function continueChecksum(bytes: Uint8Array, previous: number): number {
  return bytes.length <= SHORT_BYTES_MAX ? crc32c(bytes, previous) : nativeChecksum.crc32c(bytes, previous);
}

function verifyChecksum(key: Buffer, stored: Buffer, path: string): Uint8Array {
  const length = stored.length - CHECKSUM_BYTES;
  const value = new Uint8Array(stored.buffer, stored.byteOffset, Math.max(length, 0));
  if (length >= 0 && stored.readUInt32BE(length) === checksumOf(key, value)) return value;
  throw new StateCorruptError(`a value in ${path} does not match its checksum`);
}

/** LevelDB reports a missing manifest as an error of I/O. A full disk or a lack of permission is no damage. */
function toStateError(error: unknown, path: string): unknown {
  if (!(isError(error) && 'code' in error)) return error;
  const isDamage = error.code === 'LEVEL_CORRUPTION' || lacksManifest(error, path);
  return isDamage ? new StateCorruptError(`${path} is damaged: ${error.message}`, { cause: error }) : error;
}

/** Whether an error is about the current manifest, and that is missing. The text of the reason differs by system and language. */
function lacksManifest({ message }: Error, path: string): boolean {
  const current = join(path, 'CURRENT');
  if (!message.includes('MANIFEST') || !existsSync(current)) return false;
  return !existsSync(join(path, readFileSync(current, 'latin1').slice(0, -1)));
}
