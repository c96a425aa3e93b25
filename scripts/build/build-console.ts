/**
 * Builds the files that the console sends to browsers. A built package has them in `lib/console/`. As a command, this
 * script writes them to `dist/console/`, from where a checkout serves them.
 */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { rolldown } from 'rolldown';
import { root } from '../check/check.ts';
import { packageAliases } from './packages.ts';

const PACKAGE = path.join(root, 'packages/services/console-ui');

/** Returns the scripts, and the files of `public/`, by their names. */
export async function buildConsole(): Promise<ReadonlyMap<string, string | Uint8Array>> {
  await using build = await rolldown({
    cwd: PACKAGE,
    platform: 'browser',
    input: { main: 'src/main.tsx' },
    resolve: { alias: packageAliases() },
    // `base` imports modules of Node, in files that the pages do not use.
    external: /^node:/,
    transform: { target: 'es2022' },
    checks: { bundlerTimings: false },
    onLog: (_, { message }) => {
      throw new Error(message);
    },
  });
  const { output } = await build.generate({
    format: 'es',
    minify: true,
    entryFileNames: '[name].js',
    chunkFileNames: '[name].js',
  });
  const ofNode = output.flatMap((chunk) => (chunk.type === 'chunk' ? chunk.imports : [])).find(isBuiltin);
  if (ofNode !== undefined) throw new Error(`the pages use code that needs ${ofNode}, which a browser lacks`);
  const scripts = output.map((chunk) => [chunk.fileName, chunk.type === 'asset' ? chunk.source : chunk.code] as const);
  const folder = path.join(PACKAGE, 'public');
  const others = readdirSync(folder).map((name) => [name, readFileSync(path.join(folder, name))] as const);
  return new Map([...scripts, ...others]);
}

if (import.meta.main) {
  const files = await buildConsole();
  const folder = path.join(root, 'dist/console');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [name, content] of files) writeFileSync(path.join(folder, name), content);
}
