import type { RpcCloseReason } from '@moldau/base';
import { getOrCreate, type Rpc, type RpcChannel } from '@moldau/base';
import { ApiService, type FindCoordinatorResponse, type MetadataResponse } from '@moldau/proto';
import { MoldauError } from '../base/errors.ts';
import type { ClientPorts } from '../ports/ports.ts';
import { BrokerDirectory } from './broker-directory.ts';
import { ChannelPool } from './channel-pool.ts';
import { ConnectionLog, type RetriedLogin } from './connection-log.ts';
import type { Credentials } from './security/credentials.ts';

/**
 * The kinds of traffic that never share a connection, with the number of connections that each may have to one broker. A
 * connection delivers in order, so a heartbeat would wait for the megabytes of records before it.
 */
const CHANNELS_MAX: Readonly<Record<Purpose, number>> = {
  /** Calls that any broker of the cluster can answer. They still work after brokers have swapped their addresses. */
  any: 1,
  /** Calls about the broker or its partitions. */
  calls: 1,
  /** A member that joins its group holds a call until all others have joined. */
  coordinator: 16,
  /** Streams, which carry the records. The open producers, consumers and workers limit their number. */
  records: Infinity,
};

type Purpose = 'any' | 'calls' | 'coordinator' | 'records';

/** Channels to the brokers that the cluster has or had. Each connects when it is first used. */
export class Connections {
  readonly #rpc: Pick<Rpc, 'connect'>;
  readonly clientId: string;
  readonly #credentials: Credentials | undefined;
  readonly #forwardedFor: string | undefined;
  readonly #log: ConnectionLog;
  readonly #channels = new Map<string, RpcChannel>();
  readonly #directory = new BrokerDirectory();
  #closed = false;

  constructor(
    { rpc, ...ports }: { readonly rpc: Pick<Rpc, 'connect'> } & Pick<ClientPorts, 'logger' | 'clock'>,
    clientId: string,
    credentials?: Credentials,
    forwardedFor?: string,
  ) {
    this.#rpc = rpc;
    this.clientId = clientId;
    this.#credentials = credentials;
    this.#forwardedFor = forwardedFor;
    this.#log = new ConnectionLog(ports, this.#directory, () => credentials?.onRefused());
  }

  /**
   * Returns a channel whose calls have this purpose. Its streams use other connections.
   *
   * @throws MoldauError CLOSED, so that work that still runs when the client closes opens no new connection
   */
  channel(address: string, purpose: Exclude<Purpose, 'records'> = 'calls'): RpcChannel {
    if (this.#closed) throw new MoldauError('CLOSED', 'the client is closed');
    return getOrCreate(this.#channels, `${purpose} ${address}`, (): RpcChannel => {
      const calls = this.#pool(address, purpose);
      const streams = this.#pool(address, 'records');
      return {
        address,
        call: (method, request, limits) => {
          const response = calls.call(method, request, limits);
          return purpose === 'any' ? response.then((each) => this.#learn(method.path, each)) : response;
        },
        open: (method, events) => streams.open(method, events),
        close: () => {
          calls.close();
          streams.close();
        },
      };
    });
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** Returns why no connection to this address comes about; undefined if it has answered since. */
  failureAt(address: string): RpcCloseReason | undefined {
    return this.#log.failureAt(address);
  }

  /** See {@link ConnectionLog.retriedLoginSince}. */
  retriedLoginSince(sinceMs: number): RetriedLogin | undefined {
    return this.#log.retriedLoginSince(sinceMs);
  }

  #learn<Response>(path: string, response: Response): Response {
    // The path determines the type.
    if (path === ApiService.metadata.path) this.#directory.learnBrokers(response as MetadataResponse);
    if (path === ApiService.findCoordinator.path) this.#directory.learnCoordinator(response as FindCoordinatorResponse);
    return response;
  }

  #pool(address: string, purpose: Purpose): RpcChannel {
    const credentials = this.#credentials;
    return new ChannelPool(address, CHANNELS_MAX[purpose], () =>
      this.#log.connect(this.#rpc, address, {
        purpose,
        expected: () => (purpose === 'any' ? this.#directory.cluster : this.#directory.brokerAt(address)),
        clientId: this.clientId,
        forwardedFor: this.#forwardedFor,
        ...(credentials && { authorization: () => credentials.authorization() }),
      }),
    );
  }

  /** Cancels all calls and streams. Later ones get new channels, to brokers of this cluster. */
  enter(clusterId: string): void {
    this.#directory.enter(clusterId);
    this.#disconnect();
  }

  #disconnect(): void {
    const channels = [...this.#channels.values()];
    this.#channels.clear();
    for (const channel of channels) channel.close();
  }

  close(): void {
    this.#closed = true;
    this.#disconnect();
    this.#credentials?.close();
  }
}
