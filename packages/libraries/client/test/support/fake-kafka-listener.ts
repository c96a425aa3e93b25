import {
  type ByteStream,
  type ByteStreamEvents,
  type ByteStreams,
  concatBytes,
  errorNumber,
  NO_ERROR,
  parseAddress,
  present,
  type Rpc,
  type RpcChannel,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
} from '@moldau/base';
import {
  type Api,
  ApiTable,
  apiVersions,
  decodeRequest,
  encodeResponse,
  FrameSplitter,
  fetch,
  initProducerId,
  listOffsets,
  metadata,
  openRequest,
  produce,
  type RequestOf,
  type ResponseInput,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import {
  ApiService,
  type FetchPush,
  type FetchRequest,
  InitProducerIdRequest,
  type ProduceRequest,
  type ProduceResult,
} from '@moldau/proto';
import type { FakeCluster } from './fake-cluster.ts';

const TABLE = new ApiTable([produce, fetch, listOffsets, metadata, initProducerId, apiVersions]);
const CALL = { timeoutMs: 60_000 };

/** Returns the Kafka listeners of a fake cluster. They translate each request into calls to its brokers. */
export function kafkaListeners(cluster: FakeCluster, rpc: Pick<Rpc, 'connect'>): ByteStreams {
  return {
    listen: () => Promise.reject(new Error('clients do not listen')),
    connect: (address, events) => new FakeKafkaConnection(cluster, rpc, address, events),
  };
}

interface Fetching {
  readonly stream: RpcStream<FetchRequest>;
  onPush: (push: FetchPush) => void;
}

class FakeKafkaConnection implements ByteStream {
  readonly peer: string;
  readonly #cluster: FakeCluster;
  readonly #events: ByteStreamEvents;
  readonly #channel: RpcChannel;
  /** Stream that breaks when the broker fails. */
  readonly #link: RpcStream<ProduceRequest>;
  readonly #frames = new FrameSplitter(1e8);
  readonly #answers = new Map<number, (result: ProduceResult) => void>();
  #fetching: Fetching | undefined;
  #next = 1;
  #served: Promise<void> = Promise.resolve();
  #isOpen = true;

  constructor(cluster: FakeCluster, rpc: Pick<Rpc, 'connect'>, address: string, events: ByteStreamEvents) {
    this.peer = address;
    this.#cluster = cluster;
    this.#events = events;
    this.#channel = rpc.connect(address, { purpose: 'kafka', clientId: 'kafka' });
    this.#link = this.#channel.open(ApiService.produce, {
      onMessage: ({ results }) => {
        for (const result of results) this.#answers.get(result.correlation)?.(result);
      },
      onReady: () => undefined,
      onClose: (reason) => this.#close(reason),
    });
  }

  write(parts: readonly Uint8Array[]): boolean {
    this.#frames.append(concatBytes(parts));
    for (let frame = this.#frames.next(); frame !== undefined; frame = this.#frames.next()) {
      const request = frame;
      // Requests are processed one after the other, as in a broker.
      this.#served = this.#served.then(() => (this.#isOpen ? this.#serve(request) : undefined));
    }
    return true;
  }

  ready(): boolean {
    return this.#isOpen;
  }

  pause(): void {
    throw new Error('nobody pauses');
  }

  resume(): void {
    throw new Error('nobody pauses');
  }

  end(): void {
    void this.#served.then(() => this.destroy());
  }

  destroy(): void {
    this.#link.close();
    this.#fetching?.stream.close();
  }

  #close(reason: RpcCloseReason): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#events.onClose(reason);
  }

  async #serve(frame: Uint8Array): Promise<void> {
    const opened = openRequest(frame, TABLE);
    if (opened.kind !== 'request') throw new Error(`an unserved request: ${JSON.stringify(opened.header)}`);
    const { api, header, body } = opened;
    const read = <A extends Api>(of: A): RequestOf<A> => decodeRequest(of, header.apiVersion, body);
    try {
      const response = await this.#answer(api, read);
      if (response === undefined || !this.#isOpen) return;
      this.#events.onBytes(concatBytes(encodeResponse(api, header, response as ResponseInput<Api>)).slice());
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      this.destroy();
    }
  }

  async #answer(api: Api, read: <A extends Api>(of: A) => RequestOf<A>): Promise<unknown> {
    switch (api) {
      case apiVersions:
        return {
          errorCode: NO_ERROR,
          apiKeys: TABLE.advertised.map((each) =>
            each.apiKey === fetch.key
              ? { ...each, maxVersion: Math.min(each.maxVersion, this.#cluster.fetchVersionMax) }
              : each,
          ),
        };
      case metadata:
        return await this.#metadata(read(metadata));
      case initProducerId:
        return await this.#channel.call(ApiService.initProducerId, InitProducerIdRequest.create({}), CALL);
      case listOffsets:
        return await this.#listOffsets(read(listOffsets));
      case produce:
        return await this.#produce(read(produce));
      default:
        return await this.#fetch(read(fetch));
    }
  }

  async #metadata({ topics }: RequestOf<typeof metadata>): Promise<ResponseInput<typeof metadata>> {
    const names = (topics ?? []).map(({ name }) => name ?? '');
    const request = { topics: names, brokersOnly: topics?.length === 0, minMetadataOffset: 0 };
    const response = await this.#channel.call(ApiService.metadata, request, CALL);
    return {
      brokers: response.brokers
        .filter(({ fenced }) => !fenced)
        .map(({ brokerId, grpcAddress }) => ({ nodeId: brokerId, ...parseAddress(grpcAddress) })),
      clusterId: response.clusterId,
      controllerId: response.controllerId,
      topics: response.topics.map(({ errorCode, name, topicId, partitions }) => ({
        errorCode,
        name,
        topicId: topicId === '' ? ZERO_UUID : topicId,
        partitions: partitions.map(({ partition, leaderId, leaderEpoch, replicas, isr }) => {
          const place = { partitionIndex: partition, leaderId, leaderEpoch };
          return { errorCode: NO_ERROR, ...place, replicaNodes: replicas, isrNodes: isr };
        }),
      })),
    };
  }

  async #listOffsets({ topics }: RequestOf<typeof listOffsets>): Promise<ResponseInput<typeof listOffsets>> {
    const found = topics.map(async ({ name, partitions }) => {
      const topicId = this.#cluster.topics.get(name)?.topicId ?? '';
      const items = partitions.map(({ partitionIndex: partition, currentLeaderEpoch: leaderEpoch, timestamp }) => {
        return { topicId, partition, leaderEpoch, timestamp };
      });
      const { results } = await this.#channel.call(ApiService.listOffsets, { items, readCommitted: false }, CALL);
      return {
        name,
        partitions: results.map((each, index) => ({ ...each, partitionIndex: items[index]?.partition ?? 0 })),
      };
    });
    return { topics: await Promise.all(found) };
  }

  async #produce({ acks, timeoutMs, topicData }: RequestOf<typeof produce>): Promise<unknown> {
    const endpoints = new Map<number, ReturnType<typeof parseAddress>>();
    const responses = topicData.map(async ({ topicId, partitionData }) => {
      const answers = partitionData.map(async ({ index, records }) => {
        const correlation = this.#next++;
        const response = new Promise<ProduceResult>((resolve) => this.#answers.set(correlation, resolve));
        const item = { correlation, topicId, partition: index, leaderEpoch: -1, acks, timeoutMs };
        this.#link.send({ items: [{ ...item, records: present(records, 'records'), transactionalId: '' }] });
        if (acks === 0) return undefined;
        const late = new Promise<void>((resolve) => this.#cluster.scheduler.after(timeoutMs, resolve));
        const result = await Promise.race([response, late]);
        if (result === undefined) return { index, errorCode: errorNumber('REQUEST_TIMED_OUT'), baseOffset: -1 };
        const { errorCode, message, baseOffset, currentLeader } = result;
        if (currentLeader !== undefined) endpoints.set(currentLeader.leaderId, parseAddress(currentLeader.grpcAddress));
        const recordErrors = result.recordErrors.map((each) => ({
          batchIndex: each.index,
          batchIndexErrorMessage: each.message,
        }));
        return {
          index,
          errorCode,
          errorMessage: message,
          baseOffset,
          recordErrors,
          ...(currentLeader && { currentLeader }),
        };
      });
      return { name: '', topicId, partitionResponses: await Promise.all(answers) };
    });
    const answered = await Promise.all(responses);
    if (acks === 0) return undefined;
    return { responses: answered, nodeEndpoints: [...endpoints].map(([nodeId, each]) => ({ nodeId, ...each })) };
  }

  /**
   * Subscribes, waits for the first records, and unsubscribes. The client fetches later records with its next request.
   */
  async #fetch({ topics, maxWaitMs }: RequestOf<typeof fetch>): Promise<ResponseInput<typeof fetch>> {
    const { scheduler } = this.#cluster;
    this.#fetching ??= this.#openFetch();
    const { stream } = this.#fetching;
    const wanted = topics.flatMap(({ topicId, partitions }) =>
      partitions.map((each) => ({ ...each, topicId, subscription: this.#next++ })),
    );
    const pushes = new Map<number, FetchPush[]>();
    await new Promise<void>((resolve) => {
      scheduler.after(maxWaitMs, resolve);
      present(this.#fetching, 'a stream').onPush = (push) => {
        pushes.set(push.subscription, [...(pushes.get(push.subscription) ?? []), push]);
        scheduler.after(1, resolve);
      };
      const subscribe = wanted.map((each) => ({
        subscription: each.subscription,
        topicId: each.topicId,
        partition: each.partition,
        offset: each.fetchOffset,
        leaderEpoch: each.currentLeaderEpoch,
        lastFetchedEpoch: each.lastFetchedEpoch,
        creditBytes: each.partitionMaxBytes,
        readCommitted: false,
        rack: '',
        confirm: false,
        keepsTombstones: false,
      }));
      stream.send({ subscribe, unsubscribe: [], credit: [] });
    });
    present(this.#fetching, 'a stream').onPush = () => undefined;
    stream.send({ subscribe: [], unsubscribe: wanted.map(({ subscription }) => subscription), credit: [] });
    return {
      errorCode: NO_ERROR,
      responses: wanted.map(({ topicId, partition, subscription }) => {
        const came = pushes.get(subscription) ?? [];
        const rejection = came.find(({ errorCode, diverging }) => errorCode !== NO_ERROR || diverging !== undefined);
        const known = [...this.#cluster.topics.values()].find((each) => each.topicId === topicId)?.partitions[
          partition
        ];
        const errorCode = rejection?.errorCode ?? (known === undefined ? errorNumber('UNKNOWN_TOPIC_ID') : NO_ERROR);
        const diverging = rejection?.diverging;
        return {
          topic: '',
          topicId,
          partitions: [
            {
              partitionIndex: partition,
              errorCode: diverging === undefined ? errorCode : NO_ERROR,
              highWatermark: known?.endOffset ?? -1,
              logStartOffset: known?.startOffset ?? -1,
              ...(diverging && { divergingEpoch: diverging }),
              records: rejection === undefined ? concatBytes(came.map(({ records }) => records)) : null,
            },
          ],
        };
      }),
    };
  }

  #openFetch(): Fetching {
    const stream = this.#channel.open(ApiService.fetch, {
      onMessage: ({ pushes }) => {
        for (const push of pushes) this.#fetching?.onPush(push);
      },
      onReady: () => undefined,
      onClose: (reason) => this.#close(reason),
    });
    return { stream, onPush: () => undefined };
  }
}
