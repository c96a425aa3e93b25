/** The packages of the workspace. Each lies in `packages/GROUP/NAME`. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

const ROOT = path.join(import.meta.dirname, '../..');

/** Returns the folder of each package by its name. Folders are relative to the root, with forward slashes. */
export function packageFolders(root: string = ROOT): ReadonlyMap<string, string> {
  const manifests = globSync('packages/*/*/package.json', { cwd: root }).map((file) => file.replaceAll('\\', '/'));
  const folders = manifests.sort().map((manifest) => path.posix.dirname(manifest));
  return new Map(folders.map((folder) => [path.basename(folder), folder]));
}

/** Returns the folder of a package of this checkout, relative to the root. */
export function packageFolder(name: string): string {
  const folder = packageFolders().get(name);
  if (folder === undefined) throw new Error(`there is no package ${name}`);
  return folder;
}

/**
 * Returns the file of each import of a package, such as `@moldau/host/grpc`, as aliases for the bundler. With them a
 * build needs no links in node_modules, so an install from git does not install the dependencies of every package.
 */
export function packageAliases(): Record<string, string> {
  const aliases = [...packageFolders()].flatMap(([name, folder]) => {
    const manifest = readFileSync(path.join(ROOT, folder, 'package.json'), 'utf8');
    const exports: Record<string, string> = JSON.parse(manifest).exports;
    // `$` makes an alias match only the whole specifier.
    return Object.entries(exports).map(([entry, file]) => [
      `@moldau/${name}${entry.slice(1)}$`,
      path.join(ROOT, folder, file),
    ]);
  });
  return Object.fromEntries(aliases);
}
