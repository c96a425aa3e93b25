import { type Admin, type Client, createClient, type Message } from '@moldau/client';
import { type Cluster, type ClusterOptions, startCluster } from '@moldau/testing';
import { onTestFinished } from 'vitest';
import { type RunOptions, runCommand, type Said } from './run-command.ts';

/** A cluster of `@moldau/testing` for commands, with the empty topics `orders` (2 partitions) and `prices` (1). */
export class RealCluster {
  readonly nodes: Cluster;
  readonly client: Client;
  readonly admin: Admin;

  private constructor(nodes: Cluster) {
    this.nodes = nodes;
    this.client = nodes.client();
    this.admin = this.client.admin();
  }

  /** Starts a cluster that is closed when the current test ends. */
  static async start(options: ClusterOptions = {}): Promise<RealCluster> {
    const topics = [
      { name: 'orders', partitions: 2 },
      { name: 'prices', partitions: 1 },
    ];
    // One partition for each internal topic is created sooner than the default number.
    const settings = {
      'offsets.topic.num.partitions': 1,
      'transaction.state.log.num.partitions': 1,
      ...options.settings,
    };
    const nodes = await startCluster({ topics, ...options, settings });
    onTestFinished(() => nodes.close());
    return new RealCluster(nodes);
  }

  run(argv: readonly string[], options: RunOptions = {}): Promise<Said> {
    const env = { MOLDAU_CONFIG_DIR: '/nowhere', MOLDAU_BOOTSTRAP_SERVER: this.nodes.bootstrap.join(), ...options.env };
    return runCommand(argv, { ...options, env }, createClient);
  }

  /** Returns the first or the end offset of partition 0. */
  async offset(topic: string, at: 'earliest' | 'latest'): Promise<number> {
    const [found] = await this.admin.listOffsets([{ topic, partition: 0, at }]);
    return Number(found?.offset);
  }

  /** Returns the records of partition 0, without the name of their topic. */
  async records(topic: string): Promise<Omit<Message, 'topic'>[]> {
    const count = await this.offset(topic, 'latest');
    const records: Omit<Message, 'topic'>[] = [];
    if (count === 0) return records;
    await using consumer = this.client.consumer({ assignments: [{ topic, partition: 0, from: 'earliest' }] });
    for await (const { topic: _, ...record } of consumer) if (records.push(record) === count) break;
    return records;
  }
}
