import {
  type AbortSignalLike,
  present,
  RequestError,
  type RpcChannel,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
  type UnaryMethod,
} from '@moldau/base';
import { metadata } from '@moldau/kafka-protocol';
import { ApiService, ShareApiService } from '@moldau/proto';
import { abortable } from '../base/waiting.ts';
import { ACL_CALLS } from './calls/acl-calls.ts';
import { CLUSTER_CALLS } from './calls/cluster-calls.ts';
import type { ClusterFacts } from './calls/cluster-facts.ts';
import { GROUP_CALLS } from './calls/group-calls.ts';
import type { KafkaCall, KafkaCallContext } from './calls/kafka-call.ts';
import { METADATA_CALLS } from './calls/metadata-calls.ts';
import { OFFSET_CALLS } from './calls/offset-calls.ts';
import { QUOTA_CALLS } from './calls/quota-calls.ts';
import { SHARE_CALLS } from './calls/share-calls.ts';
import { TOPIC_CALLS } from './calls/topic-calls.ts';
import { TRANSACTION_CALLS } from './calls/transaction-calls.ts';
import { USER_CALLS } from './calls/user-calls.ts';
import { KafkaConnection } from './connection/kafka-connection.ts';
import type { KafkaPorts } from './connection/kafka-ports.ts';
import { KafkaFetchStream } from './kafka-fetch-stream.ts';
import { KafkaProduceStream } from './kafka-produce-stream.ts';
import { KafkaShareStream } from './kafka-share-stream.ts';

/** Objects that all channels share. */
export interface KafkaChannelParts {
  readonly ports: KafkaPorts;
  readonly clientId: string;
  readonly facts: ClusterFacts;
}

const CALLS: ReadonlyMap<unknown, KafkaCall> = new Map(
  [
    ...METADATA_CALLS,
    ...TOPIC_CALLS,
    ...OFFSET_CALLS,
    ...GROUP_CALLS,
    ...SHARE_CALLS,
    ...TRANSACTION_CALLS,
    ...CLUSTER_CALLS,
    ...USER_CALLS,
    ...ACL_CALLS,
    ...QUOTA_CALLS,
  ].map((call) => [call.method, call]),
);

const STREAMS = {
  [ApiService.produce.path]: KafkaProduceStream,
  [ApiService.fetch.path]: KafkaFetchStream,
  [ShareApiService.share.path]: KafkaShareStream,
};

const CANCELLED: RpcCloseReason = { code: 'cancelled', message: 'the channel was closed' };

/** Longest throttle that is added to the timeout of a request. Kafka's quota of requests causes no longer one. */
const ADDED_THROTTLE_MS_MAX = 1_000;

/** A connection with the number of its pending calls. */
interface PooledConnection {
  readonly connection: KafkaConnection;
  calls: number;
  /** Whether further calls would wait too long, behind an unanswered one or for a throttle. */
  isStuck: boolean;
}

/**
 * Connections to one broker by the Kafka protocol. A broker processes the requests of a connection one at a time. So
 * short calls share a connection, and calls that wait for group members, replicas or records get their own.
 */
export class KafkaChannel implements RpcChannel {
  readonly address: string;
  readonly #parts: KafkaChannelParts;
  readonly #lines = new Set<PooledConnection>();
  readonly #streams = new Set<RpcStream<never>>();
  #shared: PooledConnection | undefined;
  /** Connection of a finished long call, for the next one. */
  #spare: PooledConnection | undefined;
  #closed = false;

  constructor(address: string, parts: KafkaChannelParts) {
    this.address = address;
    this.#parts = parts;
  }

  async call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignalLike },
  ): Promise<Response> {
    const call = CALLS.get(method);
    if (call === undefined) throw new RequestError('UNSUPPORTED_VERSION', unsupportedText(method.path));
    if (this.#closed) throw new RpcError(CANCELLED);
    const line = call.waits ? this.#exclusiveConnection() : this.#sharedConnection(timeoutMs);
    line.calls++;
    try {
      return (await abortable(call.run(request, this.#context(line.connection, timeoutMs)), signal)) as Response;
    } catch (error) {
      // Also after an abort: the response is still pending then.
      line.isStuck ||= call.waits || (error instanceof RpcError && error.code === 'deadline');
      throw error;
    } finally {
      line.calls--;
      this.#release(line, call.waits);
    }
  }

  open<Request, Response>(
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ): RpcStream<Request> {
    const { ports, clientId, facts } = this.#parts;
    const of = { address: this.address, clientId, facts };
    const watched = {
      onMessage: events.onMessage,
      onReady: events.onReady,
      onClose: (reason: RpcCloseReason): void => {
        this.#streams.delete(stream);
        events.onClose(reason);
      },
    };
    const Stream = present(STREAMS[method.path], 'a stream of the Kafka protocol');
    // The method determines the types of the messages.
    const stream = new Stream(ports, of, watched as RpcStreamEvents<unknown>) as unknown as RpcStream<Request>;
    this.#streams.add(stream);
    return stream;
  }

  close(): void {
    this.#closed = true;
    for (const stream of [...this.#streams]) stream.close(CANCELLED);
    for (const { connection } of this.#lines) connection.destroy(CANCELLED);
  }

  #sharedConnection(timeoutMs: number): PooledConnection {
    // The creation of many partitions can throttle a connection for minutes. Heartbeats and commits must go on.
    if (this.#shared && this.#shared.connection.throttledMs > Math.max(timeoutMs / 2, ADDED_THROTTLE_MS_MAX)) {
      this.#shared.isStuck = true;
      this.#release(this.#shared, false);
    }
    if (this.#shared === undefined || this.#shared.isStuck || this.#shared.connection.isClosed) {
      this.#shared = this.#newConnection();
    }
    return this.#shared;
  }

  #exclusiveConnection(): PooledConnection {
    const spare = this.#spare;
    this.#spare = undefined;
    return spare === undefined || spare.connection.isClosed ? this.#newConnection() : spare;
  }

  #newConnection(address: string = this.address, ports: KafkaPorts = this.#parts.ports): PooledConnection {
    const connection = this.#connect(address, ports);
    const line = { connection, calls: 0, isStuck: false };
    this.#lines.add(line);
    return line;
  }

  #connect(address: string, ports: KafkaPorts): KafkaConnection {
    const { clientId } = this.#parts;
    const connection = new KafkaConnection(ports, address, clientId, {
      onReady: () => undefined,
      onClose: () => {
        for (const line of this.#lines) if (line.connection === connection) this.#lines.delete(line);
      },
    });
    return connection;
  }

  #release(line: PooledConnection, waited: boolean): void {
    if (waited && !line.isStuck && this.#spare === undefined) this.#spare = line;
    else if (line.calls === 0 && (waited || line.isStuck)) line.connection.destroy(CANCELLED);
  }

  #context(connection: KafkaConnection, timeoutMs: number): KafkaCallContext {
    const { ports, facts } = this.#parts;
    const { clock, timers } = ports;
    const deadlineMs = clock.nowMs() + timeoutMs;
    const leftMs = (): number => Math.max(deadlineMs - clock.nowMs(), 1);
    const ask: KafkaCallContext['ask'] = (api, request, versionMax) =>
      connection.ask(api, request, {
        timeoutMs: leftMs() + Math.min(connection.throttledMs, ADDED_THROTTLE_MS_MAX),
        versionMax,
      });
    const askBroker: KafkaCallContext['askBroker'] = async (nodeId, api, request, versionMax) => {
      if (facts.addressOf(nodeId) === undefined) facts.learn(await ask(metadata, () => ({ topics: [] })));
      const address = facts.addressOf(nodeId);
      if (address === undefined) throw new RequestError('BROKER_NOT_AVAILABLE', `there is no broker ${nodeId}`);
      const expected = ports.expected?.();
      const isSame = address === this.address && (expected?.nodeId === nodeId || !ports.brokers.checkIdentity);
      if (isSame) return await ask(api, request, versionMax);
      const other = this.#newConnection(address, { ...ports, expected: () => ({ ...expected, nodeId }) }).connection;
      try {
        return await other.ask(api, request, { timeoutMs: leftMs(), versionMax });
      } catch (error) {
        if (!(error instanceof RpcError && error.code === 'misdirected')) throw error;
        facts.learn(await ask(metadata, () => ({ topics: [] })));
        // The connection of this channel has arrived where it should.
        throw new RpcError({ code: 'broken', message: error.message });
      } finally {
        other.destroy(CANCELLED);
      }
    };
    return {
      facts,
      clock,
      timers,
      timeoutMs,
      deadlineMs,
      ask,
      askBroker,
      checkSupport: (api) => connection.checkSupport(api),
    };
  }
}

function unsupportedText(path: string): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return `the Kafka protocol has no ${name}: use the gRPC address of a Moldau cluster, without kafka://`;
}
