import { readdir, readFile, readlink } from 'node:fs/promises';

const TABLE = '/proc/self/net/tcp';
/** Columns of the table: local address, remote address, and the socket's inode. */
const [LOCAL, REMOTE, INODE] = [1, 2, 9];

/** Returns which of these processes owns the connection between the two loopback ports. Works only on Linux. */
export async function ownerOf(
  { from, to }: { readonly from: number; readonly to: number },
  pids: readonly number[],
): Promise<number | undefined> {
  const table = await readFile(TABLE, 'utf8');
  const row = table
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find((columns) => portOf(columns[LOCAL]) === from && portOf(columns[REMOTE]) === to);
  const name = `socket:[${row?.[INODE]}]`;
  for (const pid of pids) if (await hasOpen(pid, name)) return pid;
  return undefined;
}

function portOf(address: string | undefined): number {
  return Number.parseInt(address?.split(':')[1] ?? '', 16);
}

async function hasOpen(pid: number, name: string): Promise<boolean> {
  const directory = `/proc/${pid}/fd`;
  try {
    const links = (await readdir(directory)).map((file) => readlink(`${directory}/${file}`));
    return (await Promise.allSettled(links)).some((link) => link.status === 'fulfilled' && link.value === name);
  } catch (error) {
    // The process has ended meanwhile, so it owns no connection.
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return false;
    throw error;
  }
}
