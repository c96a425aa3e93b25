// Notes are small files in a private folder of the temporary directory:
//
//   moldau-notes-SCOPE/PID/SUBJECT.TEXT           of a process that may still run; both parts of the name are hashes
//   moldau-notes-SCOPE/ended/SUBJECT.TEXT.TIME    moved here by the first process that finds the pid unused
//
// All processes of a scope see the same pids. A pid that is used again only hides an end.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { isError, type Logger, type ProcessNote, type ProcessNotes } from '@moldau/base';
import { PLATFORM } from './platform.ts';

const ENDED = 'ended';
/** By default, no session of a group member is longer. */
const KEPT_MS = 30 * 60_000;
const PRIVATE_MODE = 0o700;
const WRITABLE_BY_OTHERS = 0o022;

/** A failure of the file system loses notes, and is logged once. */
export class NodeProcessNotes implements ProcessNotes {
  readonly #logger: Logger;
  #path: string | undefined;
  #hasLogged = false;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  leave(subject: string, text: string): () => void {
    const path = this.#attempt(() => {
      fs.mkdirSync(this.#folder, { recursive: true, mode: PRIVATE_MODE });
      checkPrivate(this.#folder, fs.lstatSync(this.#folder));
      const own = join(this.#folder, String(process.pid));
      const file = join(own, `${hash(subject)}.${hash(text)}`);
      fs.mkdirSync(own, { recursive: true });
      fs.writeFileSync(file, text);
      return file;
    });
    return () => {
      if (path !== undefined) this.#remove(path);
    };
  }

  /** Each member of a group calls this every second, so it must not block. */
  async ofEnded(subject: string): Promise<readonly ProcessNote[]> {
    const notes: ProcessNote[] = [];
    try {
      const folder = this.#folder;
      await fs.promises.mkdir(folder, { recursive: true, mode: PRIVATE_MODE });
      checkPrivate(folder, await fs.promises.lstat(folder));
      await fs.promises.mkdir(join(folder, ENDED), { recursive: true });
      for (const pid of await fs.promises.readdir(folder))
        if (hasEnded(pid)) await collect(folder, pid).catch((error: unknown) => this.#failed(error));
      const wanted = hash(subject);
      for (const name of await fs.promises.readdir(join(folder, ENDED))) {
        const path = join(folder, ENDED, name);
        const [subjectHash, textHash, endedMs] = name.split('.');
        if (Date.now() - Number(endedMs) > KEPT_MS) this.#remove(path);
        else if (subjectHash === wanted) {
          const text = await fs.promises.readFile(path, 'utf8');
          // The process may have ended while it wrote.
          if (hash(text) === textHash) notes.push({ text, discard: () => this.#remove(path) });
        }
      }
    } catch (error) {
      this.#failed(error);
    }
    return notes;
  }

  get #folder(): string {
    this.#path ??= join(tmpdir(), `moldau-notes-${hash(`${process.getuid?.()} ${pidScope()}`)}`);
    return this.#path;
  }

  #remove(path: string): void {
    this.#attempt(() => fs.unlinkSync(path));
  }

  #attempt<T>(work: () => T): T | undefined {
    try {
      return work();
    } catch (error) {
      this.#failed(error);
      return undefined;
    }
  }

  #failed(error: unknown): void {
    const code = codeOf(error);
    if (code === undefined) throw error;
    const isTakenByAnother = code === 'ENOENT' && this.#path !== undefined && fs.existsSync(this.#path);
    if (isTakenByAnother || this.#hasLogged) return;
    this.#hasLogged = true;
    this.#logger.info('client.process_notes_failed', { err: error });
  }
}

/** Needed at each use, because systems clean the temporary directory, and any user can then take the name. */
function checkPrivate(folder: string, found: fs.Stats): void {
  const uid = process.getuid?.();
  if (!found.isDirectory() || (uid !== undefined && (found.uid !== uid || (found.mode & WRITABLE_BY_OTHERS) !== 0)))
    throw Object.assign(new Error(`other users can change ${folder}; remove it`), { code: 'EACCES' });
}

async function collect(folder: string, pid: string): Promise<void> {
  const names = await fs.promises.readdir(join(folder, pid));
  // A new process may have got the pid, and left one of these notes.
  if (!hasEnded(pid)) return;
  for (const name of names)
    await fs.promises.rename(join(folder, pid, name), join(folder, ENDED, `${name}.${Date.now()}`));
  await fs.promises.rmdir(join(folder, pid));
}

function hasEnded(pid: string): boolean {
  if (!/^[1-9]\d*$/.test(pid)) return false;
  try {
    // The signal 0 only asks whether the process exists.
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return codeOf(error) === 'ESRCH';
  }
}

/** Containers may share a directory and a host name, but not see the processes of one another. */
function pidScope(): string {
  if (PLATFORM.processTable !== 'proc') return hostname();
  return `${hostname()} ${fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8')} ${fs.readlinkSync('/proc/self/ns/pid')}`;
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 24);
}

function codeOf(error: unknown): unknown {
  return isError(error) && 'code' in error ? error.code : undefined;
}
