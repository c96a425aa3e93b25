import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { uuidFromBytes } from '@moldau/base';
import { runTool } from '@moldau/harness';
import { findFreePorts } from '@moldau/local-cluster';
import type { Settings } from '../../stated-settings.ts';
import { KafkaAdmin } from '../clients/kafka-admin.ts';
import { KafkaClient } from '../clients/kafka-client.ts';
import { KEEP_COMPILER_THREADS } from '../process-usage.ts';
import type { Rivals } from '../rivals.ts';
import { BROKERS, type Cluster, type Contestant } from './contestant.ts';
import { type KafkaTls, setUpKafkaTls, TLS_PORTS, TLS_SETTINGS } from './kafka-tls.ts';
import { NodeProcess } from './node-process.ts';

const CONTROLLERS = 3;
const FIRST_CONTROLLER_ID = 11;
const FORMAT_DEADLINE_MS = 60_000;
/** Kafka's defaults: no sync unless a topic asks for it, and batches are stored as they come. */
const STATED = {
  'log.flush.interval.messages': String(2n ** 63n - 1n),
  'log.flush.interval.ms': null,
  'compression.type': 'producer',
};
/** Java options for a tool that ends before optimized code would pay. */
export const SHORT_RUN_OPTIONS: readonly string[] = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
/** Java options of Kafka's own start script. */
export const JAVA_OPTIONS: readonly string[] = [
  '-Xms1G',
  '-Xmx1G',
  '-server',
  '-XX:+UseG1GC',
  '-XX:MaxGCPauseMillis=20',
  '-XX:InitiatingHeapOccupancyPercent=35',
  '-XX:+ExplicitGCInvokesConcurrent',
  '-Djava.awt.headless=true',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
];

export interface KafkaVariant {
  /** `replicated` is Kafka's default: it acknowledges a record before it is on any disk. `flushed` syncs each append. */
  readonly durability: 'replicated' | 'flushed';
  readonly tls: boolean;
}

/** Three controllers and three brokers in KRaft mode, otherwise with Kafka's defaults. */
export function kafka(variant: KafkaVariant, rivals: Rivals): Contestant {
  const topicConfigs = new Map(variant.durability === 'flushed' ? [['flush.messages', '1']] : []);
  return {
    name: `Kafka, ${variant.durability}${variant.tls ? ', TLS' : ''}`,
    system: 'kafka',
    validatesBatches: true,
    start: async (directory, signal) => {
      const classPath = await rivals.kafkaClassPath();
      const ports = await findFreePorts(TLS_PORTS + CONTROLLERS + BROKERS);
      const tlsPorts = ports.splice(0, TLS_PORTS);
      const tls = variant.tls ? await setUpKafkaTls(directory, tlsPorts) : undefined;
      const nodes = plan(directory, ports, tls);
      const clusterId = uuidFromBytes(randomBytes(16));
      await Promise.all(nodes.map((node) => format(node, { classPath, clusterId, signal })));
      const processes = nodes.map(
        ({ name, file, log }) =>
          new NodeProcess({
            name,
            program: 'java',
            argv: [...JAVA_OPTIONS, KEEP_COMPILER_THREADS, '-cp', classPath, 'kafka.Kafka', file],
            logFile: log,
          }),
      );
      for (const process of processes) process.start();
      const bootstrap = ports.slice(CONTROLLERS).map((port) => `127.0.0.1:${port}`);
      return new KafkaCluster(
        processes,
        new KafkaAdmin(bootstrap, signal),
        new KafkaClient({ bootstrap, listener: tls?.listener, rivals, directory, topicConfigs, signal }),
        { ...STATED, ...(tls && TLS_SETTINGS) },
      );
    },
  };
}

interface KafkaNode {
  readonly name: string;
  /** Path of its properties file. */
  readonly file: string;
  readonly log: string;
}

/** Writes the properties of each node. `ports` contains the ports of the controllers, then those of the brokers. */
function plan(directory: string, ports: readonly number[], tls: KafkaTls | undefined): KafkaNode[] {
  const voters = ports.slice(0, CONTROLLERS).map((port, index) => `${FIRST_CONTROLLER_ID + index}@127.0.0.1:${port}`);
  return ports.map((port, index) => {
    const isController = index < CONTROLLERS;
    const id = isController ? FIRST_CONTROLLER_ID + index : index - CONTROLLERS + 1;
    const name = `${isController ? 'controller' : 'broker'}-${id}`;
    const home = path.join(directory, name);
    mkdirSync(home, { recursive: true });
    const listeners = isController
      ? [`CONTROLLER://127.0.0.1:${port}`]
      : [`PLAINTEXT://127.0.0.1:${port}`, ...(tls?.listenersOf(id) ?? [])];
    const properties = [
      `process.roles=${isController ? 'controller' : 'broker'}`,
      `node.id=${id}`,
      `controller.quorum.voters=${voters.join(',')}`,
      'controller.listener.names=CONTROLLER',
      `listeners=${listeners.join()}`,
      ...(tls?.properties ?? []),
      `log.dirs=${path.join(home, 'data')}`,
      `offsets.topic.replication.factor=${BROKERS}`,
      // The same as in Moldau's local cluster. With a single consumer, the delay would only cost time.
      'group.initial.rebalance.delay.ms=0',
      // By default the files of a deleted topic stay for a minute, in which the loads would fill the disk.
      'log.segment.delete.delay.ms=100',
      'log.initial.task.delay.ms=100',
    ];
    const file = path.join(home, 'server.properties');
    writeFileSync(file, `${properties.join('\n')}\n`);
    return { name, file, log: path.join(home, 'node.log') };
  });
}

export async function format(
  { file }: Pick<KafkaNode, 'file'>,
  { classPath, clusterId, signal }: { classPath: string; clusterId: string; signal: AbortSignal },
): Promise<void> {
  await runTool({
    program: 'java',
    argv: [
      ...SHORT_RUN_OPTIONS,
      '-cp',
      classPath,
      'kafka.tools.StorageTool',
      'format',
      // One argument, because an id may begin with a hyphen.
      `--cluster-id=${clusterId}`,
      '--config',
      file,
    ],
    deadlineMs: FORMAT_DEADLINE_MS,
    signal,
  });
}

class KafkaCluster implements Cluster {
  readonly client: KafkaClient;
  readonly #processes: readonly NodeProcess[];
  readonly #admin: KafkaAdmin;
  readonly #stated: Settings;

  constructor(processes: readonly NodeProcess[], admin: KafkaAdmin, client: KafkaClient, stated: Settings) {
    this.#processes = processes;
    this.#admin = admin;
    this.#stated = stated;
    this.client = client;
  }

  brokerPids(): number[] {
    return this.pids().slice(CONTROLLERS);
  }

  pids(): number[] {
    return this.#processes.map(({ pid }) => pid);
  }

  untilReady(): Promise<void> {
    return this.#admin.untilReady();
  }

  checkSettings(): Promise<void> {
    return this.#admin.checkSettings('broker', '1', this.#stated);
  }

  async restartBroker(): Promise<void> {
    const broker = this.#processes[CONTROLLERS];
    await broker?.kill();
    broker?.start();
  }

  async close(): Promise<void> {
    await Promise.all(this.#processes.map((process) => process.kill()));
  }
}
