import { ensureConda } from '@moldau/harness';
import { type Installed, orMissing } from './installed.ts';

/**
 * Installs packages of conda-forge with micromamba, once. The programs are in `bin` of the folder.
 *
 * @param packages each as `name=version`
 */
export function installConda(name: string, packages: readonly string[]): Promise<Installed> {
  return orMissing(ensureConda({ name, packages, signal: new AbortController().signal }));
}
