import { readFileSync } from 'node:fs';
import path from 'node:path';
import { assert } from '@moldau/base';

/** Version of this checkout or of the installed package: only the outermost package.json has one. */
export function packageVersion(): string {
  let folder = import.meta.dirname;
  for (;;) {
    const manifest = readManifest(folder);
    if (manifest?.version !== undefined) return manifest.version;
    assert(folder !== path.dirname(folder), 'a package.json above the code has the version');
    folder = path.dirname(folder);
  }
}

function readManifest(folder: string): { readonly version?: string } | undefined {
  try {
    return JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw error;
  }
}
