import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import { NAMESPACES } from './system-process.ts';

/** Programs, and the packages of Debian that have them. */
const TOOLS = {
  ip: 'iproute2',
  nft: 'nftables',
  unshare: 'util-linux',
  fsfreeze: 'util-linux',
  mount: 'mount',
  'mkfs.ext4': 'e2fsprogs',
};

/** Returns what this machine lacks for the site; undefined if it has all. The installers ask for Python and Java. */
export function missingRequirement(): DevError | undefined {
  const needs = (what: string): DevError => new DevError(`the benchmark of faults needs ${what}`);
  if (process.platform !== 'linux' || process.getuid?.() !== 0)
    return needs('root on Linux, for its own networks and disks');
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  const missing = Object.entries(TOOLS)
    .filter(([tool]) => !folders.some((folder) => existsSync(path.join(folder, tool))))
    .map(([tool, name]) => `${tool} (package ${name})`);
  if (missing.length > 0) return needs(missing.join(', '));
  if (!existsSync('/dev/loop-control')) return needs('loop devices');
  const { status, stderr } = spawnSync('unshare', [...NAMESPACES, 'nft', 'list', 'ruleset'], { encoding: 'utf8' });
  return status === 0 ? undefined : needs(`namespaces with nftables: ${stderr.trim()}`);
}
