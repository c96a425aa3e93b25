import { pureChecksum, type Rpc, type RpcChannel, RpcError, type RpcStream, type RpcStreamEvents } from '@moldau/base';
import { Client, type NodeClientOptions } from '@moldau/client';
import { NodeRandom, NodeTimers, nodeCompression, nodeCrypto, pinoLogger, systemClock } from '@moldau/host';
import {
  ApiService,
  type ClusterProblem,
  DescribeProblemsResponse,
  type FetchRequest,
  type ListOffsetsRequest,
  type MetadataRequest,
  type QuorumReplica,
  type TopicInfo,
} from '@moldau/proto';
import { type RunOptions, runCommand, type Said } from './run-command.ts';

interface Partition {
  endOffset: number;
  leaderId: number;
  replicas: readonly number[];
  isr: readonly number[];
  addingReplicas: readonly number[];
  removingReplicas: readonly number[];
  offlineReplicas: readonly number[];
}

const QUIET = pinoLogger({ level: 'silent' });

/**
 * A stand-in for the metadata and the admin calls of a cluster. It holds states that a real cluster leaves at once or
 * that `startCluster` cannot cause: moves in progress, racks, offline directories. Other tests use `RealCluster`.
 */
export class ScriptedCluster {
  readonly topics = new Map<string, Partition[]>();
  /** Requests other than reads: path and request. */
  readonly changes: [path: string, request: unknown][] = [];
  /** The options of each client that a command has created. */
  readonly clients: NodeClientOptions[] = [];
  brokerIds: readonly number[] = [1, 2, 3];
  readonly racks = new Map<number, string>();
  readonly units = new Map<number, number>();
  /** The racks that subscriptions have named. */
  readonly consumerRacks = new Set<string>();
  /** By topic, where it is above 1. */
  readonly minInsyncZones = new Map<string, number>();
  /** Of all topics. */
  leaderZones: TopicInfo['leaderZones'];
  /** Whether broker 3 is fenced. */
  fencedBroker = false;
  /** The evidence for which broker 2 is demoted. */
  demotedFor: string | undefined;
  problems: readonly ClusterProblem[] = [];
  problemRequestCount = 0;
  readonly cordoned = new Set<number>();
  /** The configs that are described; undefined: `onChange` answers. */
  configs: readonly { readonly name: string; readonly value: string }[] | undefined;
  /** Size of each replica on a broker. */
  replicaBytes: (brokerId: number) => number = () => 2_048;
  /** Controllers that follow without a vote. */
  observers: readonly QuorumReplica[] = [];
  reachable = true;
  /** The path of a method whose calls reach no broker. */
  unreachablePath: string | undefined;
  isUnconfirmed = false;
  /** Problem of the second data directory of broker 1; empty: none. */
  directoryProblem = '';
  /** For how long that directory has not answered. It then holds all replicas of `orders`. */
  directoryStalledMs: number | undefined;
  /** Whether the node is a controller, which implements no calls of a broker. */
  isController = false;
  /** Answers `changes`; the default reports success. */
  onChange: (path: string, request: unknown) => unknown = () => ({ metadataOffset: 1 });

  addTopic(name: string, partitions: number): Partition[] {
    const made = Array.from({ length: partitions }, () => ({
      endOffset: 0,
      leaderId: 1,
      replicas: [1, 2, 3],
      isr: [1, 2, 3],
      addingReplicas: [],
      removingReplicas: [],
      offlineReplicas: [],
    }));
    this.topics.set(name, made);
    return made;
  }

  run(argv: readonly string[], options: RunOptions = {}): Promise<Said> {
    return runCommand(argv, options, (given) => {
      this.clients.push(given);
      const { tls: _, ...clientOptions } = given;
      const ports = {
        clock: systemClock,
        timers: new NodeTimers(systemClock),
        random: new NodeRandom(),
        rpc: this.#rpc(),
        checksum: pureChecksum,
        compression: nodeCompression,
        crypto: nodeCrypto,
        logger: QUIET,
      };
      return new Client(ports, clientOptions);
    });
  }

  #rpc(): Rpc {
    return {
      listen: () => Promise.reject(new Error('clients do not listen')),
      probe: () => Promise.resolve('refused'),
      connect: (address) => this.#channel(address),
    };
  }

  #channel(address: string): RpcChannel {
    return {
      address,
      close: () => undefined,
      call: async (method, request) => {
        await Promise.resolve();
        if (this.isController) throw new RpcError({ code: 'unimplemented', message: `no ${method.path}` });
        if (!this.reachable || method.path === this.unreachablePath)
          throw new RpcError({ code: 'refused', message: `connect to ${address} rejected` });
        return this.#answer(address, method.path, request) as never;
      },
      open: (_, events) => this.#openFetch(events),
    };
  }

  #answer(address: string, path: string, request: unknown): unknown {
    switch (path) {
      case ApiService.metadata.path:
        return this.#metadata(request as MetadataRequest);
      case ApiService.listOffsets.path:
        return { results: (request as ListOffsetsRequest).items.map((item) => this.#offset(item)) };
      case ApiService.describeReplicaLogDirs.path: {
        const held = this.directoryStalledMs === undefined ? [] : (this.topics.get('orders') ?? []);
        return {
          replicas: held.map((_, partition) => ({
            topic: 'orders',
            partition,
            path: '/data/0/b',
            sizeBytes: 0,
            moveFailure: '',
          })),
        };
      }
      case ApiService.describeLogDirs.path: {
        const logDirs: object[] = [{ directoryId: 'A', path: `/data/${address.at(-1)}/a`, problem: '' }];
        if (address.endsWith('0'))
          logDirs.push({
            directoryId: 'B',
            path: '/data/0/b',
            problem: this.directoryProblem,
            stalledMs: this.directoryStalledMs,
          });
        const brokerId = Number(address.at(-1)) + 1;
        const replicas = [...this.topics].flatMap(([topic, partitions]) =>
          partitions.flatMap((each, partition) =>
            each.replicas.includes(brokerId) ? [{ topic, partition, sizeBytes: this.replicaBytes(brokerId) }] : [],
          ),
        );
        return { logDirs, replicas };
      }
      case ApiService.describeProblems.path:
        this.problemRequestCount++;
        return DescribeProblemsResponse.create({ problems: this.problems });
      case ApiService.countRecords.path:
        throw new RpcError({ code: 'unimplemented', message: 'as an older broker' });
      case ApiService.describeTraffic.path:
        return { startedMs: 1, timeMs: 2, replicationBytesIn: 0, replicationBytesOut: 0, topics: [] };
      case ApiService.describeQuorum.path: {
        const voter = (nodeId: number): unknown => ({
          nodeId,
          directoryId: `dir-${nodeId}`,
          address: `127.0.0.1:${19079 + nodeId}`,
          logEndOffset: nodeId === 11 ? 500 : -1,
          lastContactMs: nodeId === 11 ? 0 : 40,
        });
        const voters = [11, 12, 13].map(voter);
        return {
          clusterId: 'cluster-id',
          leaderId: 11,
          epoch: 3,
          commitOffset: 500,
          voters,
          observers: this.observers,
          nodeId: 11,
        };
      }
      case ApiService.describeScramCredentials.path:
        return { users: [] };
      default: {
        if (path === ApiService.describeConfigs.path && this.configs) return { resources: [{ entries: this.configs }] };
        this.changes.push([path, request]);
        return this.onChange(path, request);
      }
    }
  }

  #metadata(request: MetadataRequest): unknown {
    const brokers = this.brokerIds.map((brokerId) => ({
      brokerId,
      grpcAddress: `127.0.0.1:1910${brokerId - 1}`,
      kafkaAddress: '',
      rack: this.racks.get(brokerId) ?? '',
      host: 'here',
      brokerEpoch: 10 + brokerId,
      fenced: this.fencedBroker && brokerId === 3,
      demotedFor: brokerId === 2 ? this.demotedFor : undefined,
      shuttingDown: false,
      cordoned: this.cordoned.has(brokerId),
      unit: this.units.get(brokerId),
    }));
    const names = request.brokersOnly ? [] : request.topics.length > 0 ? request.topics : [...this.topics.keys()];
    const topics = names.map((name) => {
      const partitions = this.topics.get(name);
      if (partitions === undefined) return { errorCode: 3, message: '', name, topicId: '', partitions: [] };
      const infos = partitions.map(({ endOffset: _, ...state }, partition) => ({
        partition,
        leaderEpoch: 4,
        partitionEpoch: 4,
        elr: [],
        ...state,
      }));
      const minInsyncZones = this.minInsyncZones.get(name) ?? 0;
      const zones = { minInsyncZones, leaderZones: this.leaderZones };
      return { errorCode: 0, message: '', name, topicId: `id-${name}`, partitions: infos, ...zones };
    });
    const { isUnconfirmed } = this;
    return {
      metadataOffset: 1,
      clusterId: 'cluster-id',
      controllerId: 11,
      restoreId: '',
      isUnconfirmed,
      brokers,
      topics,
    };
  }

  #offset({ topicId, partition, timestamp }: ListOffsetsRequest['items'][number]): unknown {
    const end = this.topics.get(topicId.slice('id-'.length))?.[partition]?.endOffset ?? 0;
    const offset = timestamp === -1 ? end : 0;
    return { errorCode: 0, message: '', offset, timestamp: -1, leaderEpoch: 4, currentLeader: undefined };
  }

  /** A fetch stream that notes the racks of its subscriptions, and has no records. */
  #openFetch(events: Pick<RpcStreamEvents<unknown>, 'onClose'>): RpcStream<unknown> {
    return {
      send: (message) => {
        for (const { rack } of (message as FetchRequest).subscribe) this.consumerRacks.add(rack);
        return true;
      },
      ready: () => true,
      pause: () => undefined,
      resume: () => undefined,
      close: () => queueMicrotask(() => events.onClose({ code: 'cancelled', message: '' })),
    };
  }
}
