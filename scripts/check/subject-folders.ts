/** The rule of tidy that `scripts/` and `test-e2e/` have one folder for each subject. */
import { compareRows } from './listings.ts';

/** The only files that may lie directly in each of these folders. */
export const TOP_FILES: Readonly<Record<string, readonly string[]>> = {
  scripts: ['README.md', 'package.json', 'bootstrap.mjs', 'moldau.mjs'],
  'test-e2e': ['README.md', 'package.json'],
};

/** Returns a finding for each file outside the folders. Hidden files, such as `.DS_Store`, do not count. */
export function checkLooseFiles(files: readonly string[]): { file: string; message: string }[] {
  return Object.entries(TOP_FILES).flatMap(([top, allowed]) =>
    visibleIn(top, files)
      .filter((name) => !name.includes('/') && !allowed.includes(name))
      .map((name) => ({
        file: `${top}/${name}`,
        message: `a loose file: move it into the folder of its subject (${top}/README.md)`,
      })),
  );
}

/** Returns the errors of the README of `top`, whose table must have a row for each folder, and no other. */
export function checkSubjectTable(text: string, top: string, files: readonly string[]): string[] {
  const listed = [...text.matchAll(/^\| `([^`]+\/)`/gm)].map(([, folder = '']) => folder);
  const folders = [...new Set(visibleIn(top, files).flatMap((name) => /^[^/]+\//.exec(name)?.[0] ?? []))];
  return compareRows(listed, folders);
}

function visibleIn(top: string, files: readonly string[]): string[] {
  return files
    .filter((file) => file.startsWith(`${top}/`) && !file.includes('/.'))
    .map((file) => file.slice(top.length + 1));
}
