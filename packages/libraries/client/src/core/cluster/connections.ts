import type { Rpc, RpcChannel } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import type { ClientPorts } from '../ports/ports.ts';
import { ConnectionLog } from './connection-log.ts';
import type { Credentials } from './security/credentials.ts';

/**
 * Channels to brokers, one for each address. Their number is limited by the number of brokers that the cluster has or
 * had.
 */
export class Connections {
  readonly #rpc: Pick<Rpc, 'connect'>;
  readonly clientId: string;
  readonly #credentials: Credentials | undefined;
  readonly #forwardedFor: string | undefined;
  readonly #log: ConnectionLog;
  readonly #channels = new Map<string, RpcChannel>();
  #closed = false;

  constructor(
    { rpc, logger }: { readonly rpc: Pick<Rpc, 'connect'>; readonly logger: ClientPorts['logger'] },
    clientId: string,
    credentials?: Credentials,
    forwardedFor?: string,
  ) {
    this.#rpc = rpc;
    this.clientId = clientId;
    this.#credentials = credentials;
    this.#forwardedFor = forwardedFor;
    this.#log = new ConnectionLog(logger, () => credentials?.onRefused());
  }

  /** @throws MoldauError CLOSED, so that work that still runs when the client closes opens no new connection */
  channel(address: string): RpcChannel {
    if (this.#closed) throw new MoldauError('CLOSED', 'the client is closed');
    const open = this.#channels.get(address);
    if (open !== undefined) return open;
    const credentials = this.#credentials;
    const channel = this.#log.connect(this.#rpc, address, {
      purpose: 'client',
      clientId: this.clientId,
      forwardedFor: this.#forwardedFor,
      ...(credentials && { authorization: () => credentials.authorization() }),
    });
    this.#channels.set(address, channel);
    return channel;
  }

  /** Cancels all calls and streams. Later ones get new channels. */
  disconnect(): void {
    const channels = [...this.#channels.values()];
    this.#channels.clear();
    for (const channel of channels) channel.close();
  }

  close(): void {
    this.#closed = true;
    this.disconnect();
    this.#credentials?.close();
  }
}
