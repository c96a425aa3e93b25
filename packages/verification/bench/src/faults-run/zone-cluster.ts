import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { present, uuidFromBytes } from '@moldau/base';
import { type Client, createClient, MoldauError } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { DevError } from '@moldau/local-cluster';
import { KafkaAdmin } from '../against/clients/kafka-admin.ts';
import { format, SHORT_RUN_OPTIONS } from '../against/contestants/kafka.ts';
import { NodeProcess } from '../against/contestants/node-process.ts';
import { controllerIn, NODES, ZONES } from '../faults/faults.ts';
import type { Crash, Setup } from '../faults/steps.ts';
import { diskOf, hostOf, NEVER, namespaceOf } from './site.ts';

const MOLDAU = path.join(import.meta.dirname, '../../../../../scripts/moldau.mjs');
/** The load is light, and Java's second compiler would take the processors from both systems. */
const JAVA = ['java', '-Xmx512m', ...SHORT_RUN_OPTIONS, '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn'];
const IN_SYNC_REPLICAS_MIN = 2;
const POLL_MS = 250;
const PATIENCE_MS = 150_000;

/** A broker and a controller in each zone of the site, with default settings. */
export class ZoneCluster {
  readonly #setup: Setup;
  /** The nodes that were started, and not killed. */
  readonly #started = new Map<number, NodeProcess>();
  readonly #crashes = new Map<number, Crash>();

  constructor(setup: Setup) {
    this.#setup = setup;
  }

  /** @throws DevError */
  async configure(): Promise<void> {
    const { system, classPath } = this.#setup;
    const clusterId = uuidFromBytes(randomBytes(16));
    await Promise.all(
      NODES.map(async (node) => {
        const file = this.#file(node, 'properties');
        writeFileSync(file, `${this.#properties(node).join('\n')}\n`);
        if (system === 'kafka') await format({ file }, { classPath, clusterId, signal: NEVER });
      }),
    );
  }

  /** Returns a new client with the system's own protocol. It has no connection that an earlier fault has stalled. */
  connect(zones: readonly number[] = ZONES): Client {
    return connectOver(this.#setup.system === 'kafka' ? 'kafka://' : 'grpc', zones);
  }

  /** @throws DevError if the topic does not have the stated settings */
  checkSettings(topic: string): Promise<void> {
    const stated = { 'min.insync.replicas': IN_SYNC_REPLICAS_MIN, 'unclean.leader.election.enable': false };
    return new KafkaAdmin(ZONES.map(kafkaAddress), NEVER).checkSettings('topic', topic, stated);
  }

  /** Keeps all nodes running until the condition holds. A failed request counts as no. @throws DevError after a deadline */
  async until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
    const deadlineMs = performance.now() + PATIENCE_MS;
    let lastError = '';
    while (performance.now() < deadlineMs) {
      for (const node of NODES) this.#ensureRunning(node);
      try {
        if (await isSo()) return;
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        lastError = `; the last error was: ${error.message}`;
      }
      await delay(POLL_MS);
    }
    throw new DevError(`timed out after ${PATIENCE_MS / 1000} s waiting for ${what}${lastError}`);
  }

  /** Returns the nodes that have ended by themselves since the last call. */
  takeCrashes(): Crash[] {
    for (const node of NODES) this.#noteCrash(node);
    const crashes = [...this.#crashes.values()];
    this.#crashes.clear();
    return crashes;
  }

  /** @throws DevError if the node does not run */
  async kill(node: number): Promise<void> {
    this.#signal(node, 'SIGKILL');
    await this.#started.get(node)?.kill();
    this.#started.delete(node);
  }

  /** @throws DevError if the node does not run */
  freeze(node: number): void {
    this.#signal(node, 'SIGSTOP');
  }

  thaw(): void {
    for (const [node, { isRunning }] of this.#started) if (isRunning) this.#signal(node, 'SIGCONT');
  }

  /** Signals the whole process group, because `moldau server` runs the node as its child. */
  #signal(node: number, signal: NodeJS.Signals): void {
    process.kill(-present(this.#started.get(node), 'a started node').pid, signal);
  }

  #noteCrash(node: number): void {
    const started = this.#started.get(node);
    if (started === undefined || started.isRunning) return;
    this.#crashes.set(node, { node, lastWords: started.lastWords });
    this.#started.delete(node);
  }

  #ensureRunning(node: number): void {
    this.#noteCrash(node);
    if (this.#started.has(node)) return;
    const { system, classPath } = this.#setup;
    const command =
      system === 'kafka'
        ? [...JAVA, '-cp', classPath, 'kafka.Kafka']
        : [process.execPath, MOLDAU, 'server', '--config'];
    const argv = ['netns', 'exec', namespaceOf(node), ...command, this.#file(node, 'properties')];
    const started = new NodeProcess({ name: `node ${node}`, program: 'ip', argv, logFile: this.#file(node, 'log') });
    started.start();
    this.#started.set(node, started);
  }

  #properties(node: number): string[] {
    const isKafka = this.#setup.system === 'kafka';
    const data = path.join(diskOf(this.#setup.directory, node), 'data');
    const shared = [
      `node.id=${node}`,
      `controller.quorum.voters=${ZONES.map(controllerIn)
        .map((id) => `${id}@${controllerAddress(id)}`)
        .join()}`,
      `min.insync.replicas=${IN_SYNC_REPLICAS_MIN}`,
      isKafka ? 'controller.listener.names=CONTROLLER' : 'insecure.listeners=true',
    ];
    if (!ZONES.includes(node)) {
      return [
        ...shared,
        'process.roles=controller',
        `listeners=CONTROLLER://${controllerAddress(node)}`,
        `${isKafka ? 'log.dirs' : 'metadata.log.dir'}=${data}`,
      ];
    }
    return [
      ...shared,
      'process.roles=broker',
      `broker.rack=zone-${node}`,
      `listeners=${isKafka ? 'PLAINTEXT' : `GRPC://${grpcAddress(node)},KAFKA`}://${kafkaAddress(node)}`,
      `log.dirs=${data}`,
      `metadata.log.dir=${this.#file(node, 'metadata')}`,
    ];
  }

  #file(node: number, extension: string): string {
    return path.join(this.#setup.directory, `${node}.${extension}`);
  }
}

export function connectOver(protocol: 'grpc' | 'kafka://', zones: readonly number[] = ZONES): Client {
  const bootstrap = zones.map((zone) => (protocol === 'grpc' ? grpcAddress(zone) : `kafka://${kafkaAddress(zone)}`));
  // Clients log the faults that they deal with. Only errors matter here.
  return createClient({ bootstrap, logger: pinoLogger({ level: 'error' }) });
}

export function kafkaAddress(broker: number): string {
  return `${hostOf(broker)}:9092`;
}

export function grpcAddress(broker: number): string {
  return `${hostOf(broker)}:19100`;
}

function controllerAddress(controller: number): string {
  return `${hostOf(controller)}:19090`;
}
