/**
 * Finds the code that measures a section, so that a change of one benchmark keeps the results of the others. Benchmarks
 * also start programs in Java and Python, so every quoted path counts, and not only those of imports.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Section } from './sections.ts';

const BENCH = 'packages/verification/bench/src';
const QUOTED_NAME = /(?<=['"`])[\w@./-]+(?=['"`])/g;
/** A package counts as a whole: the sources of one that is not the product, and the support for tests of any. */
const PACKAGE_FILE =
  /^packages\/(?:verification\/([^/]+)\/(?:src\/|package\.json)|[^/]+\/([^/]+)\/test\/(?!.*\.test\.ts$))/;

/** Returns those of the files that the section's program names, directly or through others. Paths begin at the root. */
export function sourcesOf({ program, runs }: Section, root: string, files: ReadonlySet<string>): ReadonlySet<string> {
  const dispatcher = `${BENCH}/main.ts`;
  const benchmarks = Object.values(runs).map((run) => `${BENCH}/${/\w[\w-]*/.exec(run)?.[0]}/main.ts`);
  const packages = Map.groupBy(files, packageOf);
  const sources = new Set(program === undefined ? [dispatcher, ...benchmarks] : [program]);
  for (const source of sources) {
    for (const name of readFileSync(path.join(root, source), 'utf8').match(QUOTED_NAME) ?? []) {
      // The dispatcher names all benchmarks, and loads one.
      if (source === dispatcher && name.endsWith('/main.ts')) continue;
      const beside = path.posix.join(path.posix.dirname(source), name);
      const named = packages.get(name) ?? packages.get(name.split('/', 2).join('/')) ?? [beside];
      for (const file of named) if (files.has(file)) sources.add(file);
    }
  }
  return sources;
}

function packageOf(file: string): string | undefined {
  const [, whole, supported] = PACKAGE_FILE.exec(file) ?? [];
  return whole ? `@moldau/${whole}` : supported && `@moldau/${supported}/test-support`;
}
