import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { assert } from '@moldau/base';

/** Version of this checkout or of the installed package. */
export function packageVersion(): string {
  return findPackage().version;
}

/**
 * Returns the commit of this code: 12 digits, with `-dirty` if the tree had changes, or `unknown`. Built code has it in
 * a file. The sources ask git, with the function that the build uses for this file.
 */
export async function packageCommit(): Promise<string> {
  if (!import.meta.filename.endsWith('.ts')) {
    const stamp = path.join(import.meta.dirname, '.commit');
    return existsSync(stamp) ? readFileSync(stamp, 'utf8').trim() : 'unknown';
  }
  const { folder } = findPackage();
  const builds: { commitOf(root: string): string | undefined } = await import(
    pathToFileURL(path.join(folder, 'scripts/start/builds.mjs')).href
  );
  return builds.commitOf(folder) ?? 'unknown';
}

/** Only the outermost package.json has a version. */
function findPackage(): { readonly folder: string; readonly version: string } {
  let folder = import.meta.dirname;
  for (;;) {
    const version = readManifest(folder)?.version;
    if (version !== undefined) return { folder, version };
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
