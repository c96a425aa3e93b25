import { ensurePython } from '@moldau/harness';
import { type Installed, orMissing } from './installed.ts';

/**
 * Installs wheels of PyPI, once. Their Python is `bin/python` of the folder.
 *
 * @param packages each as `name==version`
 */
export function installPython(name: string, packages: readonly string[]): Promise<Installed> {
  return orMissing(ensurePython({ name, packages, signal: new AbortController().signal }));
}
