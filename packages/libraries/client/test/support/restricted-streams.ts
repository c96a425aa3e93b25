import {
  type ByteStream,
  type ByteStreamEvents,
  type ByteStreams,
  concatBytes,
  errorNumber,
  present,
  type Timers,
} from '@moldau/base';
import {
  APIS,
  type Api,
  ApiTable,
  apiVersions,
  decodeRequest,
  decodeResponse,
  encodeResponse,
  FrameSplitter,
  metadata,
  openRequest,
  type RequestOf,
  type ResponseInput,
  responseCorrelationId,
  saslAuthenticate,
  saslHandshake,
} from '@moldau/kafka-protocol';

const TABLE = new ApiTable(APIS);
export const SESSION_MS = 2_000;

/** A request on its way to a broker. */
export interface SeenRequest {
  readonly api: Api;
  readonly bytes: number;
  readonly read: <A extends Api>(api: A) => RequestOf<A>;
}

/** How a managed service differs from the brokers behind it. */
export interface Restrictions {
  /** The highest version of each request that it has, by name. Default: all. */
  readonly versions?: Readonly<Record<string, number | undefined>>;
  readonly hidesReplicas?: boolean;
  /** Returns the text of a rejection. `isFirst`: the connection has not logged in before. */
  readonly login?: (of: { readonly address: string; readonly isFirst: boolean }) => string | undefined;
  /** Returns a response in place of the broker's, or closes the connection. */
  readonly intercept?: (request: SeenRequest) => object | 'close' | undefined;
  /** Time for which a request stays unread before it closes the connection. */
  readonly closeAfterMs?: number;
  /** Returns what the client gets for a response of the broker. */
  readonly rewrite?: (api: Api, response: unknown) => unknown;
}

/** Returns a client's connections with these restrictions. */
export function restrictedStreams(
  ports: { readonly byteStreams: ByteStreams; readonly timers: Timers },
  rules: Restrictions,
): ByteStreams {
  const connect = (address: string, events: ByteStreamEvents): ByteStream => {
    const frames = new FrameSplitter(1e8);
    const forwarded = new Map<number, (frame: Uint8Array) => void>();
    let logins = 0;
    const inner = ports.byteStreams.connect(address, {
      ...events,
      onBytes: (bytes) => {
        frames.append(bytes);
        for (let frame = frames.next(); frame !== undefined; frame = frames.next())
          present(forwarded.get(responseCorrelationId(frame)), 'the request')(frame);
      },
    });
    const ownResponse = (request: SeenRequest): object | 'close' | undefined => {
      if (request.api === saslHandshake) return { errorCode: 0, mechanisms: [] };
      if (request.api !== saslAuthenticate) return rules.intercept?.(request);
      const errorMessage = rules.login?.({ address, isFirst: logins++ === 0 }) ?? null;
      const errorCode = errorMessage === null ? 0 : errorNumber('SASL_AUTHENTICATION_FAILED');
      return { errorCode, errorMessage, authBytes: new Uint8Array(), sessionLifetimeMs: SESSION_MS };
    };
    const write = (parts: readonly Uint8Array[]): boolean => {
      const whole = concatBytes(parts);
      const opened = openRequest(whole.slice(4), TABLE);
      if (opened.kind !== 'request') throw new Error('an unserved request');
      const { api, header, body } = opened;
      const respond = (response: unknown): void =>
        events.onBytes(concatBytes(encodeResponse(api, header, response as ResponseInput<Api>)).slice());
      const own = ownResponse({ api, bytes: whole.length, read: (of) => decodeRequest(of, header.apiVersion, body) });
      if (own === undefined) {
        forwarded.set(header.correlationId, (frame) => {
          const response = restricted(rules, api, header.apiVersion, frame);
          respond(rules.rewrite?.(api, response) ?? response);
        });
        return inner.write(parts);
      }
      if (own !== 'close') ports.timers.after(1, () => respond(own));
      else ports.timers.after(rules.closeAfterMs ?? 1, () => events.onClose({ code: 'ended', message: 'closed' }));
      return true;
    };
    return {
      peer: address,
      write,
      ready: () => inner.ready(),
      pause: () => inner.pause(),
      resume: () => inner.resume(),
      end: () => inner.end(),
      destroy: () => inner.destroy(),
    };
  };
  return { connect, listen: () => Promise.reject(new Error('clients do not listen')) };
}

function restricted({ versions, hidesReplicas }: Restrictions, api: Api, version: number, frame: Uint8Array): unknown {
  if (api === apiVersions && versions !== undefined) {
    const apiKeys = APIS.flatMap(({ key, name }) =>
      versions[name] === undefined ? [] : { apiKey: key, minVersion: 0, maxVersion: versions[name] },
    );
    return { errorCode: 0, apiKeys };
  }
  if (api !== metadata || !hidesReplicas) return decodeResponse(api, version, frame);
  const response = decodeResponse(metadata, version, frame);
  const topics = response.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((each) => ({ ...each, replicaNodes: [], isrNodes: [] })),
  }));
  return { ...response, topics };
}
