import {
  errorNumber,
  type Ports,
  RequestError,
  type RpcChannel,
  RpcError,
  type RpcStream,
  type UnaryMethod,
} from '@moldau/base';
import {
  type Api,
  encodeAuthorization,
  encodePlain,
  type RequestInput,
  type ResponseOf,
  saslAuthenticate,
  saslHandshake,
} from '@moldau/kafka-protocol';
import { KafkaLink, LinkLost } from '../workloads/kafka/kafka-link.ts';
import type { GrpcMethod } from './endpoints.ts';

/** Time to wait for a response. A request that asks to wait for longer is left with its broker. */
const RESPONSE_MS = 1_000;
/** Time to wait for a message of a stream. Many messages have no response. */
const MESSAGE_MS = 30;

export type ConnectionPorts = Pick<Ports, 'byteStreams' | 'rpc' | 'timers' | 'clock' | 'checksum' | 'random'>;

export interface Login {
  readonly user: string;
  readonly password: string;
}

/** The response, or why there is none. A gRPC call that is rejected has a response with only an error code. */
export type Reply<Response = unknown> = { readonly response: Response } | { readonly lost: string };

interface OpenStream {
  readonly stream: RpcStream<unknown>;
  readonly arrived: Reply[];
  wake: () => void;
}

/** The connections of one generated client, in both protocols. A lost one is opened again by the next request. */
export class Connections {
  readonly clientId: string;
  readonly #ports: ConnectionPorts;
  readonly #login: Login | undefined;
  readonly #links = new Map<string, KafkaLink>();
  readonly #channels = new Map<string, RpcChannel>();
  readonly #streams = new Map<string, OpenStream>();

  constructor(ports: ConnectionPorts, clientId: string, login: Login | undefined) {
    this.#ports = ports;
    this.clientId = clientId;
    this.#login = login;
  }

  async ask<A extends Api>(
    address: string,
    api: A,
    version: number,
    request: RequestInput<A>,
  ): Promise<Reply<ResponseOf<A>>> {
    try {
      const link = await this.#link(address);
      return { response: await link.ask(api, () => request, only(version)) };
    } catch (error) {
      if (error instanceof LinkLost) return { lost: error.message };
      throw error;
    }
  }

  /** A stream stays open until {@link closeStreams}. Its reply has all messages that have arrived, which may be none. */
  async call(address: string, method: GrpcMethod, request: unknown): Promise<Reply> {
    if (method.kind === 'stream') return await this.#send(address, method, request);
    try {
      return { response: await this.#channel(address).call(method, request, { timeoutMs: RESPONSE_MS }) };
    } catch (error) {
      if (error instanceof RequestError) return { response: { errorCode: errorNumber(error.code) } };
      if (error instanceof RpcError) return { lost: `${error.code}: ${error.message}` };
      throw error;
    }
  }

  /** Returns undefined if the call is rejected or lost. */
  async lookUp<Request, Response>(
    address: string,
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response | undefined> {
    try {
      return await this.#channel(address).call(method, request, { timeoutMs: RESPONSE_MS });
    } catch (error) {
      if (error instanceof RequestError || error instanceof RpcError) return undefined;
      throw error;
    }
  }

  closeStreams(): void {
    for (const { stream } of this.#streams.values()) stream.close();
    this.#streams.clear();
  }

  close(): void {
    this.closeStreams();
    for (const each of [...this.#links.values(), ...this.#channels.values()]) each.close();
  }

  async #link(address: string): Promise<KafkaLink> {
    const known = this.#links.get(address);
    if (known !== undefined && !known.isLost) return known;
    const { clientId } = this;
    const side = { ports: this.#ports, random: this.#ports.random, clientId, versions: new Map(), isNewest: true };
    const link = new KafkaLink({ ...side, onCorrelationWrapped: undefined }, address);
    this.#links.set(address, link);
    if (this.#login === undefined) return link;
    const authBytes = encodePlain(this.#login);
    await link.ask(saslHandshake, () => ({ mechanism: 'PLAIN' }), only(1));
    await link.ask(saslAuthenticate, () => ({ authBytes }), only(2));
    return link;
  }

  #channel(address: string): RpcChannel {
    const login = this.#login;
    const authorization = login && (async () => encodeAuthorization({ scheme: 'basic', ...login }));
    const channel =
      this.#channels.get(address) ??
      this.#ports.rpc.connect(address, { purpose: 'requests', clientId: this.clientId, authorization });
    this.#channels.set(address, channel);
    return channel;
  }

  async #send(address: string, method: Extract<GrpcMethod, { kind: 'stream' }>, request: unknown): Promise<Reply> {
    const key = `${address}${method.path}`;
    const open = this.#streams.get(key) ?? this.#open(address, method, key);
    open.stream.send(request);
    await new Promise<void>((resolve) => {
      open.wake = resolve;
      this.#ports.timers.after(MESSAGE_MS, resolve);
    });
    const arrived = open.arrived.splice(0);
    const responses = arrived.flatMap((reply) => ('response' in reply ? [reply.response] : []));
    return responses.length > 0 ? { response: responses } : (arrived[0] ?? { response: [] });
  }

  #open(address: string, method: Extract<GrpcMethod, { kind: 'stream' }>, key: string): OpenStream {
    const arrive = (reply: Reply): void => {
      open.arrived.push(reply);
      open.wake();
    };
    const stream = this.#channel(address).open(method, {
      onMessage: (response) => arrive({ response }),
      onReady: () => undefined,
      onClose: ({ code, message }) => {
        if (this.#streams.get(key) === open) this.#streams.delete(key);
        arrive({ lost: `${code}: ${message}` });
      },
    });
    const open: OpenStream = { stream, arrived: [], wake: () => undefined };
    this.#streams.set(key, open);
    return open;
  }
}

function only(version: number): Parameters<KafkaLink['ask']>[2] {
  return { timeoutMs: RESPONSE_MS, versionMin: version, versionMax: version };
}
