/** Finds the test files of a checkout. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { packageFolders } from '../start/builds.mjs';

/** Returns the sorted paths of all test files, relative to the checkout and with `/`. */
export function findTestFiles(root: string): string[] {
  const below = (folder: string): string[] =>
    readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      if (entry.isFile()) return entry.name.endsWith('.test.ts') ? `${folder}/${entry.name}` : [];
      return entry.isDirectory() && !/^(\.|node_modules$|dist$)/.test(entry.name)
        ? below(`${folder}/${entry.name}`)
        : [];
    });
  return [...packageFolders(root), 'scripts', 'test-e2e'].flatMap(below).sort();
}

/** Whether a file has unit tests or simulated clusters of the first tier. */
export function isQuick(file: string): boolean {
  return !/\.(slow|process|kubernetes)\.test\.ts$/.test(file);
}
