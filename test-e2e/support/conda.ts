import path from 'node:path';
import { ensureInstalled } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import type { Installed } from './installed.ts';

/**
 * Installs packages of conda-forge with micromamba, once. The programs are in `bin` of the folder.
 *
 * @param packages each as `name=version`
 */
export async function installConda(name: string, packages: readonly string[]): Promise<Installed> {
  const create = ['create', '--quiet', '--yes', '--override-channels', '--channel', 'conda-forge'];
  try {
    const folder = await ensureInstalled({ name, packages, signal: new AbortController().signal }, (parent, step) =>
      step('micromamba', [...create, '--prefix', path.join(parent, 'env'), ...packages]),
    );
    return { folder: path.join(folder, 'env') };
  } catch (error) {
    if (!(error instanceof DevError)) throw error;
    return { missing: error.message };
  }
}
