/** npm run bench -- --against kafka,nats: compares Moldau with other systems, in one run on this machine. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, totalmem } from 'node:os';
import path from 'node:path';
import { KAFKA_VERSION, runScript } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { AGAINST_USAGE, type AgainstOptions, againstOptions } from './against-options.ts';
import { kafka } from './contestants/kafka.ts';
import { moldau, type Variant } from './contestants/moldau.ts';
import { SECURITIES } from './contestants/moldau-security.ts';
import { nats } from './contestants/nats.ts';
import { htmlPage } from './report/html.ts';
import { tableText } from './report/table.ts';
import type { Results } from './results.ts';
import { NATS_VERSION, Rivals } from './rivals.ts';
import { ROWS } from './rows.ts';
import { measureAll } from './run.ts';

await runScript({ usage: AGAINST_USAGE, read: againstOptions, run: main });

async function main(options: AgainstOptions): Promise<number> {
  if (options.list) {
    for (const { name, figures } of ROWS) process.stdout.write(`${name.padEnd(24)}${figures[0]?.title}\n`);
    return 0;
  }
  if (process.platform !== 'linux')
    throw new DevError('this benchmark needs Linux, because it reads memory and processor time from /proc');
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => stop.abort(new DevError(`stopped by ${signal}`)));
  }
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  try {
    const results = await resultsOf(options, data, stop.signal);
    process.stdout.write(`\n${tableText(results)}`);
    if (options.json !== undefined) writeFileSync(options.json, `${JSON.stringify(results, undefined, 2)}\n`);
    if (options.html !== undefined) writeFileSync(options.html, htmlPage(results));
    return 0;
  } finally {
    rmSync(data, { recursive: true });
  }
}

async function resultsOf(options: AgainstOptions, data: string, signal: AbortSignal): Promise<Results> {
  const startedAt = new Date().toISOString();
  const rivals = new Rivals(signal);
  const makers = { kafka, nats };
  const figures = await measureAll({
    contestants: [
      ...variantsOf(options).map((variant) => moldau(variant, rivals)),
      ...options.rivals.map((name) => makers[name](rivals)),
    ],
    rows: options.rows,
    rounds: options.rounds,
    times: options.times,
    data,
    signal,
    onMeasured: (line) => process.stderr.write(`${line}\n`),
  });
  return {
    machine: {
      cpu: cpus()[0]?.model ?? 'unknown',
      cores: availableParallelism(),
      memoryBytes: totalmem(),
      node: process.version,
    },
    versions: { kafka: KAFKA_VERSION, nats: NATS_VERSION },
    startedAt,
    rounds: options.rounds,
    seconds: options.times.durationMs / 1000,
    warmUpSeconds: options.times.warmUpMs / 1000,
    figures,
  };
}

function variantsOf({ security, validation }: AgainstOptions): Variant[] {
  const others: Variant[] = [...(security ? SECURITIES : []), ...(validation ? (['unvalidated'] as const) : [])];
  return others.length === 0 ? ['flushed', 'replicated'] : ['flushed', ...others];
}
