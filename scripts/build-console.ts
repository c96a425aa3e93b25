/**
 * Builds the files that the console sends to browsers. `npm run lib` puts them into `lib/console/`, and a checkout serves
 * them from there too. As a command, this script writes only that folder.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { rolldown } from 'rolldown';
import { root } from './check.ts';

const PACKAGE = path.join(root, 'packages/services/console-ui');

/** Returns the scripts, and the files of `public/`, by their paths in `lib/`. */
export async function buildConsole(): Promise<ReadonlyMap<string, string | Uint8Array>> {
  await using build = await rolldown({
    cwd: PACKAGE,
    platform: 'browser',
    input: { main: 'src/main.tsx' },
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
  const scripts = output.map((chunk) => [chunk.fileName, chunk.type === 'asset' ? chunk.source : chunk.code] as const);
  const folder = path.join(PACKAGE, 'public');
  const others = readdirSync(folder).map((name) => [name, readFileSync(path.join(folder, name))] as const);
  return new Map([...scripts, ...others].map(([name, content]) => [`console/${name}`, content]));
}

if (import.meta.main) {
  const files = await buildConsole();
  rmSync(path.join(root, 'lib/console'), { recursive: true, force: true });
  mkdirSync(path.join(root, 'lib/console'));
  for (const [file, content] of files) writeFileSync(path.join(root, 'lib', file), content);
}
