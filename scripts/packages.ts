/** The packages of the workspace. Each lies in `packages/GROUP/NAME`. */
import { globSync } from 'node:fs';
import path from 'node:path';

const ROOT = path.dirname(import.meta.dirname);

/** Returns the folder of each package by its name. Folders are relative to the root, with forward slashes. */
export function packageFolders(root: string = ROOT): ReadonlyMap<string, string> {
  const manifests = globSync('packages/*/*/package.json', { cwd: root }).sort();
  const folders = manifests.map((manifest) => path.dirname(manifest).replaceAll('\\', '/'));
  return new Map(folders.map((folder) => [path.basename(folder), folder]));
}

/** Returns the folder of a package of this checkout, relative to the root. */
export function packageFolder(name: string): string {
  const folder = packageFolders().get(name);
  if (folder === undefined) throw new Error(`there is no package ${name}`);
  return folder;
}
