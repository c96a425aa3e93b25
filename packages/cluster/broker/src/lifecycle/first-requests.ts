// A broker that starts has only the metadata that it has stored. It refuses the requests of clients until the controller
// has confirmed that, except those that are listed here. So a new kind of request cannot tell old state.
//
// A new broker listens before it can serve, and a coordinator is named before it has loaded its new partition. Requests
// wait in both cases, because not every client repeats every request. Each wait is limited, and the request then gets
// its usual error. Once a broker has come that far, nothing waits here again.
import { anonymousCaller, type Ports, type RpcHandler, sleep } from '@moldau/base';
import { OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import { ApiService, type Coverage } from '@moldau/proto';
import type { KafkaHandler } from '../kafka/kafka-handler.ts';
import { checkCurrent } from '../requests/leadership.ts';
import type { BrokerParts } from './broker-parts.ts';

/** Below the timeouts of clients, and of the calls between brokers. */
const WAIT_MS_MAX = 3000;
const CHECK_MS = 10;

/** The Kafka APIs and gRPC methods that are sent to a coordinator. */
// biome-ignore format: lists of names
const COORDINATED = {
  groups: [
    'JoinGroup', 'SyncGroup', 'Heartbeat', 'GroupHeartbeat', 'LeaveGroup', 'ConsumerGroupHeartbeat', 'ShareGroupHeartbeat',
    'DescribeGroup', 'DescribeGroups', 'ConsumerGroupDescribe', 'ShareGroupDescribe', 'DeleteGroup', 'DeleteGroups',
    'OffsetCommit', 'CommitOffsets', 'OffsetFetch', 'FetchOffsets', 'OffsetDelete', 'DeleteOffsets', 'MirrorOffsets',
    'TxnOffsetCommit', 'CommitTransactionOffsets', 'AlterShareGroupOffsets', 'DeleteShareGroupOffsets',
  ],
  transactions: [
    'InitProducerId', 'AddPartitionsToTxn', 'AddOffsetsToTxn', 'AddPartitionsToTransaction', 'EndTxn', 'EndTransaction',
    'AbortTransaction', 'DescribeTransaction', 'DescribeTransactions',
  ],
  shareStates: ['OpenShareState', 'ReadShareState', 'ListShareStates', 'ResetShareStates', 'MirrorShareState'],
};

/** Their handlers act on the connection or its bytes at once. Clients send other requests before them. */
const NEVER_HELD = ['Produce', 'Fetch', 'ShareFetch', 'ShareAcknowledge', 'SaslHandshake', 'SaslAuthenticate'];

/** The requests that a broker answers without current metadata. */
// biome-ignore format: lists of names
const ANSWERED_AT_START: ReadonlySet<string> = new Set([
  // A connection begins with these.
  'ApiVersions', 'DescribeProxyTrust',
  // The broker leads and coordinates nothing yet. It says so, and names no other leader.
  ...NEVER_HELD, 'ListOffsets', 'OffsetForLeaderEpoch', ...Object.values(COORDINATED).flat(),
  // Operators find out with these why a broker does not start. They tell its own state, or the controllers answer them.
  'DescribeProblems', 'DescribeEvents', 'DescribeConfigs', 'DescribeLogDirs', 'ReplaceLogDir', 'DescribeQuorum',
  'DescribeStrays', 'DescribeFeatures', 'MayStop', 'AddVoter', 'RemoveVoter',
]);

/** `absent`: what a request needs may be on its way, or may not exist. `preparing`: it is on its way. */
type Readiness = 'absent' | 'preparing' | 'ready';

/** Wraps the handlers of both protocols. */
export class FirstRequests {
  readonly #isCurrent: () => boolean;
  readonly #start: Gate;
  readonly #byRequest = new Map<string, Gate>();

  constructor({ config, coordinators, lease, observer, ports }: BrokerParts, isCurrent: () => boolean) {
    this.#isCurrent = isCurrent;
    const newUntilMs = observer.image.offset === 0 ? ports.clock.nowMs() + WAIT_MS_MAX : -Infinity;
    this.#start = new Gate(ports, () =>
      (isCurrent() && !lease.fenced) || ports.clock.nowMs() >= newUntilMs ? 'ready' : 'preparing',
    );
    const readiness = (name: string, { partitions: loaded }: Coverage): Readiness => {
      const topic = topicByName(observer.image, name);
      if (topic === undefined) return 'absent';
      const own = topic.partitions.filter(({ leader, leaderEpoch }) => leader === config.nodeId && leaderEpoch === 0);
      return own.every(({ partition }) => loaded.includes(partition)) ? 'ready' : 'preparing';
    };
    for (const [kind, topic] of [
      ['groups', OFFSETS_TOPIC],
      ['transactions', TRANSACTIONS_TOPIC],
      ['shareStates', SHARE_STATE_TOPIC],
    ] as const) {
      const gate = new Gate(ports, () => readiness(topic, coordinators[kind].shards.coverage));
      for (const name of COORDINATED[kind]) this.#byRequest.set(name, gate);
    }
  }

  grpc(handler: RpcHandler): RpcHandler {
    const { path } = handler.method;
    const name = path.slice(path.lastIndexOf('/') + 1);
    if ('open' in handler || (anonymousCaller(path).isNode && !this.#byRequest.has(name))) return handler;
    // The handler of Metadata answers a part of it.
    const needsMetadata = !ANSWERED_AT_START.has(name) && path !== ApiService.metadata.path;
    const handle: typeof handler.handle = (request, call) => {
      if (needsMetadata) checkCurrent(this.#isCurrent);
      return handler.handle(request, call);
    };
    return {
      ...handler,
      handle: (request, call) => this.#wait(name, request)?.then(() => handle(request, call)) ?? handle(request, call),
    };
  }

  kafka(handler: KafkaHandler): KafkaHandler {
    const { name } = handler.api;
    if (NEVER_HELD.includes(name)) return handler;
    const serve: KafkaHandler['serve'] = (request, call) => {
      if (!ANSWERED_AT_START.has(name)) checkCurrent(this.#isCurrent);
      return handler.serve(request, call);
    };
    return {
      ...handler,
      serve: (request, call) => this.#wait(name, request)?.then(() => serve(request, call)) ?? serve(request, call),
    };
  }

  #wait(name: string, request: unknown): Promise<void> | undefined {
    // Any broker gives an id to a producer without transactions.
    const isPlain = name === 'InitProducerId' && !(request as { transactionalId: string | null }).transactionalId;
    return (isPlain ? undefined : this.#byRequest.get(name)?.wait()) ?? this.#start.wait();
  }
}

/** Lets requests wait together, so that they continue in their order. */
class Gate {
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #readiness: () => Readiness;
  #isOpen = false;
  #waiting: Promise<void> | undefined;

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, readiness: () => Readiness) {
    this.#ports = ports;
    this.#readiness = readiness;
  }

  /** Returns undefined if a request need not wait. */
  wait(): Promise<void> | undefined {
    if (this.#isOpen || this.#waiting !== undefined) return this.#waiting;
    this.#isOpen = this.#readiness() === 'ready';
    if (!this.#isOpen) this.#waiting = this.#watch();
    return this.#waiting;
  }

  async #watch(): Promise<void> {
    const { clock, timers } = this.#ports;
    const endMs = clock.nowMs() + WAIT_MS_MAX;
    do await sleep(timers, CHECK_MS);
    while (this.#readiness() !== 'ready' && clock.nowMs() < endMs);
    // A partition that cannot be loaded must not delay the requests for the others again.
    this.#isOpen = this.#readiness() !== 'absent';
    this.#waiting = undefined;
  }
}
