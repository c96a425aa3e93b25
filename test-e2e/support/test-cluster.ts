import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type Client, createClient, type PartitionDescription, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { HOST, LocalCluster, type LocalClusterOptions } from '@moldau/local-cluster';
import { type Envelope, envelopeOf, moldau, type Said } from './command.ts';
import { NODE_FILE } from './programs.ts';
import { until } from './until.ts';

/** A cluster of real processes on free ports, with a client. */
export class TestCluster {
  readonly local: LocalCluster;
  readonly client: Client;
  readonly data: string;

  private constructor(local: LocalCluster, data: string) {
    this.local = local;
    this.client = createClient({ bootstrap: local.bootstrap, clientId: 'test' });
    this.data = data;
  }

  static async start(options: Partial<LocalClusterOptions> = {}): Promise<TestCluster> {
    const data = mkdtempSync(path.join(tmpdir(), 'moldau-e2e-'));
    const { brokers = 1, controllers = 1 } = options;
    const local = await LocalCluster.start({
      data,
      brokers,
      controllers,
      port: await freePort(3 * brokers + 2 * controllers),
      entryFile: NODE_FILE,
      restart: false,
      ...options,
    });
    const cluster = new TestCluster(local, data);
    try {
      await local.untilReady();
    } catch (error) {
      await cluster.close();
      throw error;
    }
    return cluster;
  }

  /** Runs a command against this cluster. */
  run(argv: readonly string[], stdin?: string): Promise<Said> {
    return moldau(['-b', this.local.bootstrap.join(), ...argv], stdin === undefined ? {} : { stdin });
  }

  /** Runs a command with `-o json`. Returns the document and the exit code. */
  async ask(argv: readonly string[], stdin?: string): Promise<Envelope & { readonly code: number }> {
    const said = await this.run(['-o', 'json', ...argv], stdin);
    return { ...envelopeOf(said), code: said.code };
  }

  /** Sends these values to partition 0. Resolves when all are acknowledged. */
  async send(topic: string, values: readonly string[]): Promise<void> {
    await using producer = this.client.producer({ value: string() });
    await Promise.all(values.map((value) => producer.send(topic, { value, partition: 0 })));
  }

  /** Reads all records of partition 0. */
  async read(topic: string): Promise<readonly (string | null)[]> {
    await using consumer = this.client.consumer({
      assignments: [{ topic, partition: 0, from: 'earliest' }],
      until: 'end',
      value: string(),
    });
    const values: (string | null)[] = [];
    for await (const { value } of consumer) values.push(value);
    return values;
  }

  /** Returns the metadata of partition 0. */
  async partition(topic: string): Promise<PartitionDescription | undefined> {
    const [described] = await this.client.admin().describeTopics([topic]);
    return described?.partitions[0];
  }

  async untilInSync(topic: string, isr: readonly number[]): Promise<void> {
    await until(`the ISR of ${topic} is ${isr}`, async () => {
      const partition = await this.partition(topic);
      return partition?.isr.toSorted((a, b) => a - b).join() === isr.join() && partition.leaderId >= 0;
    });
  }

  /**
   * Waits until each running broker has applied the metadata that is committed now. A command has a new client, which
   * asks any broker and accepts older metadata than the command before it has seen.
   */
  async untilMetadataApplied(): Promise<void> {
    const { commitOffset } = await this.client.admin().describeQuorum();
    for (const { plan, state } of this.local.nodes) {
      if (plan.role !== 'broker' || state !== 'running') continue;
      await until(`${plan.name} has applied the metadata up to ${commitOffset}`, async () => {
        const facts = await (await fetch(`http://${HOST}:${plan.adminPort}/readyz?verbose`)).text();
        return BigInt(/metadata: applied up to (\d+)/.exec(facts)?.[1] ?? -1) >= commitOffset;
      });
    }
  }

  async close(): Promise<void> {
    await this.client.close({ drain: false });
    await this.local.killAll();
    rmSync(this.data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  }
}

/** Returns `count` different values. */
export function valuesOf(prefix: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}-${String(index).padStart(6, '0')}`);
}
