import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { DOWNLOADS, downloadFolder, withLock } from '@moldau/harness';
import { cached, type Installed, step } from './installed.ts';

/** Guards the lists of packages. Also, apt-get finds unmet dependencies while another one installs packages. */
export const APT_LOCK: string = path.join(DOWNLOADS, 'apt.lock');
/** Age up to which the lists of packages are used again. Debian removes a file soon after it has replaced it. */
const LISTS_AGE_MS_MAX = 3_600_000;
/** A bare machine downloads more than 100 MB for a browser in one step. */
const STEP_TIMEOUT_MS = 600_000;

/**
 * Unpacks Debian packages, with the dependencies that the machine lacks, into one folder, once. Needs no root, starts no
 * service and does not change the machine.
 *
 * @param packages names, or patterns of apt
 * @param finish completes or checks the folder
 */
export function installDebian(
  name: string,
  packages: readonly string[],
  finish?: (folder: string) => Promise<void>,
): Promise<Installed> {
  return cached(debianFolder(name, packages), async (folder) => {
    const archives = path.join(folder, 'archives');
    await withLock(APT_LOCK, () => download(packages, archives));
    for (const archive of readdirSync(archives).filter((each) => each.endsWith('.deb'))) {
      await step('dpkg', ['-x', path.join(archives, archive), folder], {}, STEP_TIMEOUT_MS);
    }
    rmSync(archives, { recursive: true });
    await finish?.(folder);
  });
}

/** Returns the folder that {@link installDebian} fills. */
export function debianFolder(name: string, packages: readonly string[]): string {
  return downloadFolder(name, [release(), ...packages]);
}

async function download(packages: readonly string[], archives: string): Promise<void> {
  const state = downloadFolder('apt', [release()]);
  for (const part of [path.join(state, 'lists'), archives]) mkdirSync(path.join(part, 'partial'), { recursive: true });
  const options = [
    `Dir::State=${state}`,
    'Dir::State::status=/var/lib/dpkg/status',
    `Dir::Cache=${state}`,
    `Dir::Cache::archives=${archives}`,
    // Images of containers turn these files off, and each call would then parse all lists again.
    'Dir::Cache::pkgcache=pkgcache.bin',
    'Dir::Cache::srcpkgcache=srcpkgcache.bin',
    'Debug::NoLocking=1',
    'Acquire::Languages=none',
    'APT::Sandbox::User=',
  ].flatMap((option) => ['-o', option]);
  const apt = (...argv: string[]): Promise<void> => step('apt-get', [...options, '-q', ...argv], {}, STEP_TIMEOUT_MS);
  const updated = path.join(state, 'updated');
  if (Date.now() - (statSync(updated, { throwIfNoEntry: false })?.mtimeMs ?? 0) > LISTS_AGE_MS_MAX) {
    await apt('--error-on=any', 'update');
    writeFileSync(updated, '');
  }
  await apt('-y', '--reinstall', '--no-install-recommends', '--download-only', 'install', ...packages);
}

/** Returns the description of the system's release, which decides the versions of the packages. */
function release(): string {
  const file = '/etc/os-release';
  return statSync(file, { throwIfNoEntry: false }) === undefined ? '' : readFileSync(file, 'utf8');
}
