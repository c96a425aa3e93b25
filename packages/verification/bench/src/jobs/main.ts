/** npm run bench -- jobs: compares a declared queue with BullMQ. */

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureConda, ensureNpm, killOnExit, runScript, runTool } from '@moldau/harness';
import { DevError, findFreePorts, LocalCluster } from '@moldau/local-cluster';
import { KEEP_SLOW_FOLLOWERS } from '../against/contestants/moldau.ts';
import { NodeProcess } from '../against/contestants/node-process.ts';
import { FigureTable } from '../figure-table.ts';
import type { Scenario, Server, Setup } from '../jobs-run/driver.ts';
import { checkSettings } from '../stated-settings.ts';
import { stopSignal } from '../stop-signal.ts';
import { printTable } from '../table.ts';
import { JOBS_USAGE, type JobsOptions, jobsOptions } from './jobs-options.ts';

const RIVAL = 'BullMQ';
const PROGRAM = fileURLToPath(new URL('../jobs-run/main.ts', import.meta.url));
/** Rounds that do not count, in which the code of servers and applications is compiled. */
const WARM_UP_ROUNDS = 3;
/** Longest time for a round besides its measurements. The first one may send a million jobs. */
const ROUND_MS_MAX = 600_000;

/** What the programs of one scenario share. */
interface Run {
  readonly data: string;
  readonly signal: AbortSignal;
  /** Functions that end them. */
  readonly stops: (() => unknown)[];
}

await runScript({ usage: JOBS_USAGE, read: (argv) => jobsOptions(argv.slice(1)), run: main });

async function main(options: JobsOptions): Promise<number> {
  const signal = stopSignal();
  mkdirSync(options.data, { recursive: true });
  const table = new FigureTable();
  for (const scenario of options.scenarios) {
    const run: Run = {
      data: mkdtempSync(path.resolve(options.data, '.moldau-bench-')),
      signal,
      stops: [],
    };
    try {
      await compare(options, scenario, run, table);
    } finally {
      for (const each of run.stops.reverse()) await each();
      rmSync(run.data, { recursive: true, maxRetries: 20, retryDelay: 100 });
    }
  }
  await printTable(table.table({ baseline: RIVAL }));
  return 0;
}

async function compare(options: JobsOptions, scenario: Scenario, run: Run, table: FigureTable): Promise<void> {
  const { concurrency, seconds, rounds } = options;
  const load = { scenario, concurrency, durationMs: seconds * 1000 };
  const redis = await startRedis(run);
  const systems = [{ name: RIVAL, measure: startApplication({ ...load, server: redis.server }, run) }];
  for (const brokers of options.brokers) {
    const measure = startApplication({ ...load, server: await startMoldau(brokers, run) }, run);
    systems.push({ name: brokers === 1 ? 'Moldau, 1 broker' : `Moldau, ${brokers} brokers`, measure });
  }
  for (let round = -WARM_UP_ROUNDS; round < rounds; round++) {
    const first = Math.max(0, round) % systems.length;
    for (const { name, measure } of [...systems.slice(first), ...systems.slice(0, first)]) {
      const figures = await measure();
      if (name === RIVAL) await redis.check();
      process.stderr.write(
        `${scenario}, ${round < 0 ? 'warm-up' : `round ${round + 1}`}, ${name}: ${JSON.stringify(figures)}\n`,
      );
      if (round >= 0) table.add(name, figures);
    }
  }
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

async function startMoldau(brokers: number, { data, stops }: Run): Promise<Server> {
  const cluster = await LocalCluster.start({
    data: path.join(data, `moldau-${brokers}`),
    brokers,
    controllers: 1,
    port: 0,
    restart: false,
    settings: new Map([KEEP_SLOW_FOLLOWERS]),
  });
  stops.push(() => cluster.killAll());
  await cluster.untilReady();
  return { kind: 'moldau', bootstrap: cluster.bootstrap };
}

/** Starts the process that sends and runs the jobs. Returns a function that makes it measure one round. */
function startApplication(setup: Setup, { signal, stops }: Run): () => Promise<Record<string, number>> {
  const child = fork(PROGRAM, [JSON.stringify(setup)]);
  killOnExit(child);
  stops.push(() => child.kill('SIGKILL'));
  const ended = new AbortController();
  child.on('exit', (code) => ended.abort(new DevError(`the application ended with code ${code}`)));
  return async () => {
    const limits = [signal, ended.signal, AbortSignal.timeout(ROUND_MS_MAX + 2 * setup.durationMs)];
    child.send('round');
    const [figures] = await once(child, 'message', { signal: AbortSignal.any(limits) });
    return figures as Record<string, number>;
  };
}
