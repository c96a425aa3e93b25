/**
 * The cluster that gets the generated requests: three controllers and three brokers without faults. It has no ghost
 * and no checkers, because a client may rightly delete or rewrite what it owns.
 */
import {
  type LogFields,
  type LogLevel,
  MalformedBytesError,
  type ObjectStorage,
  type Ports,
  type StorageTuning,
} from '@moldau/base';
import { type Broker, start as startBroker } from '@moldau/broker';
import { type Controller, start as startController } from '@moldau/controller';
import { SASL_MECHANISMS } from '@moldau/kafka-protocol';
import { LogRing, Scheduler, SimDisk, SimNetwork, SimObjectStore, type SimRandom } from '@moldau/sim-host';
import { Machine, type MachineOptions } from '../world/machine.ts';
import {
  BROKER_IDS,
  brokerAddress,
  brokerHost,
  CONTROLLER_IDS,
  controllerAddress,
  controllerHost,
  kafkaAddress,
} from '../world/names.ts';
import { NodeFailure } from '../world/world.ts';
import { simStorage } from '../world/world-bucket.ts';
import type { Listeners } from './routes.ts';

/** The user who may do everything in a locked cluster. */
export const SUPER_USER = 'root';

export const LISTENERS: Listeners = {
  brokers: new Map(BROKER_IDS.map((id) => [id, { grpc: brokerAddress(id), kafka: kafkaAddress(id) }])),
  controllers: new Map(CONTROLLER_IDS.map((id) => [id, controllerAddress(id)])),
};

/** Errors in the log that a client can rightly cause for its own records. Any other one fails the run. */
const CLIENT_ERRORS: readonly string[] = ['the partition has a newer epoch of the producer than the marker'];

/** A gRPC message with more nested messages than the codec allows is rejected, and logged as a failed handler. */
function isTooLarge(error: unknown): boolean {
  return error instanceof MalformedBytesError && error.message.endsWith('nested messages');
}

/** A promise of the cluster is broken. */
export class RequestsFailure extends Error {
  override readonly name = 'RequestsFailure';
}

class WatchedRing extends LogRing {
  onError: (node: string, event: string, fields: LogFields) => void = () => undefined;

  override add(node: string, level: LogLevel, event: string, fields: LogFields): void {
    super.add(node, level, event, fields);
    if (level === 'error' && !CLIENT_ERRORS.includes(event) && !isTooLarge(fields['err']))
      this.onError(node, event, fields);
  }
}

export class RequestCluster {
  readonly scheduler: Scheduler;
  readonly ring: LogRing;
  readonly controllers: readonly Machine<Controller>[];
  readonly brokers: readonly Machine<Broker>[];
  /** False once a client has spoken in the name of nodes, which rightly complain then. */
  failsOnLoggedErrors = true;
  readonly #random: SimRandom;
  readonly #network: SimNetwork;
  readonly #clients: Machine<Ports>[] = [];
  #failure: Error | undefined;

  /** @param isLocked whether clients log in, and ACLs apply */
  constructor(random: SimRandom, isLocked: boolean, tuning?: StorageTuning) {
    this.#random = random;
    this.scheduler = new Scheduler(random.fork('scheduler'));
    this.#network = new SimNetwork(this.scheduler, random.fork('network'));
    this.#network.onHandlerError = ({ process }, error) => {
      if (!isTooLarge(error)) this.fail(new NodeFailure(process.name, error));
    };
    const ring = new WatchedRing(this.scheduler);
    ring.onError = (node, event, { err }) => {
      if (this.failsOnLoggedErrors) this.fail(new RequestsFailure(`${node}: ${event}: ${err}`, { cause: err }));
    };
    this.ring = ring;
    this.controllers = CONTROLLER_IDS.map((nodeId) =>
      this.#machine<Controller>(controllerHost(nodeId), {
        boot: (ports) => bootController(ports, nodeId),
        stop: (controller) => controller.close(),
      }),
    );
    const bucket = new SimObjectStore(this.scheduler, random.fork('bucket'));
    this.brokers = BROKER_IDS.map((nodeId) =>
      this.#machine<Broker>(brokerHost(nodeId), {
        boot: (ports) =>
          bootBroker(ports, nodeId, isLocked, tuning && simStorage(ports, bucket.connect(ports.timers), tuning)),
        stop: (broker) => broker.close(),
      }),
    );
  }

  get nodes(): readonly (Machine<Controller> | Machine<Broker>)[] {
    return [...this.controllers, ...this.brokers];
  }

  /** Starts a host for clients, and returns its ports. */
  async client(host: string): Promise<Ports> {
    const { promise, resolve } = Promise.withResolvers<Ports>();
    const machine = this.#machine<Ports>(host, {
      boot: async (ports) => {
        resolve(ports);
        return ports;
      },
      stop: async () => undefined,
    });
    this.#clients.push(machine);
    machine.start();
    return await promise;
  }

  /** Moves the date of every host. */
  skipDate(byMs: number): void {
    for (const { process } of [...this.nodes, ...this.#clients]) process.wallOffsetMs += byMs;
  }

  /** Ends the run with this error. */
  fail(error: Error): void {
    this.#failure ??= error;
  }

  /** Runs until the condition holds, or for this time. @throws the failure of the run */
  async run(limits: { readonly ms: number; readonly events: number }, until = (): boolean => false): Promise<boolean> {
    const check = (): void => {
      if (this.#failure !== undefined) throw this.#failure;
    };
    const startMs = this.scheduler.nowMs;
    const options = { until, untilMs: startMs + limits.ms, eventsMax: limits.events, afterEvent: check };
    const end = await this.scheduler.run(options);
    check();
    if (end !== 'events') return end === 'until';
    throw new RequestsFailure(`busy loop: ${limits.events} events in ${Math.round(this.scheduler.nowMs - startMs)} ms`);
  }

  #machine<Node>(host: string, node: Pick<MachineOptions<Node>, 'boot' | 'stop'>): Machine<Node> {
    const [scheduler, network, ring, random] = [this.scheduler, this.#network, this.ring, this.#random];
    return new Machine<Node>(
      { scheduler, network, ring, random, tap: {} },
      {
        host,
        clockRate: 1,
        disk: new SimDisk(random.fork(`disk ${host}`)),
        ...node,
        onCrash: (_, reason) => this.fail(new NodeFailure(host, reason)),
      },
    );
  }
}

function bootController(ports: Ports, nodeId: number): Promise<Controller> {
  return startController(ports, {
    nodeId,
    directory: '/controller',
    listenAddress: controllerAddress(nodeId),
    initialVoters: CONTROLLER_IDS.map((voter) => ({ nodeId: voter, address: controllerAddress(voter) })),
    initialConfigs: new Map([
      ['log.cleaner.backoff.ms', '2000'],
      ['log.cleaner.min.cleanable.ratio', '0.1'],
      ['group.share.record.lock.duration.ms', '2000'],
      ['errors.deadletterqueue.auto.create.topics.enable', 'true'],
    ]),
    // Starts then read snapshots, too.
    snapshotEntries: 200,
  });
}

function bootBroker(
  ports: Ports,
  nodeId: number,
  isLocked: boolean,
  objectStorage: ObjectStorage | undefined,
): Promise<Broker> {
  const mechanisms = SASL_MECHANISMS.filter((name) => name !== 'OAUTHBEARER');
  const sasl = isLocked ? { mechanisms, sessionMsMax: 0 } : undefined;
  const internal = { topicPartitions: BROKER_IDS.length, topicSegmentBytes: 256 * 1024 };
  return startBroker(ports, {
    nodeId,
    logDirectories: ['/broker/log'],
    metadataDirectory: '/broker/metadata',
    listenAddress: brokerAddress(nodeId),
    controllers: CONTROLLER_IDS.map(controllerAddress),
    kafka: { listeners: [{ name: 'KAFKA', listenAddress: kafkaAddress(nodeId), sasl }] },
    sasl,
    objectStorage,
    authentication: { tokenSecret: 'secret of the simulation', lockoutMs: 0 },
    authorizer: isLocked ? { superUsers: new Set([`User:${SUPER_USER}`]), allowsIfNoAclFound: false } : undefined,
    groups: {
      ...internal,
      sessionTimeoutMsMin: 300,
      initialRebalanceDelayMs: 0,
      consumerSessionTimeoutMs: 6_000,
      shareSessionTimeoutMs: 6_000,
      offsetsRetentionCheckMs: 2_000,
    },
    transactions: internal,
    share: internal,
    retentionCheckMs: 2_000,
    controlledShutdownMs: 3_000,
  });
}
