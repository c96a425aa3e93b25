/**
 * Recovery sets damaged segments and journals aside. While a log is damaged, they may be the last copy of its records.
 * Once it has dropped the damage, it gets the records from its leader or the bucket. The files then only keep values that
 * the log may have deleted since, so they expire as obsolete replicas do. The start of that time is appended to their
 * names, which survives a restart.
 */
import type { DirectoryCore } from './directory-core.ts';

const PATTERN = /^(?:.+\.log\.damaged|journal\.damaged-\d+)(?:\.(\d{1,16}))?$/;

/**
 * Starts the expiry of the files that were set aside in this folder, and removes those that have expired. No log whose
 * records they may have must be damaged.
 *
 * @throws DiskError
 */
export async function expireSetAside(
  { ports, ageClock, config, logger }: DirectoryCore,
  folder: string,
): Promise<void> {
  const { disk } = ports;
  const nowMs = ageClock.nowMs();
  for (const { name, kind } of await disk.list(folder)) {
    const [isSetAside, sinceMs] = PATTERN.exec(name) ?? [];
    const path = `${folder}/${name}`;
    if (isSetAside === undefined || Number(sinceMs) > nowMs - config.strayMs) continue;
    if (sinceMs === undefined) await disk.rename(path, `${path}.${nowMs}`);
    else {
      await (kind === 'directory' ? disk.removeDirectory(path) : disk.removeFile(path));
      logger.info('damaged file of a repaired replica deleted', { path });
    }
    await disk.syncDirectory(folder);
  }
}
