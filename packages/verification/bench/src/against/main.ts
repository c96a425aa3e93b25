/** npm run bench -- --against kafka,nats: compares Moldau with other systems, in one run on this machine. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, totalmem } from 'node:os';
import path from 'node:path';
import { KAFKA_VERSION, runScript } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { stopSignal } from '../stop-signal.ts';
import { printTable } from '../table.ts';
import { AGAINST_USAGE, type AgainstOptions, againstOptions } from './against-options.ts';
import type { Contestant } from './contestants/contestant.ts';
import { floor } from './contestants/floor.ts';
import { kafka } from './contestants/kafka.ts';
import { moldau, type Variant } from './contestants/moldau.ts';
import { SECURITIES } from './contestants/moldau-security.ts';
import { nats } from './contestants/nats.ts';
import { htmlPage } from './report/html.ts';
import { mainTable, markdownText } from './report/markdown.ts';
import { tableText } from './report/table.ts';
import { setupText } from './report/wording.ts';
import type { Measured, Results } from './results.ts';
import { NATS_VERSION, Rivals } from './rivals.ts';
import { ROW_GROUPS, ROWS, THROUGHPUT } from './rows/rows.ts';
import { measureAll } from './run.ts';

await runScript({ usage: AGAINST_USAGE, read: againstOptions, run: main });

async function main(options: AgainstOptions): Promise<number> {
  if (options.list) {
    for (const { name, figures } of ROWS) process.stdout.write(`${name.padEnd(25)}${figures[0]?.title}\n`);
    for (const [name, rows] of ROW_GROUPS) process.stdout.write(`${name.padEnd(25)}${rows.join(',')}\n`);
    return 0;
  }
  if (process.platform !== 'linux')
    throw new DevError('this benchmark needs Linux, because it reads memory and processor time from /proc');
  const signal = stopSignal();
  const setup = setupOf(options);
  let results: Results = { ...setup, isComplete: false, figures: [], warmUps: [] };
  // A file that cannot be written must fail now, not after the first warm-up.
  writeFiles(options, results);
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    const measured = await measureAll({
      ...options,
      contestants: contestantsOf(options, new Rivals(signal)),
      firstLoad: THROUGHPUT,
      data,
      signal,
      onMeasured: (line, soFar) => {
        results = { ...results, ...soFar };
        writeFiles(options, results);
        process.stderr.write(`${(performance.now() / 1000).toFixed(0).padStart(4)} s  ${line}\n`);
      },
    });
    results = { ...setup, ...measured, isComplete: true };
    writeFiles(options, results);
    return 0;
  } finally {
    rmSync(data, { recursive: true });
    process.stdout.write(`\n${tableText(results)}\n${setupText(results)}\n`);
    await printTable(mainTable(results));
  }
}

function writeFiles({ json, html, markdown }: AgainstOptions, results: Results): void {
  if (json !== undefined) writeFileSync(json, `${JSON.stringify(results, undefined, 2)}\n`);
  if (html !== undefined) writeFileSync(html, htmlPage(results));
  if (markdown !== undefined) writeFileSync(markdown, markdownText(results));
}

function setupOf({ rounds, times, rivals }: AgainstOptions): Omit<Results, keyof Measured | 'isComplete'> {
  return {
    machine: {
      cpu: cpus()[0]?.model ?? 'unknown',
      cores: availableParallelism(),
      memoryBytes: totalmem(),
      node: process.version,
    },
    versions: { kafka: KAFKA_VERSION, ...(rivals.includes('nats') && { nats: NATS_VERSION }) },
    startedAt: new Date().toISOString(),
    rounds,
    seconds: times.durationMs / 1000,
    firstWarmUpSeconds: times.firstWarmUpMs / 1000,
    warmUpSeconds: times.warmUpMs / 1000,
  };
}

function contestantsOf(options: AgainstOptions, rivals: Rivals): Contestant[] {
  const { tls } = options;
  return [
    ...variantsOf(options).map((variant) => moldau({ variant, tls }, rivals)),
    ...(options.rivals.includes('kafka') ? [kafka({ durability: 'replicated', tls }, rivals)] : []),
    ...(options.kafkaFlushed ? [kafka({ durability: 'flushed', tls }, rivals)] : []),
    ...(options.rivals.includes('nats') ? [nats(rivals)] : []),
    ...(options.rivals.length > 0 && !tls ? [floor] : []),
  ];
}

function variantsOf({ flushed, security, validation }: AgainstOptions): Variant[] {
  const others: Variant[] = [...(security ? SECURITIES : []), ...(validation ? (['unvalidated'] as const) : [])];
  return others.length === 0 && !flushed ? ['flushed', 'replicated'] : ['flushed', ...others];
}
