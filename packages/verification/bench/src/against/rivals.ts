import { ensureInstalled, ensureJars, KAFKA_VERSION } from '@moldau/harness';
import { KafkaLoad } from './clients/kafka-load.ts';

export const NATS_VERSION = '2.15.3';
const NATS_TOOL_VERSION = '0.5.0';

/** Kafka's broker, its tools, and a logger. Without the logger Kafka does not print why it fails to start. */
const JARS = [
  `org.apache.kafka:kafka_2.13:${KAFKA_VERSION}`,
  `org.apache.kafka:kafka-tools:${KAFKA_VERSION}`,
  'org.slf4j:slf4j-simple:1.7.36',
];
const GO_MODULES = [
  `github.com/nats-io/nats-server/v2@v${NATS_VERSION}`,
  `github.com/nats-io/natscli/nats@v${NATS_TOOL_VERSION}`,
];

/**
 * Installs the programs of rivals at their first use. Also remembers failures, so that a failed installation is not
 * repeated.
 */
export class Rivals {
  readonly #signal: AbortSignal;
  #jars: Promise<string> | undefined;
  #nats: Promise<string> | undefined;
  #load: KafkaLoad | undefined;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** Returns the class path with Kafka's jars, for `java -cp`. @throws DevError if they cannot be installed */
  kafkaClassPath(): Promise<string> {
    this.#jars ??= ensureJars({ name: 'kafka', packages: JARS, signal: this.#signal });
    return this.#jars;
  }

  /** Returns the process with Kafka's client, and starts it if it does not run. @throws DevError */
  async kafkaLoad(): Promise<KafkaLoad> {
    if (this.#load?.pid === undefined) this.#load = await KafkaLoad.start(await this.kafkaClassPath(), this.#signal);
    return this.#load;
  }

  /** Returns the directory with `nats-server` and `nats`. @throws DevError if they cannot be installed */
  natsPrograms(): Promise<string> {
    const wanted = { name: 'nats', packages: GO_MODULES, signal: this.#signal };
    this.#nats ??= ensureInstalled(wanted, async (folder, step) => {
      for (const module of GO_MODULES) await step('go', ['install', module], { GOBIN: folder });
    });
    return this.#nats;
  }
}
