/** npm run bench -- faults: measures for how long partitions take no records while one part of a cluster is sick. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { cpus } from 'node:os';
import path from 'node:path';
import { present } from '@moldau/base';
import { KAFKA_VERSION, runScript } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { installKafka } from '../against/rivals.ts';
import { installLibrdkafka } from '../partitions/librdkafka.ts';
import { printTable } from '../table.ts';
import { FAULTS_USAGE, type FaultsOptions, faultsOptions } from './faults-options.ts';
import { faultsTable, isSound, type TrialResult, trialText } from './report.ts';
import { missingRequirement } from './requirements.ts';
import type { Outcome, Step, System } from './steps.ts';
import { SystemProcess } from './system-process.ts';

await runScript({ usage: FAULTS_USAGE, read: (argv) => faultsOptions(argv.slice(1)), run: main });

async function main(options: FaultsOptions): Promise<number> {
  const missing = missingRequirement();
  if (missing) throw missing;
  const stop = new AbortController();
  const { signal } = stop;
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(name, () => stop.abort(new DevError(`stopped by ${name}`)));
  process.stdout.on('error', (error) => stop.abort(new DevError(`cannot print: ${error.message}`)));
  const python = await installLibrdkafka(signal);
  const classPath = options.systems.includes('kafka') ? await installKafka(KAFKA_VERSION, signal) : '';
  signal.throwIfAborted();
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.resolve(options.data, 'moldau-faults-'));
  const processes = options.systems.map(
    (system) => new SystemProcess({ system, directory: path.join(data, system), python, classPath }),
  );
  for (const each of processes) signal.addEventListener('abort', () => each.stop());
  process.stderr.write(`the logs of the nodes are in ${data} until the end\n`);
  try {
    return await measure(processes, options);
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    await Promise.all(processes.map((each) => each.close()));
    rmSync(data, { recursive: true });
  }
}

async function measure(
  processes: readonly SystemProcess[],
  { runs, faults, seconds, systems }: FaultsOptions,
): Promise<number> {
  const results: TrialResult[] = [];
  try {
    for (let run = 1; run <= runs; run++) {
      for (const fault of faults) results.push(...(await trial(processes, { fault, seconds, run })));
    }
  } finally {
    // A run that ends early still shows what it has.
    const version = systems.includes('kafka') ? ` Kafka is ${KAFKA_VERSION}.` : '';
    const title = `Median seconds without prompt acknowledgements, in a fault of ${seconds} s.${version}`;
    if (results.length > 0) {
      process.stdout.write(`\n${title}\n`);
      await printTable(faultsTable(results));
    }
  }
  const unsound = results.filter((result) => !isSound(result)).map(({ fault, system }) => `${fault} of ${system}`);
  if (unsound.length > 0)
    throw new DevError(`these trials lost records, had a crash, or could not be made: ${unsound.join(', ')}`);
  return 0;
}

/** The systems take each step together, so that the restarts of one never fall into a measurement of the other. */
async function trial(
  processes: readonly SystemProcess[],
  { fault, seconds, run }: { fault: string; seconds: number; run: number },
): Promise<TrialResult[]> {
  const outcomes = new Map<System, Outcome>();
  const take = (step: Step): Promise<unknown> =>
    Promise.all(
      processes
        .filter(({ system }) => !outcomes.has(system))
        .map(async (each) => {
          const response = await each.perform(step);
          if (response.kind !== 'done') outcomes.set(each.system, response);
        }),
    );
  const startedMs = performance.now();
  await take({ kind: 'prepare' });
  const before = processorTimes();
  await take({ kind: 'fault', name: fault, seconds });
  const after = processorTimes();
  await take({ kind: 'check' });
  const busyPercent = Math.round((100 * (after.busyMs - before.busyMs)) / Math.max(1, after.allMs - before.allMs));
  const tookSeconds = Math.round((performance.now() - startedMs) / 1000);
  const results = processes.map(({ system }) => ({
    fault,
    system,
    outcome: present(outcomes.get(system), 'an outcome'),
  }));
  process.stdout.write(
    `${fault}, run ${run}: took ${tookSeconds} s; the processors were ${busyPercent}% busy during the fault\n${results.map(trialText).join('')}`,
  );
  return results;
}

function processorTimes(): { busyMs: number; allMs: number } {
  const all = cpus().map(({ times }) => times);
  const busyMs = all.reduce((sum, { user, nice, sys, irq }) => sum + user + nice + sys + irq, 0);
  return { busyMs, allMs: all.reduce((sum, { idle }) => sum + idle, busyMs) };
}
