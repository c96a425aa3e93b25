import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay, setImmediate } from 'node:timers/promises';
import { type Client, createClient, string } from '@moldau/client';
import { partitionsOf } from '@moldau/harness';
import { DevError, type LocalCluster } from '@moldau/local-cluster';
import { BROKERS } from '../against/contestants/contestant.ts';
import { pidsOf, usageOf } from '../against/process-usage.ts';
import { latencyOf } from '../features-run/cost.ts';
import { FigureTable, prefixed } from '../figure-table.ts';
import { printTable } from '../table.ts';
import { type Run, startMoldau, takeTurns } from '../turns.ts';
import { until } from '../until.ts';
import type { KeysOptions } from './keys-options.ts';

const TOPIC = 'histories';
/** The producer sends only between turns of the event loop. */
const KEYS_PER_TURN = 10_000;
/** Three brokers at rest use less than half of this. */
const IDLE_CORES_MAX = 0.2;
/** A read waits while its index is built. */
const READ_MS_MAX = 600_000;

/** Measures two clusters that differ only in the number of keys, and prints the table. */
export async function measureHistory(options: KeysOptions, run: Run): Promise<void> {
  const table = new FigureTable();
  const sites: Site[] = [];
  const add = ({ name }: Site, figures: Record<string, number>): void => {
    process.stderr.write(`history, ${name}: ${JSON.stringify(figures)}\n`);
    table.add(name, figures);
  };
  for (const keys of [options.fewKeys, options.manyKeys]) {
    const cluster = await startMoldau(`history-${keys}`, { brokers: BROKERS, controllers: 1 }, run);
    const site = new Site(cluster, { ...options, keys }, run);
    sites.push(site);
    add(site, { 'filling the topic until the first read, s': await secondsOf(() => site.fill()) });
    await until('the brokers have merged their indexes', () => site.isIdle());
  }
  await takeTurns(sites, { ...options, label: 'history' }, table);
  for (const site of sites) add(site, await site.memory());
  for (const site of sites) add(site, await site.recoveries());
  await printTable(table.table({ baseline: sites[0]?.name }));
}

/** A cluster with one partition of so many keys. */
class Site {
  readonly name: string;
  readonly #cluster: LocalCluster;
  readonly #options: KeysOptions & { readonly keys: number };
  readonly #signal: AbortSignal;
  readonly #client: Client;
  /** One key in so many has a history. */
  readonly #stride: number;

  constructor(cluster: LocalCluster, options: KeysOptions & { readonly keys: number }, { signal, stops }: Run) {
    this.name = `${options.keys.toLocaleString('en-US')} keys`;
    this.#cluster = cluster;
    this.#options = options;
    this.#signal = signal;
    this.#client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
    this.#stride = Math.ceil(options.keys / options.histories);
    stops.push(() => this.#client.close());
  }

  /** Each pass over the keys adds a record to each history, and writes an equal share of the other keys. */
  async fill(): Promise<void> {
    const { keys, records, valueBytes } = this.#options;
    const configs = { 'key.index': 'history' };
    await this.#client.admin().createTopics([{ name: TOPIC, partitions: 1, replicationFactor: BROKERS, configs }]);
    let failure: unknown;
    const producer = this.#client.producer({
      key: string(),
      lingerMs: 5,
      onDelivery: ({ error }) => (failure ??= error),
    });
    const value = new Uint8Array(valueBytes);
    for (let pass = 0; pass < records; pass++) {
      for (let id = 0; id < keys && failure === undefined; id++) {
        if (id % KEYS_PER_TURN === 0) await setImmediate(undefined, { signal: this.#signal });
        if (id % this.#stride !== 0 && id % records !== pass) continue;
        while (!producer.enqueue(TOPIC, { key: keyOf(id), value })) await producer.ready();
      }
    }
    await producer.close();
    if (failure !== undefined) throw failure;
    await this.#read(this.#client);
  }

  async isIdle(): Promise<boolean> {
    const used = (): number => usageOf(pidsOf(this.#cluster, 'broker')).processorSeconds;
    const before = used();
    await delay(1000);
    return used() - before < IDLE_CORES_MAX;
  }

  readonly measure = async (): Promise<Record<string, number>> =>
    prefixed('one history, ms', await latencyOf({ steps: this.#options.reads }, () => this.#read(this.#client)));

  async memory(): Promise<Record<string, number>> {
    const leader = this.#cluster.node(String(await leaderOf(this.#client))).pid;
    const pids = pidsOf(this.#cluster, 'broker').toSorted((a, b) => Number(b === leader) - Number(a === leader));
    return Object.fromEntries(
      usageOf(pids).residentBytes.map((bytes, index) => [
        `resident memory of ${index === 0 ? 'the leader' : `follower ${index}`}, MB`,
        bytes / 1e6,
      ]),
    );
  }

  async recoveries(): Promise<Record<string, number>> {
    const cluster = this.#cluster;
    const { id, name, directory } = cluster.node(String(await leaderOf(this.#client))).plan;
    const failover = await secondsOf(async () => {
      await cluster.kill(name);
      await this.#read(this.#client);
    });
    const figures = {
      'kill -9 of the leader until the next read, s': failover,
      'its start until it leads and answers a read, s': await secondsOf(() => this.#startAndRead(id)),
    };
    const index = path.join(directory, 'log', 'keys');
    // The index of a tiny topic is only in memory.
    if (!existsSync(index)) return figures;
    await cluster.kill(name);
    await this.#read(this.#client);
    rmSync(index, { recursive: true });
    return { ...figures, 'the same with a deleted index, s': await secondsOf(() => this.#startAndRead(id)) };
  }

  /** Only a leader shows that its index is ready. A new client knows no former leader that could answer instead. */
  async #startAndRead(id: number): Promise<void> {
    const { name, grpcPort } = this.#cluster.node(String(id)).plan;
    this.#cluster.start(name);
    await this.#cluster.untilReady([name]);
    await using client = createClient({ bootstrap: [`127.0.0.1:${grpcPort}`], clientId: 'bench' });
    await until(`${name} leads again`, async () => {
      const [{ leader, isr } = { leader: -1, isr: [] }] = await partitionsOf(client, TOPIC);
      if (leader !== id && isr.some((each) => each === id)) await client.admin().electLeaders('all');
      return leader === id;
    });
    await this.#read(client);
  }

  /** Reads the history of a random key. @throws DevError if it is not complete */
  async #read(client: Client): Promise<void> {
    const { keys, records } = this.#options;
    const key = keyOf(this.#stride * Math.floor((Math.random() * keys) / this.#stride));
    const history = client
      .keys(TOPIC, { key: string() })
      .history(key, { timeoutMs: READ_MS_MAX, signal: this.#signal });
    const { length } = await Array.fromAsync(history);
    if (length !== records) throw new DevError(`the history of ${key} has ${length} records, not ${records}`);
  }
}

/** Keys have the same length in both topics. */
function keyOf(id: number): string {
  return `k${1e9 + id}`;
}

async function leaderOf(client: Client): Promise<number | undefined> {
  return (await partitionsOf(client, TOPIC))[0]?.leader;
}

async function secondsOf(work: () => Promise<void>): Promise<number> {
  const startMs = performance.now();
  await work();
  return (performance.now() - startMs) / 1000;
}
