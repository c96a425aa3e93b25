import {
  type Ports,
  present,
  type RpcHandler,
  type RpcStream,
  type RpcStreamEvents,
  randomUuid,
  streamHandler,
  type UnaryMethod,
} from '@moldau/base';
import { CONTROLLER_TIMES, type ControllerTimes } from '@moldau/controller';
import { alterPartitionReassignments, controllerHandlers, QuorumController } from '@moldau/controller/parts';
import {
  type ClusterImage,
  encodeBatch,
  isActive,
  METADATA_VERSION,
  METADATA_VERSION_MIN,
  partitionOf,
} from '@moldau/metadata';
import {
  AlterPartitionReassignmentsRequest,
  ControllerService,
  type FollowMetadataRequest,
  type FollowMetadataResponse,
  type MetadataRecord,
} from '@moldau/proto';
import { InstantQuorum } from './instant-quorum.ts';

export const CLUSTER_ID = 'CCCCCCCCCCCCCCCCCCCCCA';
const NODE_ID = 11;
/** A leader that a test has moved stays where it is. */
const TIMES: ControllerTimes = { ...CONTROLLER_TIMES, leaderBalanceIntervalMs: 2 ** 30 };

type Interceptor<Request, Response> = (
  request: Request,
  handle: () => Promise<Response>,
) => Response | Promise<Response>;

/**
 * The real controller on an {@link InstantQuorum}. A test can also commit records that no request produces, such as any
 * leader, and intercept the requests of brokers.
 */
export class TestController {
  readonly address = 'controller:19090';
  /** Overrides that count when the controller opens. */
  times: Partial<ControllerTimes> = {};
  /** Delay of the metadata, in addition to that of heartbeat responses. */
  feedDelayMs = 0;
  /** If set, the controller ends metadata streams with this message. */
  feedRejection: string | undefined;
  readonly #ports: Ports;
  readonly #interceptors = new Map<string, Interceptor<unknown, unknown>>();
  #running: { readonly controller: QuorumController; readonly quorum: InstantQuorum } | undefined;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  get image(): ClusterImage {
    return this.#controller.committed;
  }

  get #controller(): QuorumController {
    return present(this.#running, 'an open controller').controller;
  }

  /** Founds a cluster at the lowest level that is served, and listens. */
  async open(): Promise<void> {
    const ports = this.#ports;
    const { address } = this;
    const config = { nodeId: NODE_ID, directory: '', listenAddress: address, initialVoters: [] };
    const controller = new QuorumController(ports, config, { ...TIMES, ...this.times });
    const quorum = new InstantQuorum(ports.timers, controller.writer, {
      clusterId: CLUSTER_ID,
      nodeId: NODE_ID,
      address,
    });
    this.#running = { controller, quorum };
    controller.writer.attach(quorum);
    const founding = encodeBatch(
      [
        { record: { kind: 'cluster', value: { clusterId: CLUSTER_ID } } },
        { record: { kind: 'featureLevel', value: { name: METADATA_VERSION, level: METADATA_VERSION_MIN } } },
      ],
      ports.clock.wallMs(),
    );
    const { committed } = quorum.propose(founding);
    quorum.commit();
    await committed;
    await quorum.start();
    const handlers = controllerHandlers(ports, controller, quorum).map((handler) => this.#intercepted(handler));
    await ports.rpc.listen({ address, listener: 'controller', handlers });
  }

  /** Sends the requests of a method to the interceptor, which may pass them on. Undefined removes the interceptor. */
  intercept<Request, Response>(
    method: UnaryMethod<Request, Response>,
    interceptor: Interceptor<Request, Response> | undefined,
  ): void {
    if (interceptor === undefined) this.#interceptors.delete(method.path);
    else this.#interceptors.set(method.path, interceptor as Interceptor<unknown, unknown>);
  }

  /** Returns a list that collects the requests of a method from now on. */
  requests<Request, Response>(method: UnaryMethod<Request, Response>): readonly Request[] {
    const requests: Request[] = [];
    this.intercept(method, (request, handle) => {
      requests.push(request);
      return handle();
    });
    return requests;
  }

  /** Commits the records as one batch. Returns its offset. */
  commit(records: readonly MetadataRecord[]): number {
    this.#controller.writer.write(records);
    this.#running?.quorum.commit();
    return this.image.offset;
  }

  createTopic(
    name: string,
    replicas: readonly (readonly number[])[],
    configs: Readonly<Record<string, string>> = {},
  ): string {
    const topicId = randomUuid(this.#ports.random);
    const records: MetadataRecord[] = [{ record: { kind: 'topic', value: { topicId, name } } }];
    for (const [key, value] of Object.entries(configs)) records.push(configRecord(name, key, value));
    for (const [partition, ids] of replicas.entries()) {
      const isr = ids.filter((id) => isActive(this.#controller.projected.brokers.get(id)));
      records.push({
        record: {
          kind: 'partition',
          value: {
            topicId,
            partition,
            replicas: ids.map((brokerId) => ({
              brokerId,
              directoryId: '',
              incarnationId: randomUuid(this.#ports.random),
            })),
            isr,
            elr: [],
            leader: isr[0] ?? -1,
            leaderEpoch: 0,
            partitionEpoch: 0,
            addingReplicas: [],
            removingReplicas: [],
            isRecoveringFromBucket: false,
            tailRemoval: undefined,
            failoverEpoch: undefined,
            originOrder: undefined,
          },
        },
      });
    }
    this.commit(records);
    return topicId;
  }

  setMetadataVersion(level: number): void {
    this.commit([{ record: { kind: 'featureLevel', value: { name: METADATA_VERSION, level } } }]);
  }

  setConfig(topic: string, name: string, value: string): void {
    this.commit([configRecord(topic, name, value)]);
  }

  setClusterConfig(name: string, value: string): void {
    this.commit([{ record: { kind: 'config', value: { resourceType: 'cluster', resourceName: '', name, value } } }]);
  }

  /** For tests of a stall or a cut link, in which a demotion would move the leaders. */
  turnOffDemotions(): void {
    this.setClusterConfig('broker.stall.time.max.ms', '0');
  }

  /** Moves the leadership to a member of the ISR. */
  moveLeader(topicId: string, partition: number, leader: number): void {
    const state = partitionOf(this.#controller.projected, topicId, partition);
    if (state === undefined || state.leader < 0 || !state.isr.includes(leader)) return;
    this.commit([
      {
        record: {
          kind: 'partitionChange',
          value: { ...NO_CHANGE, topicId, partition, leader },
        },
      },
    ]);
  }

  /** Makes the broker the leader and only in-sync replica, whatever it lacks. */
  electUncleanly(topicId: string, partition: number, leader: number): void {
    const lists = { isr: { brokerIds: [leader] }, elr: { brokerIds: [] } };
    this.commit([
      { record: { kind: 'partitionChange', value: { ...NO_CHANGE, ...lists, topicId, partition, leader } } },
    ]);
  }

  /** Starts, changes or (without brokers) cancels a reassignment. Returns the error code. */
  reassign(topic: string, partition: number, brokerIds?: readonly number[]): number {
    const reassignments = [{ topic, partition, replicas: brokerIds && { brokerIds } }];
    const request = AlterPartitionReassignmentsRequest.create({ reassignments, allowReplicationFactorChange: true });
    const { projected, context } = this.#controller;
    const { records, respond } = alterPartitionReassignments(projected, request, context);
    const offset = records.length > 0 ? this.commit(records) : projected.offset;
    return present(respond(offset).outcomes[0], 'the outcome').errorCode;
  }

  fence(brokerId: number): void {
    if (this.#controller.projected.brokers.get(brokerId)?.fenced !== false) return;
    this.#controller.fence(brokerId, 'the test fences it');
    this.#running?.quorum.commit();
  }

  #intercepted(handler: RpcHandler): RpcHandler {
    const { followMetadata } = ControllerService;
    if (handler.method.path === followMetadata.path)
      return streamHandler(followMetadata, (stream) => this.#feed(stream));
    if (!('handle' in handler)) return handler;
    return {
      method: handler.method,
      handle: async (request, context) => {
        const handle = (): Promise<unknown> => handler.handle(request, context);
        const interceptor = this.#interceptors.get(handler.method.path);
        return await (interceptor === undefined ? handle() : interceptor(request, handle));
      },
    };
  }

  /** Returns the controller's feed with {@link feedDelayMs} and {@link feedRejection}. */
  #feed(stream: RpcStream<FollowMetadataResponse>): RpcStreamEvents<FollowMetadataRequest> {
    const feed = this.#controller.follow({
      send: (message) => {
        if (this.feedDelayMs === 0) return stream.send(message);
        this.#ports.timers.after(this.feedDelayMs, () => stream.send(message));
        return true;
      },
      ready: () => stream.ready(),
      pause: () => stream.pause(),
      resume: () => stream.resume(),
      close: (reason) => stream.close(reason),
    });
    return {
      onMessage: (request, memory) => {
        if (this.feedRejection === undefined) feed.onMessage(request, memory);
        else stream.close({ code: 'failed', message: this.feedRejection });
      },
      onReady: () => feed.onReady(),
      onClose: (reason) => feed.onClose(reason),
    };
  }
}

const NO_CHANGE = {
  isr: undefined,
  elr: undefined,
  leader: undefined,
  replicas: undefined,
  bumpLeaderEpoch: false,
  isRecoveringFromBucket: undefined,
  tailRemoval: undefined,
  failoverEpoch: undefined,
  originOrder: undefined,
  moved: undefined,
  addingReplicas: undefined,
  removingReplicas: undefined,
} as const;

function configRecord(resourceName: string, name: string, value: string): MetadataRecord {
  return { record: { kind: 'config', value: { resourceType: 'topic', resourceName, name, value } } };
}
