import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { withLock } from '@moldau/harness';
import { step } from './installed.ts';

/** apt-get finds unmet dependencies while another one installs packages. */
export const APT_LOCK: string = path.join(import.meta.dirname, '../../node_modules/.cache/apt.lock');

/**
 * Unpacks Debian packages, with the dependencies that the machine lacks, into one folder. Needs no root, starts no
 * service and does not change the machine.
 *
 * @param packages names, or patterns of apt
 * @param timeoutMs of each step
 * @throws StepError
 */
export async function unpackDebian(folder: string, packages: readonly string[], timeoutMs?: number): Promise<void> {
  const state = path.join(folder, 'apt');
  for (const part of ['lists/partial', 'cache/archives/partial'])
    mkdirSync(path.join(state, part), { recursive: true });
  const options = [
    `Dir::State=${state}`,
    'Dir::State::status=/var/lib/dpkg/status',
    `Dir::Cache=${path.join(state, 'cache')}`,
    'Debug::NoLocking=1',
    'Acquire::Languages=none',
    'APT::Sandbox::User=',
  ].flatMap((option) => ['-o', option]);
  await step('apt-get', [...options, '-q', 'update'], {}, timeoutMs);
  const wanted = ['--reinstall', '--no-install-recommends', '--download-only', 'install', ...packages];
  await withLock(APT_LOCK, () => step('apt-get', [...options, '-q', '-y', ...wanted], {}, timeoutMs));
  const archives = path.join(state, 'cache/archives');
  for (const archive of readdirSync(archives).filter((name) => name.endsWith('.deb'))) {
    await step('dpkg', ['-x', path.join(archives, archive), folder], {}, timeoutMs);
  }
  rmSync(state, { recursive: true });
}
