/** npm run bench -- page: measures the tables of the performance page, and writes them into it. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { runScript } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import { stopSignal } from '../stop-signal.ts';
import { machineText, PAGE } from './conditions.ts';
import { measurePage, type PageRun, RESULTS, trySections } from './measure-page.ts';
import { SECTIONS } from './sections.ts';

const USAGE = `Usage: npm run bench -- page [options]

Measures each section of ${PAGE} that has no result yet, and writes the page when all have one.
Results are kept in ${RESULTS}, and count only for the same product, benchmark, machine, --data and arguments.
It needs a checkout without changes, and what the benchmarks need: root on Linux, Java with Maven, Python, Go, micromamba,
PostgreSQL, nftables, Chromium and 25 GB of free disk space. The exit code is 1 if a section fails or cannot run.

  --quick          a short trial, also with changes in the checkout; keeps no result, and never writes the page
  --data DIR       directory for data, whose disk is measured; default the current directory
  --chromium FILE  the browser for the section "search"
  --section LIST   measure only these sections, even if they have a result; separated by commas:
${SECTIONS.map(({ name }) => `                     ${name}\n`).join('')}`;

type Options = Pick<PageRun, 'chosen' | 'data' | 'chromium'> & { readonly quick: boolean };

await runScript({ usage: USAGE, read, run: main });

async function main(options: Options): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  await (options.quick ? trySections : measurePage)({
    ...options,
    root: path.join(import.meta.dirname, '../../../../..'),
    sections: SECTIONS,
    machine: machineText(options.data),
    signal: stopSignal(),
    print: (text) => process.stdout.write(`${text}\n`),
  });
  return 0;
}

function read(argv: string[]): Options {
  const { values } = parseArgs({
    args: argv.slice(1),
    options: {
      section: { type: 'string', multiple: true },
      quick: { type: 'boolean', default: false },
      data: { type: 'string', default: '.' },
      chromium: { type: 'string' },
    },
  });
  const { quick, data, chromium } = values;
  if (data === '') throw new DevUsageError('--data must not be empty');
  const names = values.section?.flatMap((list) => list.split(','));
  const unknown = names?.find((name) => !SECTIONS.some((section) => section.name === name));
  if (unknown !== undefined) throw new DevUsageError(`there is no section ${JSON.stringify(unknown)}`);
  return { quick, data, chromium, chosen: names && SECTIONS.filter(({ name }) => names.includes(name)) };
}
