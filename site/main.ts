/** `npm run docs`: builds the site of the manual, checks its links, and serves it on request. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { preview } from 'vite';
import { root } from '../scripts/check/check.ts';
import { buildSite } from './build.ts';
import { findDeadLinks } from './dead-links.ts';
import type { Lists } from './lists/lists.ts';

const USAGE = `usage: npm run docs -- [options]

  --serve         show the site on 127.0.0.1 after the build
  --port PORT     the port for --serve (default: 4173, or the next free one)
  --no-build      use the last build
  --no-libraries  leave out the reference of the libraries, for a quicker build
  --pages FOLDER  build the pages of another checkout, into its dist/site
`;

function readOptions() {
  try {
    const options = {
      serve: { type: 'boolean', default: false },
      port: { type: 'string', default: '4173' },
      build: { type: 'boolean', default: true },
      libraries: { type: 'boolean', default: true },
      pages: { type: 'string', default: root },
    } as const;
    return parseArgs({ options, allowNegative: true }).values;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    process.stderr.write(`${error.message}\n${USAGE}`);
    return process.exit(2);
  }
}

/** The generators import most of Moldau, so only a build loads them. */
async function generateLists(): Promise<Lists> {
  const { declaredLists } = await import('./lists/lists.ts');
  const { METRICS_PAGE, metricList } = await import('./lists/metrics.ts');
  return new Map([...(await declaredLists()), [METRICS_PAGE, await metricList()]]);
}

const options = readOptions();
const checkout = path.resolve(options.pages);
const out = path.join(checkout, 'dist', 'site');
if (options.build) {
  // TypeDoc and its compiler take seconds to load.
  const libraries = options.libraries ? (await import('./libraries.ts')).generateLibraries : undefined;
  await buildSite({ checkout, out, lists: await generateLists(), libraries });
} else if (!existsSync(out)) {
  process.stderr.write(`There is no site in ${out}. Run the command without --no-build.\n`);
  process.exit(1);
}
const dead = findDeadLinks(out);
for (const line of dead) process.stderr.write(`${line}\n`);
if (dead.length > 0) {
  process.stderr.write(`The site in ${out} has dead links: ${dead.length}. Fix them in the Markdown of these pages.\n`);
  process.exitCode = 1;
} else process.stdout.write(`The site is in ${out}\n`);

if (options.serve) {
  // The server of VitePress listens on all interfaces.
  const { resolvedUrls } = await preview({
    configFile: false,
    appType: 'mpa',
    build: { outDir: out },
    preview: { host: '127.0.0.1', port: Number(options.port) },
  });
  process.stdout.write(`Open ${resolvedUrls?.local[0]} in a browser. Ctrl-C stops the server.\n`);
} else if (dead.length === 0) process.stdout.write('To read it, run: npm run docs -- --serve --no-build\n');
