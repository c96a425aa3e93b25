import { existsSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DiskError, isError, isFullDisk, type KeyValueChange, type KeyValueStore } from '@moldau/base';
import type { Level } from 'level';
import { diskError } from './disk-errors.ts';
import type { Lane } from './disk-lanes.ts';
import { PLATFORM, type Platform } from './platform.ts';
import { syncDirectory } from './sync-directory.ts';

/** Exists only while a store is created, and may be incomplete after a crash. */
const FIRST_MANIFEST = 'MANIFEST-000001';

/**
 * Opens the LevelDB in this directory, or creates it.
 *
 * @throws DiskError ELOCKED while it is open in this or another process
 */
export async function openLevelStore(
  directory: string,
  platform: Platform = PLATFORM,
  lane: Lane = { run: (task) => task() },
): Promise<KeyValueStore> {
  const Level = await loadLevel(directory);
  try {
    await restoreCurrent(directory);
    const level = new Level<string, Uint8Array>(directory, { keyEncoding: 'utf8', valueEncoding: 'view' });
    await level.open();
    return new LevelStore(directory, level, platform, lane);
  } catch (error) {
    // The error of `open` only says that it failed. The reason is its cause.
    throw diskError(isError(error) ? (error.cause ?? error) : error, directory, 'open store');
  }
}

/** Whether an error, or one of its causes, says that the files of a store are damaged, and not that its disk fails or is full. */
export function isDamagedStore(error: unknown): boolean {
  if (!isError(error)) return false;
  // LevelDB reports a missing manifest, and a table that ends too early, as errors of I/O.
  const damage = /^Corruption: |^IO error: .*(MANIFEST-\d+: No such file or directory|\.ldb: Invalid argument)$/;
  return damage.test(error.message) || isDamageOnWindows(error.message) || isDamagedStore(error.cause);
}

/** There a failed read of a table has no reason at all. Other reasons are in the user's language, and end in CRLF. */
function isDamageOnWindows(message: string): boolean {
  const [, manifest] = /^IO error: (.*MANIFEST-\d+): .*\r\n/.exec(message) ?? [];
  return manifest === undefined ? /^IO error: .*\.ldb$/.test(message) : !existsSync(manifest);
}

/**
 * Loads LevelDB for the use of a directory. Programs that keep nothing on disk never do, and so need no binary of it.
 *
 * @throws DiskError with what to do
 */
export async function loadLevel(directory: string): Promise<typeof Level> {
  try {
    return (await import('level')).Level;
  } catch (cause) {
    const reason = (isError(cause) ? cause.message : String(cause)).split('\n', 1).join();
    const message =
      `LevelDB cannot be loaded on ${PLATFORM.name}: ${reason}. It has binaries for macOS, Windows x64 and Linux with glibc. ` +
      'On Windows on Arm, use Node for x64. Elsewhere, install Python and a C++ compiler, and run npm rebuild classic-level';
    throw new DiskError('EOTHER', directory, message, { cause });
  }
}

/**
 * The file `CURRENT` holds only the name of the manifest. If it is damaged, LevelDB does not open. If it is missing,
 * LevelDB starts anew and deletes its tables. A closed store has one manifest, so the file can be written again.
 * A file that names a missing manifest stays: the one that is left may be older, and LevelDB would delete tables by it.
 */
async function restoreCurrent(directory: string): Promise<void> {
  const path = join(directory, 'CURRENT');
  if (/^MANIFEST-\d+\n$/.test(await unlessMissing(readFile(path, 'latin1'), ''))) return;
  const manifests = (await unlessMissing(readdir(directory), [])).filter((name) => name.startsWith('MANIFEST-'));
  const [manifest] = manifests;
  if (manifests.length !== 1 || manifest === FIRST_MANIFEST) return;
  await writeFile(path, `${manifest}\n`, { flush: true });
}

async function unlessMissing<T>(reading: Promise<T>, otherwise: T): Promise<T> {
  try {
    return await reading;
  } catch (error) {
    if (isError(error) && 'code' in error && error.code === 'ENOENT') return otherwise;
    throw error;
  }
}

class LevelStore implements KeyValueStore {
  readonly #directory: string;
  readonly #level: Level<string, Uint8Array>;
  readonly #platform: Platform;
  readonly #lane: Lane;
  /** LevelDB writes on several threads. Running one write at a time keeps them in the order of the calls. */
  #tail: Promise<unknown> = Promise.resolve();
  /** After a write without space, LevelDB fails for good, or appends behind a torn record. Opening it again mends both. */
  #lack: DiskError | undefined;
  #iteratorCount = 0;

  constructor(directory: string, level: Level<string, Uint8Array>, platform: Platform, lane: Lane) {
    this.#directory = directory;
    this.#level = level;
    this.#platform = platform;
    this.#lane = lane;
  }

  get(key: string): Promise<Uint8Array | undefined> {
    return this.#run('read', () => this.#level.get(key));
  }

  write(changes: readonly KeyValueChange[], options: { readonly sync: boolean }): Promise<void> {
    const batch = changes.map(({ key, value }) =>
      value === undefined ? ({ type: 'del', key } as const) : ({ type: 'put', key, value } as const),
    );
    const write = async (): Promise<void> => {
      if (this.#lack !== undefined) await this.#reopen(this.#lack);
      await this.#level.batch(batch, { sync: options.sync });
      if (options.sync && !this.#platform.hasDurableLevelSync) await syncDirectory(this.#directory, this.#platform);
    };
    const written = this.#tail.then(() => this.#run('write', write));
    this.#tail = written.catch((error: unknown) => {
      if (isFullDisk(error)) this.#lack = error;
    });
    return written;
  }

  async *entries(range: { readonly from: string; readonly to: string }): AsyncIterable<readonly [string, Uint8Array]> {
    this.#iteratorCount++;
    try {
      yield* this.#level.iterator({ gte: range.from, lt: range.to });
    } catch (error) {
      throw diskError(error, this.#directory, 'iterate');
    } finally {
      this.#iteratorCount--;
    }
  }

  async close(): Promise<void> {
    await this.#tail;
    await this.#run('close', () => this.#level.close());
  }

  async #reopen(lack: DiskError): Promise<void> {
    // Closing would end the iterators.
    if (this.#iteratorCount > 0) throw lack;
    await this.#level.close();
    await this.#level.open();
    this.#lack = undefined;
  }

  async #run<T>(what: string, task: () => Promise<T>): Promise<T> {
    try {
      return await this.#lane.run(task);
    } catch (error) {
      throw diskError(error, this.#directory, what);
    }
  }
}
