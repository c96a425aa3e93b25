import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { DevError, LocalCluster } from '@moldau/local-cluster';
import { KafkaAdmin } from '../against/clients/kafka-admin.ts';
import { BROKERS } from '../against/contestants/contestant.ts';
import { KEEP_SLOW_FOLLOWERS } from '../against/contestants/moldau.ts';
import { type SecuritySetup, setUpSecurity } from '../against/contestants/moldau-security.ts';
import { pidsOf } from '../against/process-usage.ts';
import { KafkaPeer } from '../kafka-peer.ts';
import { LeaderConnection } from './leader-connection.ts';
import type { Load } from './loads.ts';

export interface SideOptions {
  readonly checkout: string;
  readonly directory: string;
  readonly nodeArguments: readonly string[];
  readonly tls: boolean;
  readonly load: Load;
  readonly batch: Uint8Array;
}

/** What the client saw of some slices. */
export interface Tally {
  batches: number;
  loadedMs: number;
  readonly latenciesMs: number[];
}

const SERVER_ENTRY = 'packages/cluster/server/src/main.ts';
const TOPIC = 'paired';
/** A long round must not fill the disk. */
const KEPT_BYTES = 256 * 1024 * 1024;

/** The cluster of one checkout, and its client. It has one controller, since controllers do nothing for a batch. */
export class Side implements AsyncDisposable {
  readonly #options: SideOptions;
  readonly #cluster: LocalCluster;
  readonly #security: SecuritySetup | undefined;
  readonly #peers: KafkaPeer[] = [];
  readonly #leaders: LeaderConnection[] = [];
  #tally: Tally = emptyTally();

  private constructor(options: SideOptions, cluster: LocalCluster, security: SecuritySetup | undefined) {
    this.#options = options;
    this.#cluster = cluster;
    this.#security = security;
  }

  /** Starts the processes. @throws DevError if the directory is no installed checkout */
  static async start(options: SideOptions): Promise<Side> {
    const { checkout, directory, nodeArguments } = options;
    const entryFile = path.join(checkout, SERVER_ENTRY);
    if (!existsSync(entryFile))
      throw new DevError(`${checkout} is not a checkout of Moldau: it has no ${SERVER_ENTRY}`);
    if (!existsSync(path.join(checkout, 'node_modules')))
      throw new DevError(`the dependencies of ${checkout} are not installed`, {
        hint: `npm --prefix ${checkout} run bench -- --help`,
      });
    mkdirSync(directory, { recursive: true });
    const security = options.tls ? await setUpSecurity('TLS', directory) : undefined;
    const cluster = await LocalCluster.start({
      data: directory,
      brokers: BROKERS,
      controllers: 1,
      port: 0,
      restart: false,
      entryFile,
      nodeArguments,
      ...security?.cluster,
      settings: new Map([KEEP_SLOW_FOLLOWERS, ...(options.load.settings ?? []), ...(security?.cluster.settings ?? [])]),
    });
    return new Side(options, cluster, security);
  }

  /** @throws DevError if a node has ended */
  pids(): number[] {
    return pidsOf(this.#cluster);
  }

  /** Waits for the cluster, creates the topic and connects to its leaders. @throws DevError */
  async prepare(signal: AbortSignal): Promise<void> {
    const { load, batch } = this.#options;
    const admin = new KafkaAdmin(this.#cluster.kafkaBootstrap, signal);
    await admin.untilReady();
    const kept = String(load.keptBytes ?? KEPT_BYTES);
    await admin.createTopic(
      TOPIC,
      load.partitions,
      new Map([
        ['segment.bytes', kept],
        ['retention.bytes', kept],
      ]),
    );
    const { topicId, leaders } = await admin.describe(TOPIC);
    const ca = this.#security && readFileSync(this.#security.caFile, 'utf8');
    for (const [index, address] of (this.#security?.listener.bootstrap ?? this.#cluster.kafkaBootstrap).entries()) {
      const partitions = [...leaders.keys()].filter((partition) => leaders.get(partition) === index + 1);
      if (partitions.length !== load.partitions / BROKERS)
        throw new DevError(
          `the leaders are uneven: broker ${index + 1} has ${partitions.length} of ${load.partitions}`,
        );
      const peer = await KafkaPeer.open(address, ca);
      this.#peers.push(peer);
      this.#leaders.push(await LeaderConnection.over(peer, { topicId, partitions, batch }));
    }
    await load.prepare?.(this.#leaders);
  }

  get leaders(): readonly LeaderConnection[] {
    return this.#leaders;
  }

  async slice(): Promise<void> {
    await this.#options.load.beforeSlice?.(this.#leaders);
    const startedMs = performance.now();
    await this.#options.load.slice(this.#leaders, (batches, sentAtMs) => {
      this.#tally.batches += batches;
      this.#tally.latenciesMs.push(performance.now() - sentAtMs);
    });
    this.#tally.loadedMs += performance.now() - startedMs;
  }

  /** Returns the tally since the last call. */
  takeTally(): Tally {
    const tally = this.#tally;
    this.#tally = emptyTally();
    return tally;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const peer of this.#peers) peer.close();
    await this.#cluster.killAll();
  }
}

function emptyTally(): Tally {
  return { batches: 0, loadedMs: 0, latenciesMs: [] };
}
