import { cpSync, existsSync, globSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ensureInstalled } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';

const USE_BUILD = fileURLToPath(new URL('../features-run/use-build.ts', import.meta.url));
const COPIED = ['packages', 'scripts', '*.json', '*.yaml', 'LICENSE'];

/**
 * Builds a copy of the checkout as users install it, once for the same sources. Returns its folder. The sources would
 * start several times slower, and have functions that users cannot call.
 *
 * @throws DevError
 */
export async function buildOf(given: string, signal: AbortSignal): Promise<string> {
  const builds = path.resolve(given, 'scripts/start/builds.mjs');
  if (!existsSync(builds) || !existsSync(path.join(given, 'node_modules')))
    throw new DevError(`${given} is not an installed checkout of Moldau`, {
      hint: `npm --prefix ${given} run bench -- --help`,
    });
  const checkout = realpathSync(given);
  const { hashSources }: { hashSources(root: string): string } = await import(pathToFileURL(builds).href);
  return await ensureInstalled(
    { name: 'built', packages: [checkout, hashSources(checkout)], signal },
    async (folder, step) => {
      // The links between packages are relative, so they lead to the copies.
      for (const name of globSync(COPIED, { cwd: checkout }))
        cpSync(path.join(checkout, name), path.join(folder, name), { recursive: true, verbatimSymlinks: true });
      symlinkSync(path.join(checkout, 'node_modules'), path.join(folder, 'node_modules'));
      await step(process.execPath, ['scripts/build/build-lib.ts']);
      // Without the bootstrap, the command runs the build.
      for (const name of ['packages', 'scripts/bootstrap.mjs']) rmSync(path.join(folder, name), { recursive: true });
    },
  );
}

/** Returns what Node needs to run a file of `features-run` with the libraries of the build. */
export function usingBuild(build: string): { execArgv: string[]; env: Record<string, string> } {
  return { execArgv: ['--import', USE_BUILD], env: { ...(process.env as Record<string, string>), BENCH_BUILD: build } };
}
