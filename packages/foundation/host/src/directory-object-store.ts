import { dirname, join } from 'node:path';
import {
  assert,
  type Disk,
  DiskError,
  type FileIdentity,
  isMissing,
  OBJECT_KEYS_MAX,
  type ObjectPage,
  type ObjectRange,
  type ObjectStore,
  ObjectStoreError,
  type Ports,
  randomUuid,
  withTimeout,
} from '@moldau/base';

/** The folder of unfinished puts, each named `TIME-RANDOM`. No key has a dot. */
const UPLOADS = '.uploads';
/** An unfinished put of this age belongs to a process that has died. */
const UPLOAD_AGE_MS_MAX = 86_400_000;

/** Objects as files in a directory, which several processes may share. Like a bucket, the directory must exist. */
export class DirectoryObjectStore implements ObjectStore {
  readonly #ports: Pick<Ports, 'clock' | 'timers' | 'random'>;
  readonly #disk: Disk;
  readonly #root: string;
  readonly #timeoutMs: number;
  /** Calls that outlast their deadline. A disk cannot cancel them, so no more calls queue up behind them. */
  readonly #overdue = new Set<Promise<unknown>>();
  #isTidy = false;

  constructor(
    ports: Pick<Ports, 'clock' | 'timers' | 'random' | 'disk'>,
    options: { readonly directory: string; readonly timeoutMs: number },
  ) {
    this.#ports = ports;
    this.#disk = ports.disk;
    this.#root = options.directory;
    this.#timeoutMs = options.timeoutMs;
  }

  put(key: string, parts: readonly Uint8Array[]): Promise<void> {
    return this.#call(async () => {
      const target = this.#pathOf(key);
      await this.#checkRoot();
      const upload = await this.#newUpload();
      try {
        const file = await this.#disk.open(upload, { lane: 'bulk', mode: 'create' });
        try {
          await file.write(0, parts);
          await file.sync();
        } finally {
          await file.close();
        }
        await this.#disk.makeDirectory(dirname(target));
        await this.#disk.rename(upload, target);
      } catch (error) {
        await this.#remove(upload);
        throw error;
      }
      await this.#disk.syncDirectory(dirname(upload));
      // Another put may have made these folders, and not synced them yet.
      const names = key.split('/');
      while (names.pop() !== undefined) await this.#disk.syncDirectory(join(this.#root, ...names));
    });
  }

  get(key: string, { position, bytes }: ObjectRange = { position: 0, bytes: Infinity }): Promise<Uint8Array> {
    return this.#call(async () => {
      const file = await this.#ifThere(this.#disk.open(this.#pathOf(key), { lane: 'bulk', mode: 'existing' }));
      if (file === undefined) throw new ObjectStoreError('missing', `${this.#root} has no object ${key}`);
      try {
        const into = new Uint8Array(Math.max(0, Math.min(bytes, (await file.size()) - position)));
        return into.subarray(0, await file.read(position, into));
      } finally {
        await file.close();
      }
    });
  }

  list(prefix: string, after = ''): Promise<ObjectPage> {
    return this.#call(async () => {
      const keys: string[] = [];
      const folders = [prefix.slice(0, prefix.lastIndexOf('/') + 1)];
      for (const folder of folders) {
        for (const { name, kind } of (await this.#ifThere(this.#disk.list(this.#pathOf(folder)))) ?? []) {
          const key = folder + name;
          if (!key.startsWith(prefix) || !isKey(key)) continue;
          if (kind === 'directory') folders.push(`${key}/`);
          else if (key > after) keys.push(key);
        }
      }
      return { keys: keys.sort().slice(0, OBJECT_KEYS_MAX), hasMore: keys.length > OBJECT_KEYS_MAX };
    });
  }

  delete(keys: readonly string[]): Promise<void> {
    return this.#call(async () => {
      const paths = keys.map((key) => this.#pathOf(key));
      for (const path of paths) await this.#remove(path);
      for (const folder of new Set(paths.map(dirname))) await this.#ifThere(this.#disk.syncDirectory(folder));
    });
  }

  identify(): Promise<FileIdentity | undefined> {
    return this.#call(async () => await this.#ifThere(Promise.resolve(this.#disk.identify?.(this.#root))));
  }

  /** Returns the path for an unfinished put. The first call removes what dead processes have left. */
  async #newUpload(): Promise<string> {
    const folder = join(this.#root, UPLOADS);
    const nowMs = Math.floor(this.#ports.clock.wallMs());
    await this.#disk.makeDirectory(folder);
    for (const { name } of this.#isTidy ? [] : await this.#disk.list(folder))
      if (Number.parseInt(name, 10) < nowMs - UPLOAD_AGE_MS_MAX) await this.#remove(join(folder, name));
    this.#isTidy = true;
    return join(folder, `${nowMs}-${randomUuid(this.#ports.random)}`);
  }

  #pathOf(key: string): string {
    assert(isKey(key), 'a key stays within the directory', { key });
    return join(this.#root, key);
  }

  #remove(path: string): Promise<void> {
    return this.#ifThere(this.#disk.removeFile(path));
  }

  async #ifThere<T>(work: Promise<T>): Promise<T | undefined> {
    try {
      return await work;
    } catch (error) {
      if (!isMissing(error)) throw error;
      await this.#checkRoot();
      return undefined;
    }
  }

  /** A volume that is not mounted must not pass for an empty store. */
  async #checkRoot(): Promise<void> {
    await this.#disk.list(this.#root).catch((cause: unknown) => {
      if (!isMissing(cause)) throw cause;
      throw new ObjectStoreError('misconfigured', `the directory ${this.#root} does not exist: mount or create it`);
    });
  }

  async #call<T>(work: () => Promise<T>): Promise<T> {
    const silence = (): Error =>
      new ObjectStoreError('unavailable', `${this.#root} has not responded in ${this.#timeoutMs} ms`);
    if (this.#overdue.size > 0) throw silence();
    const call: Promise<T> = work().finally(() => this.#overdue.delete(call));
    const late = (): Error => {
      this.#overdue.add(call);
      return silence();
    };
    try {
      return await withTimeout(this.#ports.timers, call, { timeoutMs: this.#timeoutMs, late });
    } catch (cause) {
      if (!(cause instanceof DiskError)) throw cause;
      throw new ObjectStoreError(cause.code === 'EACCES' ? 'denied' : 'unavailable', cause.message, { cause });
    }
  }
}

function isKey(text: string): boolean {
  return /^[\w/-]*$/.test(text);
}
