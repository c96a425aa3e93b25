import { constants } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Logger } from '@moldau/base';
import { makePrivate, pinoLogger } from '@moldau/host';
import { PLATFORM, SAME_SIGNAL_MS } from '@moldau/host/platform';
import { HOST } from './cluster-plan.ts';
import { type NodeStatus, runningSupervisor, serveControl, statusOf } from './control.ts';
import { checkDataDirectory, DATA_DEFAULT, dataOption, ignoreInGit, isOwnDirectory } from './data-directory.ts';
import { DevError } from './dev-error.ts';
import { hasIdentity } from './identity-file.ts';
import { localBackups, withLocalBucket } from './local-bucket.ts';
import { LocalCluster } from './local-cluster.ts';
import { endedText, Notices } from './notices.ts';

/** Programs commit when they stop. With too few brokers they would try that for minutes. */
const PROGRAMS_STOP_MS = 5_000;

/** Options of `npm start` and `moldau dev up`. */
export interface DevUpOptions {
  /** Directory of the cluster. Default `.moldau`. */
  readonly data?: string;
  /** Default: as at the first start on this directory, where it is 3. */
  readonly brokers?: number;
  /** Default: as at the first start on this directory, where it is 3. */
  readonly controllers?: number;
  /** First port. Default: 19100 for brokers, 19090 for controllers, 19644 for admin. */
  readonly port?: number;
  /** Ports for Kafka clients, one for each broker. Default: 9092 and up. */
  readonly kafkaPorts?: readonly number[];
  /** Additional settings for every node. */
  readonly settings?: ReadonlyMap<string, string>;
  /** Whether killed nodes are restarted after 300 ms. Default false. */
  readonly restart?: boolean;
  /** Called with the nodes when all brokers are ready, after the "ready" line is written. */
  readonly onReady?: (nodes: readonly NodeStatus[]) => Promise<void>;
  /** Runs programs on the ready cluster. At a stop, the nodes wait some seconds for it to return. */
  readonly run?: (context: DevContext) => Promise<void>;
  readonly stdout: DevOutput;
  readonly stderr: DevOutput;
  /** Stops the cluster, as Ctrl-C does. */
  readonly signal?: AbortSignal;
}

/** A terminal, a pipe or a log. */
export type DevOutput = NodeJS.WriteStream | { readonly isTTY?: undefined; write(text: string): void };

/** What a program on the local cluster gets. */
export interface DevContext {
  readonly bootstrap: readonly string[];
  /** Directory of the cluster. */
  readonly data: string;
  /** Option for printed commands that selects this cluster: empty, or ` --data DIR`. */
  readonly dataOption: string;
  /** The port at which the other `dev` commands arrive. */
  readonly controlPort: number;
  readonly nodes: () => readonly NodeStatus[];
  /** The URLs of the servers that programs have started, by their names. `dev status` shows them. */
  readonly services: Map<string, string>;
  readonly notices: Notices;
  /** Shows errors as notices. */
  readonly logger: Logger;
  readonly stdout: DevOutput;
  /** Aborts when the cluster is asked to stop. */
  readonly signal: AbortSignal;
}

/**
 * Starts a local cluster, reports when it is ready, and runs it until SIGINT or SIGTERM. A second signal kills the
 * nodes at once. If this process is killed, the nodes notice and stop by themselves.
 *
 * @throws DevError
 */
export async function devUp(options: DevUpOptions): Promise<void> {
  const startedAtMs = performance.now();
  const data = options.data ?? DATA_DEFAULT;
  checkDataDirectory(data);
  const isOwn = isOwnDirectory(data);
  const notices = new Notices(options.stderr);
  let cluster: LocalCluster | undefined;
  const stop = stopSignal(() => cluster?.killAll());
  if (options.signal?.aborted) stop.ask();
  options.signal?.addEventListener('abort', () => stop.ask());
  try {
    const running = await runningSupervisor(data);
    if (running !== undefined) {
      throw new DevError(`a cluster already runs on ${data} (supervisor pid ${running})`, {
        hint:
          `show it with npx moldau dev status${dataOption(data)}, stop it with npx moldau dev down${dataOption(data)}, ` +
          'or start another one with --data DIR --port P',
      });
    }
    const restart = options.restart ?? false;
    const initial = hasIdentity(data) ? new Map() : localBackups(options.settings);
    cluster = await LocalCluster.start(
      {
        data,
        brokers: options.brokers,
        controllers: options.controllers,
        port: options.port,
        kafkaPorts: options.kafkaPorts,
        ...(options.settings && { settings: options.settings }),
        settingsOf: ({ role }) => (role === 'broker' ? withLocalBucket(data, options.settings) : initial),
        restart,
      },
      {
        onChange: (node, exit) => {
          if (exit === undefined || (node.state !== 'died' && node.state !== 'killed')) return;
          const startCommand = restart ? undefined : cluster?.startCommand(node.plan.name);
          notices.tell(endedText({ plan: node.plan, died: node.state === 'died', exit, startCommand }));
        },
        onError: (node, message) => notices.tell(`${node}: ${message}`),
      },
    );
    if (isOwn) {
      ignoreInGit(data);
      await makePrivate(data);
    }
    await runUntilStopped(cluster, { options, data, notices, stop, startedAtMs });
  } finally {
    await cluster?.close();
    stop.close();
  }
}

interface RunningCluster {
  readonly options: DevUpOptions;
  readonly data: string;
  readonly notices: Notices;
  readonly stop: StopSignal;
  readonly startedAtMs: number;
}

async function runUntilStopped(cluster: LocalCluster, running: RunningCluster): Promise<void> {
  const { options, data, notices, stop, startedAtMs } = running;
  const services = new Map<string, string>();
  const control = await serveControl(data, { cluster, services }, stop);
  try {
    const ready = cluster.untilReady();
    const early = await Promise.race([ready.then(() => false), stop.asked.then(() => true)]);
    if (early) {
      // This promise rejects when the cluster closes, and nothing awaits it any more.
      ready.catch(() => undefined);
      return;
    }
    const seconds = ((performance.now() - startedAtMs) / 1000).toFixed(1);
    options.stdout.write(`${readyLine(cluster, seconds)}\n`);
    await options.onReady?.(statusOf(cluster));
    const programs = options.run?.({
      bootstrap: cluster.bootstrap,
      data,
      dataOption: dataOption(data),
      controlPort: control.port,
      nodes: () => statusOf(cluster),
      services,
      notices,
      logger: pinoLogger({ level: 'error', human: true, write: (line) => notices.tell(line.trimEnd()) }),
      stdout: options.stdout,
      signal: stop.signal,
    });
    await Promise.race([programs, stop.asked.then(() => delay(PROGRAMS_STOP_MS, undefined, { ref: false }))]);
    await stop.asked;
    notices.tell('stopping brokers, then controllers (press Ctrl-C again to kill all nodes now)');
  } finally {
    stop.ask();
    await cluster.close();
    await control.close();
  }
}

/** Returns the line that scripts can wait for, and read the addresses from. */
function readyLine(cluster: LocalCluster, seconds: string): string {
  const brokers = cluster.plan.filter(({ role }) => role === 'broker');
  const admin = brokers.map(({ adminPort }) => `${HOST}:${adminPort}`);
  const kafka = cluster.kafkaBootstrap.join(',');
  return `ready in ${seconds} s: kafka ${kafka} grpc ${cluster.bootstrap.join(',')} admin ${admin.join(',')}`;
}

interface StopSignal {
  readonly asked: Promise<void>;
  readonly signal: AbortSignal;
  ask(): void;
  close(): void;
}

/** The first signal requests a stop. The second one calls `now` and exits. */
function stopSignal(now: () => Promise<void> | undefined): StopSignal {
  const controller = new AbortController();
  const asked = new Promise<void>((resolve) => {
    controller.signal.addEventListener('abort', () => resolve());
  });
  const ask = (): void => controller.abort();
  let askedAtMs = Number.NEGATIVE_INFINITY;
  const onSignal = (signal: NodeJS.Signals): void => {
    if (!controller.signal.aborted) {
      askedAtMs = performance.now();
      ask();
      return;
    }
    if (performance.now() - askedAtMs < SAME_SIGNAL_MS) return;
    const leave = (): void => process.exit(128 + constants.signals[signal]);
    void Promise.resolve(now()).then(leave, leave);
  };
  const signals = new Set([...PLATFORM.stopSignals, 'SIGHUP'] as const);
  for (const signal of signals) process.on(signal, onSignal);
  return {
    asked,
    signal: controller.signal,
    ask,
    close: () => {
      for (const signal of signals) process.off(signal, onSignal);
    },
  };
}
