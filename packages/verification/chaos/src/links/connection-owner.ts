import { readdirSync, readlinkSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { isGone } from '../gone.ts';

const TABLE = '/proc/self/net/tcp';
/** Columns of the table: local address, remote address, and the socket's inode. */
const [LOCAL, REMOTE, INODE] = [1, 2, 9];

/** Pids by the local and the remote port of their connections. */
type Owners = ReadonlyMap<string, number | undefined>;

/**
 * Finds the process that owns a connection on loopback. Works only on Linux. The connections that wait share one search:
 * with one for each, a wave of them would time out, be opened again, and keep the proxies busy for good.
 */
export class ConnectionOwners {
  readonly #pids: () => readonly number[];
  #last: Promise<unknown> = Promise.resolve();
  /** The search that has not begun. One that has may miss a new connection. */
  #next: Promise<Owners> | undefined;

  constructor(pids: () => readonly number[]) {
    this.#pids = pids;
  }

  /** Returns undefined if none of the processes owns it. */
  async ownerOf({ from, to }: { readonly from: number; readonly to: number }): Promise<number | undefined> {
    this.#next ??= this.#last.then(() => {
      this.#next = undefined;
      return search(this.#pids());
    });
    this.#last = this.#next;
    return (await this.#next).get(`${from} ${to}`);
  }
}

async function search(pids: readonly number[]): Promise<Owners> {
  const rows = (await readFile(TABLE, 'utf8')).split('\n').map((line) => line.trim().split(/\s+/));
  const byFile = new Map(pids.flatMap((pid) => openFiles(pid).map((file) => [file, pid] as const)));
  return new Map(
    rows.map((row) => [`${portOf(row[LOCAL])} ${portOf(row[REMOTE])}`, byFile.get(`socket:[${row[INODE]}]`)]),
  );
}

function portOf(address: string | undefined): number {
  return Number.parseInt(address?.split(':')[1] ?? '', 16);
}

/** Synchronous, because the thread pool would cost more than these calls. */
function openFiles(pid: number): string[] {
  const directory = `/proc/${pid}/fd`;
  return unlessGone(() => readdirSync(directory)).flatMap((file) =>
    unlessGone(() => [readlinkSync(`${directory}/${file}`)]),
  );
}

function unlessGone(read: () => string[]): string[] {
  try {
    return read();
  } catch (error) {
    if (isGone(error)) return [];
    throw error;
  }
}
