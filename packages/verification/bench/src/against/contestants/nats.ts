import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { DevError, findFreePorts } from '@moldau/local-cluster';
import { checkSettings, type Settings } from '../../stated-settings.ts';
import { NatsClient } from '../clients/nats-client.ts';
import type { Rivals } from '../rivals.ts';
import { BROKERS, type Cluster, type Contestant, READY_DEADLINE_MS, READY_POLL_MS } from './contestant.ts';
import { NodeProcess } from './node-process.ts';

const RESPONSE_DEADLINE_MS = 2_000;
/** The name under which a server reports `sync_interval: always`. */
const SYNC_ALWAYS = 'sync_always';

/** Three servers with JetStream that sync each write. The default is every two minutes. */
export function nats(rivals: Rivals): Contestant {
  return {
    name: 'NATS, flushed',
    system: 'nats',
    validatesBatches: false,
    start: async (directory, signal) => startNats({ programs: await rivals.natsPrograms(), directory }, signal),
  };
}

/** Starts the servers `server-1` to `server-3`. `programs` is the folder with `nats-server`. */
export async function startNats(
  { programs, directory }: { programs: string; directory: string },
  signal: AbortSignal,
): Promise<NatsCluster> {
  const ports = await findFreePorts(3 * BROKERS);
  const clientPorts = ports.slice(0, BROKERS);
  const monitorPorts = ports.slice(BROKERS, 2 * BROKERS);
  const routePorts = ports.slice(2 * BROKERS);
  const routes = routePorts.map((port) => `nats://127.0.0.1:${port}`).join(', ');
  const processes = clientPorts.map((port, index) => {
    const name = `server-${index + 1}`;
    const home = path.join(directory, name);
    mkdirSync(home, { recursive: true });
    const file = path.join(home, 'server.conf');
    const lines = [
      `server_name: ${name}`,
      `listen: "127.0.0.1:${port}"`,
      `http: "127.0.0.1:${monitorPorts[index]}"`,
      // The free disk space is checked before each row. Without this setting, a server would reserve part of it.
      `jetstream { store_dir: ${JSON.stringify(home)}, max_file_store: 1TB, sync_interval: always }`,
      `cluster { name: bench, listen: "127.0.0.1:${routePorts[index]}", routes: [${routes}] }`,
    ];
    writeFileSync(file, `${lines.join('\n')}\n`);
    const program = path.join(programs, 'nats-server');
    return new NodeProcess({ name, program, argv: ['-c', file], logFile: path.join(home, 'server.log') });
  });
  for (const process of processes) process.start();
  const servers = clientPorts.map((port) => `nats://127.0.0.1:${port}`);
  return new NatsCluster(processes, { servers, monitorPorts, programs, signal });
}

interface NatsAddresses {
  readonly servers: readonly string[];
  readonly monitorPorts: readonly number[];
  readonly programs: string;
  readonly signal: AbortSignal;
}

class NatsCluster implements Cluster {
  readonly client: NatsClient;
  /** Addresses for clients, in the order of the servers' names. */
  readonly servers: readonly string[];
  readonly #processes: readonly NodeProcess[];
  readonly #addresses: NatsAddresses;

  constructor(processes: readonly NodeProcess[], addresses: NatsAddresses) {
    this.#processes = processes;
    this.#addresses = addresses;
    this.servers = addresses.servers;
    this.client = new NatsClient({ ...addresses, untilInSync: () => this.untilReady() });
  }

  brokerPids(): number[] {
    return this.pids();
  }

  pids(): number[] {
    return this.#processes.map(({ pid }) => pid);
  }

  /** Resolves when all servers are healthy: each has found the leader, and its streams are up to date. */
  async untilReady(): Promise<void> {
    const { monitorPorts, signal } = this.#addresses;
    const deadlineMs = performance.now() + READY_DEADLINE_MS;
    for (const port of monitorPorts) {
      for (let missing = await missingOf(port); missing !== undefined; missing = await missingOf(port)) {
        signal.throwIfAborted();
        this.pids();
        if (performance.now() > deadlineMs) throw new DevError(`a NATS server was not ready in time: ${missing}`);
        await delay(READY_POLL_MS);
      }
    }
  }

  async checkSettings(): Promise<void> {
    for (const port of this.#addresses.monitorPorts) {
      const response = await fetch(`http://127.0.0.1:${port}/jsz`, { signal: AbortSignal.timeout(READY_DEADLINE_MS) });
      const { config } = (await response.json()) as { config: Settings };
      checkSettings('NATS', { stated: { [SYNC_ALWAYS]: true }, actual: config });
    }
  }

  async restartBroker(): Promise<void> {
    const broker = this.#processes[0];
    await broker?.kill();
    broker?.start();
  }

  async close(): Promise<void> {
    await Promise.all(this.#processes.map((process) => process.kill()));
  }
}

/** Returns why the server is not healthy, or undefined if it is. */
async function missingOf(monitorPort: number): Promise<string | undefined> {
  try {
    const response = await fetch(`http://127.0.0.1:${monitorPort}/healthz`, {
      signal: AbortSignal.timeout(RESPONSE_DEADLINE_MS),
    });
    const text = await response.text();
    return response.ok ? undefined : text;
  } catch (error) {
    // The server does not answer yet. The caller has a deadline.
    return error instanceof Error ? error.message : String(error);
  }
}
