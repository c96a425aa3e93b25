import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { uuidFromBytes } from '@moldau/base';
import { freePort, KAFKA_VERSION } from '@moldau/harness';
import { installKafka } from '../rivals.ts';
import { format, JAVA_OPTIONS, SHORT_RUN_OPTIONS } from './kafka.ts';
import { NodeProcess } from './node-process.ts';

/** A benchmark runs Kafka as its own script does. A test needs a quick start and short waits instead of throughput. */
type Purpose = 'benchmark' | 'test';

const PURPOSES: Record<Purpose, { javaOptions: readonly string[]; properties: readonly string[] }> = {
  benchmark: { javaOptions: JAVA_OPTIONS, properties: [] },
  test: {
    javaOptions: [...SHORT_RUN_OPTIONS, '-Xmx1G', '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn'],
    properties: [
      'offsets.topic.num.partitions=3',
      'transaction.state.log.num.partitions=3',
      ...['consumer', 'share'].flatMap((kind) => [
        `group.${kind}.min.heartbeat.interval.ms=500`,
        `group.${kind}.heartbeat.interval.ms=500`,
      ]),
    ],
  },
};

interface LoneKafkaOptions {
  /** Default: {@link KAFKA_VERSION}. */
  readonly version?: string;
  /** Passwords by user. With them, clients log in by SASL/PLAIN and need ACLs. The user `admin` is a super user. */
  readonly passwords?: Readonly<Record<string, string>>;
  /** Returns settings that override the others. It gets the value of `listeners`. */
  readonly settings?: (listeners: string) => Readonly<Record<string, string | number>>;
  /** Folders with the classes of plugins. */
  readonly classFolders?: readonly string[];
}

/** Single node of Apache Kafka, both controller and broker, on a free loopback port. */
export class LoneKafka {
  /** `host:port` */
  readonly address: string;
  readonly #process: NodeProcess;

  private constructor(address: string, process: NodeProcess) {
    this.address = address;
    this.#process = process;
  }

  /**
   * Starts the node. Returns when its process runs; the node answers some seconds later. @throws DevError if it cannot
   * be installed or started
   */
  static async start(
    directory: string,
    signal: AbortSignal,
    purpose: Purpose,
    { version = KAFKA_VERSION, passwords, settings, classFolders = [] }: LoneKafkaOptions = {},
  ): Promise<LoneKafka> {
    const classPath = [await installKafka(version, signal), ...classFolders].join(path.delimiter);
    const port = await freePort(2);
    const controllerPort = port + 1;
    mkdirSync(directory, { recursive: true });
    const file = path.join(directory, 'server.properties');
    const listeners = `${passwords ? 'SASL_PLAINTEXT' : 'PLAINTEXT'}://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controllerPort}`;
    const properties = [
      'process.roles=broker,controller',
      'node.id=1',
      `controller.quorum.voters=1@127.0.0.1:${controllerPort}`,
      'controller.listener.names=CONTROLLER',
      `listeners=${listeners}`,
      `log.dirs=${path.join(directory, 'data')}`,
      'offsets.topic.replication.factor=1',
      'transaction.state.log.replication.factor=1',
      'transaction.state.log.min.isr=1',
      'share.coordinator.state.topic.replication.factor=1',
      'share.coordinator.state.topic.min.isr=1',
      'share.coordinator.state.topic.num.partitions=1',
      'group.initial.rebalance.delay.ms=0',
      ...PURPOSES[purpose].properties,
      ...(passwords ? loginProperties(passwords) : []),
      ...Object.entries(settings?.(listeners) ?? {}).map(([name, value]) => `${name}=${value}`),
    ];
    writeFileSync(file, `${properties.join('\n')}\n`);
    await format({ file }, { classPath, clusterId: uuidFromBytes(randomBytes(16)), signal });
    const kafka = new NodeProcess({
      name: 'kafka',
      program: 'java',
      argv: [...PURPOSES[purpose].javaOptions, '-cp', classPath, 'kafka.Kafka', file],
      logFile: path.join(directory, 'node.log'),
    });
    kafka.start();
    return new LoneKafka(`127.0.0.1:${port}`, kafka);
  }

  /** @throws DevError with the end of its log if it has ended by itself */
  get pid(): number {
    return this.#process.pid;
  }

  /** Kills the process, and starts it again after `meanwhile`. The node answers some seconds later. */
  async restart(meanwhile: () => void): Promise<void> {
    await this.#process.kill();
    meanwhile();
    this.#process.start();
  }

  /** Kills the process with SIGKILL, because its files are not needed afterwards. */
  close(): Promise<void> {
    return this.#process.kill();
  }
}

function loginProperties(passwords: Readonly<Record<string, string>>): string[] {
  const own = randomBytes(16).toString('hex');
  const users = Object.entries({ ...passwords, broker: own }).map(([name, password]) => `user_${name}="${password}"`);
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule';
  return [
    'listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
    'inter.broker.listener.name=SASL_PLAINTEXT',
    'sasl.enabled.mechanisms=PLAIN',
    'sasl.mechanism.inter.broker.protocol=PLAIN',
    `listener.name.sasl_plaintext.plain.sasl.jaas.config=${module} required username="broker" password="${own}" ${users.join(' ')};`,
    'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    // The broker reaches its controller without a login.
    'super.users=User:admin;User:broker;User:ANONYMOUS',
  ];
}
