/** npm run bench -- jobs: compares a declared queue with BullMQ. */

import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureConda, ensureNpm, runScript, runTool } from '@moldau/harness';
import { findFreePorts } from '@moldau/local-cluster';
import { NodeProcess } from '../against/contestants/node-process.ts';
import { FigureTable } from '../figure-table.ts';
import type { Scenario, Server, Setup } from '../jobs-run/driver.ts';
import { checkSettings } from '../stated-settings.ts';
import { stopSignal } from '../stop-signal.ts';
import { printTable } from '../table.ts';
import { type Run, type System, startApplication, startMoldau, takeTurns, withRun } from '../turns.ts';
import { JOBS_USAGE, type JobsOptions, jobsOptions } from './jobs-options.ts';

const RIVAL = 'BullMQ';
const PROGRAM = fileURLToPath(new URL('../jobs-run/main.ts', import.meta.url));
/** Rounds that do not count, in which the code of servers and applications is compiled. */
const WARM_UP_ROUNDS = 3;
/** Longest time for a round besides its measurements. The first one may send a million jobs. */
const ROUND_MS_MAX = 600_000;

await runScript({ usage: JOBS_USAGE, read: (argv) => jobsOptions(argv.slice(1)), run: main });

async function main(options: JobsOptions): Promise<number> {
  const signal = stopSignal();
  const table = new FigureTable();
  for (const scenario of options.scenarios)
    await withRun(options.data, signal, (run) => compare(options, scenario, run, table));
  await printTable(table.table({ baseline: RIVAL }));
  return 0;
}

async function compare(options: JobsOptions, scenario: Scenario, run: Run, table: FigureTable): Promise<void> {
  const { concurrency, seconds, rounds } = options;
  const durationMs = seconds * 1000;
  const start = (server: Server): System['measure'] => {
    const setup: Setup = { scenario, concurrency, durationMs, server };
    return startApplication({ program: PROGRAM, setup, roundMsMax: ROUND_MS_MAX + 2 * durationMs }, run);
  };
  const redis = await startRedis(run);
  const systems: System[] = [{ name: RIVAL, measure: start(redis.server), check: redis.check }];
  for (const brokers of options.brokers) {
    const { bootstrap } = await startMoldau(`moldau-${brokers}`, { brokers, controllers: 1 }, run);
    const measure = start({ kind: 'moldau', bootstrap });
    systems.push({ name: brokers === 1 ? 'Moldau, 1 broker' : `Moldau, ${brokers} brokers`, measure });
  }
  await takeTurns(systems, { label: scenario, warmUpRounds: WARM_UP_ROUNDS, rounds }, table);
}

/** Redis neither takes snapshots nor rewrites its file, which would slow it down at times. */
async function startRedis({ data, signal, stops }: Run): Promise<{ server: Server; check(): Promise<void> }> {
  const folder = await ensureNpm({ name: 'bullmq', packages: ['bullmq@6.9.14', 'ioredis@6.2.0'], signal });
  const programs = await ensureConda({ name: 'redis', packages: ['redis-server=8.8.0'], signal });
  const [port = 0] = await findFreePorts(1);
  const settings = {
    bind: '127.0.0.1',
    port,
    appendonly: 'yes',
    appendfsync: 'always',
    save: '',
    'auto-aof-rewrite-percentage': 0,
  };
  const argv = Object.entries({ ...settings, dir: data }).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const program = path.join(programs, 'bin', 'redis-server');
  const redis = new NodeProcess({ name: 'Redis', program, argv, logFile: path.join(data, 'redis.log') });
  redis.start();
  stops.push(() => redis.kill());
  const check = async (): Promise<void> => {
    const said = await runTool({
      program: path.join(programs, 'bin', 'redis-cli'),
      argv: ['-h', settings.bind, '-p', String(port), '--json', 'CONFIG', 'GET', ...Object.keys(settings)],
      deadlineMs: ROUND_MS_MAX,
      signal,
    });
    checkSettings('Redis', { stated: settings, actual: JSON.parse(said) });
  };
  return { server: { kind: 'redis', port, folder }, check };
}
