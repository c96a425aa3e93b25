import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureConda, ensureInstalled, ensureJars, KAFKA_VERSION, runTool } from '@moldau/harness';
import { checkSettings } from '../stated-settings.ts';
import { LoadProcess } from './clients/load-process.ts';
import { KEEP_COMPILER_THREADS } from './process-usage.ts';

export const NATS_VERSION = '2.15.3';
const NATS_TOOL_VERSION = '0.5.0';
/** conda-forge builds kcat only for this minor version of librdkafka. */
const KCAT = ['kafkacat=1.7.1', 'librdkafka=2.13'];

const LOAD_PROGRAM = fileURLToPath(new URL('clients/KafkaLoad.java', import.meta.url));
const LOAD_OPTIONS = ['-Xms1g', '-Xmx1g', KEEP_COMPILER_THREADS, '-Dorg.slf4j.simpleLogger.defaultLogLevel=error'];
export const NATS_SERVER: string = `github.com/nats-io/nats-server/v2@v${NATS_VERSION}`;
const NATS_TOOL = `github.com/nats-io/natscli/nats@v${NATS_TOOL_VERSION}`;

/** Builds these modules of NATS, and returns the directory with their programs. @throws DevError */
export function installNats(packages: readonly string[], signal: AbortSignal): Promise<string> {
  return ensureInstalled({ name: 'nats', packages, signal }, async (folder, step) => {
    for (const module of packages) await step('go', ['install', module], { GOBIN: folder });
  });
}

/** Installs kcat, and returns the program. @throws DevError, also if its default is not acks=all */
export async function installKcat(signal: AbortSignal): Promise<string> {
  const program = path.join(await ensureConda({ name: 'kcat', packages: KCAT, signal }), 'bin/kcat');
  const settings = await runTool({ program, argv: ['-X', 'dump'], deadlineMs: 60_000, signal });
  const [, acks] = /^request\.required\.acks = (.*)$/m.exec(settings) ?? [];
  checkSettings('kcat', { stated: { acks: -1 }, actual: { acks } });
  return program;
}

/** Installs Kafka's broker and tools, and returns their class path. @throws DevError */
export function installKafka(version: string, signal: AbortSignal): Promise<string> {
  return ensureJars({ ...kafkaJars(version), signal });
}

/** Returns the packages of Maven that a node of Kafka needs, and the name of their folder. */
export function kafkaJars(version: string): { name: string; packages: readonly string[] } {
  const packages = ['kafka_2.13', 'kafka-tools'].map((name) => `org.apache.kafka:${name}:${version}`);
  return { name: 'kafka', packages };
}

/**
 * Installs the programs of rivals at their first use. Also remembers failures, so that a failed installation is not
 * repeated.
 */
export class Rivals {
  readonly #signal: AbortSignal;
  #jars: Promise<string> | undefined;
  #nats: Promise<string> | undefined;
  #load: LoadProcess | undefined;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** Returns the class path with Kafka's jars, for `java -cp`. @throws DevError if they cannot be installed */
  kafkaClassPath(): Promise<string> {
    this.#jars ??= installKafka(KAFKA_VERSION, this.#signal);
    return this.#jars;
  }

  /**
   * Returns the process with Kafka's client, and starts it if it does not run. One serves all clusters, so Moldau and
   * Kafka get their load from the same compiled code.
   *
   * @throws DevError
   */
  async kafkaLoad(): Promise<LoadProcess> {
    const argv = [...LOAD_OPTIONS, '-cp', await this.kafkaClassPath(), LOAD_PROGRAM];
    if (this.#load?.pid === undefined) this.#load = await LoadProcess.start('java', argv, this.#signal);
    return this.#load;
  }

  /** Returns the directory with `nats-server` and `nats`. @throws DevError if they cannot be installed */
  natsPrograms(): Promise<string> {
    this.#nats ??= installNats([NATS_SERVER, NATS_TOOL], this.#signal);
    return this.#nats;
  }
}
