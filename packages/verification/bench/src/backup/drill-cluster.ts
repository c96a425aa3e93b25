import { mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Client, createClient, type RestoreDescription, type RestorePoint } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { DevError, LocalCluster, type LocalClusterOptions } from '@moldau/local-cluster';
import { ACCOUNTS, Bank } from './bank.ts';

const WAIT_MS_MAX = 120_000;
/** Transfers that must succeed between two faults. */
const TRANSFERS = 30;

export interface DrillOptions extends Partial<Pick<LocalClusterOptions, 'port' | 'entryFile'>> {
  /** Gets a folder with the disks. */
  readonly parent: string;
  readonly settings: Readonly<Record<string, string>>;
  readonly brokers: number;
}

/** Real processes on empty disks: a cluster that is lost, or one that is restored from its bucket. */
export class DrillCluster {
  readonly local: LocalCluster;
  readonly client: Client;
  readonly #data: string;
  readonly #ended = new AbortController();
  #waitMsMax = WAIT_MS_MAX;

  private constructor(local: LocalCluster, data: string) {
    this.local = local;
    this.client = createClient({
      bootstrap: local.bootstrap,
      clientId: 'drill',
      logger: pinoLogger({ level: 'error' }),
    });
    this.#data = data;
  }

  static async start({ parent, settings, ...nodes }: DrillOptions): Promise<DrillCluster> {
    const data = mkdtempSync(path.join(parent, 'cluster-'));
    const options = { data, controllers: 1, port: 0, restart: false, ...nodes };
    await using unready = new AsyncDisposableStack();
    const local = await LocalCluster.start({ ...options, settings: new Map(Object.entries(settings)) });
    const cluster = unready.use(new DrillCluster(local, data));
    await local.untilReady();
    unready.move();
    return cluster;
  }

  async enableBackups(intervalMs: number): Promise<void> {
    this.#waitMsMax = intervalMs + WAIT_MS_MAX;
    const configs = Object.entries({ 'backup.enable': 'true', 'backup.interval.ms': String(intervalMs) });
    await this.client
      .admin()
      .alterConfigs(configs.map(([setting, value]) => ({ type: 'cluster', name: '', setting, value })));
  }

  /** The tellers work until the cluster is destroyed. */
  async openBank(): Promise<Bank> {
    await this.client.admin().createTopics([{ name: ACCOUNTS, partitions: 6 }]);
    const bank = new Bank(this.client, this.#ended.signal);
    await bank.untilMore(TRANSFERS);
    return bank;
  }

  /** Kills brokers in turn with SIGKILL, the storage coordinator first, and starts each again. */
  async killBrokers(bank: Bank, kills: number): Promise<void> {
    const [state] = await this.client.admin().describeTopics(['__tier_state']);
    const coordinatorId = Math.max(1, state?.partitions[0]?.leaderId ?? 1);
    for (let kill = 0; kill < kills; kill++) {
      const name = String(((coordinatorId - 1 + kill) % this.local.bootstrap.length) + 1);
      await this.local.kill(name);
      this.local.start(name);
      await this.local.untilReady([name]);
      await bank.untilMore(TRANSFERS);
    }
  }

  /** Waits for the next scheduled point with all topics. */
  nextPoint(): Promise<{ readonly storeId: string; readonly point: RestorePoint }> {
    const sinceMs = Date.now();
    return this.#until('a restore point', async () => {
      const [store] = await this.client.admin().listBackups();
      const point = store?.points.find(({ timeMs, leftOutCount }) => timeMs > sinceMs && leftOutCount === 0);
      return store && point && { storeId: store.storeId, point };
    });
  }

  /** Restores the newest point of a cluster folder. */
  async restore(storeId: string): Promise<RestoreDescription> {
    const admin = this.client.admin();
    await admin.restoreBackup({ storeId });
    return await this.#until('the end of the restore', async () => {
      const state = await admin.describeRestore();
      return state?.isDone === true ? state : undefined;
    });
  }

  /** Kills all nodes at once, and deletes their disks. */
  async destroy(): Promise<void> {
    await this.local.killAll();
    this.#ended.abort();
    await this.client.close({ drain: false });
    rmSync(this.#data, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.destroy();
  }

  async #until<T>(what: string, find: () => Promise<T | undefined>): Promise<T> {
    for (const endMs = performance.now() + this.#waitMsMax; performance.now() < endMs; await delay(25)) {
      const found = await find();
      if (found !== undefined) return found;
    }
    const problems = (await this.client.admin().describeProblems()).map(({ summary, cause }) => `${summary}: ${cause}`);
    throw new DevError([`${what} did not come within ${this.#waitMsMax / 1000} s`, ...problems].join('\n'));
  }
}
