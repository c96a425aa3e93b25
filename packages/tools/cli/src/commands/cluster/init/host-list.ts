/**
 * The hosts of earlier runs of `cluster init`, with a line for each run that has added some. The place of a host is its
 * node id. The folders cannot tell the ids, because they may have been moved to their machines.
 */
import { existsSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import path from 'node:path';
import { readSmallText } from '../../../input/small-file.ts';

const FILE = 'hosts.txt';

/** Returns the hosts that each run has added. */
export async function readHostList(directory: string): Promise<string[][]> {
  const file = path.join(directory, FILE);
  const text = existsSync(file) ? await readSmallText(file) : '';
  return text
    .split('\n')
    .map((line) => line.match(/\S+/g))
    .filter((hosts) => hosts !== null);
}

export async function extendHostList(directory: string, hosts: readonly string[]): Promise<void> {
  if (hosts.length > 0)
    await appendFile(path.join(directory, FILE), `${hosts.join(' ')}\n`, { mode: 0o600, flush: true });
}
