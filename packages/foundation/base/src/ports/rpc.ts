import type { AbortSignalLike } from '../abort.ts';

/** Encodes and decodes one type of message. `decode` throws on invalid bytes. */
export interface Codec<T> {
  /** The caller owns the returned bytes and may release their memory after they are sent. */
  encode(message: T): Uint8Array;
  /** Returns the same bytes in parts. Large fields of the message are parts themselves, and are not copied. */
  encodeParts?(message: T): Uint8Array[];
  decode(bytes: Uint8Array): T;
}

/** One request, one response. `path` is gRPC's: `/package.Service/Method`. */
export interface UnaryMethod<Request, Response> {
  readonly kind: 'unary';
  readonly path: string;
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}

/** Both sides send messages until one of them closes the stream. */
export interface StreamMethod<Request, Response> {
  readonly kind: 'stream';
  readonly path: string;
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}

/**
 * Why a call failed or a stream ended.
 * - `ended`: closed on purpose, without an error
 * - `refused`: no process listens there
 * - `misdirected`: another node than the expected one listens there, and has read no message
 * - `broken`: the connection was lost
 * - `deadline`: no response in time
 * - `cancelled`: by this side
 * - `overloaded`: a limit of the peer was reached
 * - `unimplemented`: the peer does not know the method
 * - `unauthenticated`: a certificate or the login was rejected, and no message was read
 * - `failed`: the peer's handler threw; the message says why
 */
export type RpcCloseCode =
  | 'ended'
  | 'refused'
  | 'misdirected'
  | 'broken'
  | 'deadline'
  | 'cancelled'
  | 'overloaded'
  | 'unimplemented'
  | 'unauthenticated'
  | 'failed';

export interface RpcCloseReason {
  readonly code: RpcCloseCode;
  readonly message: string;
  /** Whether it ended while it waited for a connection. The code says how. Ask {@link isUnsent}. */
  readonly isUnconnected?: boolean | undefined;
}

/** Whether the peer has certainly read no message of the call or stream. It may be running all the same. */
export function isUnsent({ code, isUnconnected }: RpcCloseReason): boolean {
  return isUnconnected === true || code === 'refused' || code === 'misdirected';
}

/** Returns the reason of a call or stream that never had a connection to this address. */
export function unconnected({ code, message }: RpcCloseReason, address: string): RpcCloseReason {
  return { code, message: message.includes(address) ? message : `${address}: ${message}`, isUnconnected: true };
}

/** A call without a response. Whether the peer acted on the request is unknown, unless it {@link isUnsent}. */
export class RpcError extends Error {
  override readonly name = 'RpcError';
  readonly code: RpcCloseCode;
  readonly isUnconnected: boolean;

  constructor(reason: RpcCloseReason) {
    super(reason.message);
    this.code = reason.code;
    this.isUnconnected = reason.isUnconnected === true;
  }
}

/** One side of an open stream. */
export interface RpcStream<Outgoing> {
  /**
   * Queues a message, encoding it before the call returns. Returns false when the transport's buffer is above its
   * limit: send nothing more until `onReady`. A message to a closed stream is dropped.
   *
   * @param sent lets the transport send the byte fields without a copy. They must not change until it calls this, which
   *   it may never do if the stream closes. Only the streams of an {@link Rpc} call it.
   */
  send(message: Outgoing, sent?: () => void): boolean;
  /** Whether the transport accepts more now. */
  ready(): boolean;
  /**
   * Calls the function when the stream has its connection, at once if it has it already. Until then a caller may hold its
   * messages back, so that it can still withdraw them. For one call only. A stream that cannot tell lacks this method.
   */
  whenConnected?(run: () => void): void;
  /** Stops `onMessage` until {@link resume}. Flow control then stops the peer, too. */
  pause(): void;
  resume(): void;
  /**
   * Closes the stream after the queued messages are sent. Without a reason the peer sees `ended`. `onClose` follows on
   * both sides, once.
   */
  close(reason?: RpcCloseReason): void;
}

/** Events of one side of a stream. None follows `onClose`. */
export interface RpcStreamEvents<Incoming> {
  /**
   * @param memory the buffer of the message, which its byte fields are views of. A receiver that keeps none of them may
   *   {@link release} it.
   */
  onMessage(message: Incoming, memory: Uint8Array): void;
  /** The buffer was above its limit and is below it again. */
  onReady(): void;
  onClose(reason: RpcCloseReason): void;
}

/** Context of a request. */
export interface RpcContext {
  /** Host and port of the peer as this side sees it. */
  readonly peer: string;
  /** The address for which the peer claims to call. Any peer can send any text. */
  readonly forwardedFor?: string | undefined;
  /** `User:name`, by the caller's login or else its certificate. */
  readonly principal: string;
  /** Whether the caller is a node of the cluster. Without TLS, every caller of a service for nodes counts as one. */
  readonly isNode: boolean;
  /** Whether the caller has logged in with a delegation token. */
  readonly isToken: boolean;
  /** The teams that the caller's OAuth token names. */
  readonly tokenTeams?: readonly string[] | undefined;
  readonly clientId: string;
  /** Name of the listener that received the request. */
  readonly listener: string;
  /**
   * Monotonic time ({@link Clock.nowMs}) at which the caller stops waiting; Infinity for streams without a deadline.
   */
  readonly deadlineMs: number;
  /** Aborts when the caller disconnects. */
  readonly signal: AbortSignalLike;
}

/**
 * The implementation of one method. Created by {@link unaryHandler} and {@link streamHandler}, which check the
 * handler's types against the method's; here those types are erased.
 */
export type RpcHandler =
  | {
      readonly method: UnaryMethod<unknown, unknown>;
      readonly handle: (request: unknown, context: RpcContext) => Promise<unknown>;
    }
  | {
      readonly method: StreamMethod<unknown, unknown>;
      readonly open: (stream: RpcStream<unknown>, context: RpcContext) => RpcStreamEvents<unknown>;
    };

export function unaryHandler<Request, Response>(
  method: UnaryMethod<Request, Response>,
  handle: (request: Request, context: RpcContext) => Promise<Response>,
): RpcHandler {
  return { method, handle } as unknown as RpcHandler;
}

/**
 * A response may repeat values of clients and peers, and encoding changes no state. So an assertion of the codec fails
 * only the call or stream.
 *
 * @throws Error, never an InvariantError
 */
export function encodingResponse<Encoded>(path: string, encode: () => Encoded): Encoded {
  try {
    return encode();
  } catch (error) {
    throw new Error(`the response of ${path} cannot be encoded`, { cause: error });
  }
}

export function streamHandler<Request, Response>(
  method: StreamMethod<Request, Response>,
  open: (stream: RpcStream<Response>, context: RpcContext) => RpcStreamEvents<Request>,
): RpcHandler {
  return { method, open } as unknown as RpcHandler;
}

export interface RpcListener {
  /** `host:port` actually bound: the system chooses the port when 0 was requested. */
  readonly address: string;
  /** Stops accepting, and closes the remaining connections after at most `graceMs`. */
  close(options: { readonly graceMs: number }): Promise<void>;
}

/** A connection to one address for one purpose. It dials on first use, and again on the next use after a loss. */
export interface RpcChannel {
  readonly address: string;
  /** @throws RpcError */
  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: { readonly timeoutMs: number; readonly signal?: AbortSignalLike },
  ): Promise<Response>;
  /** Never throws: a stream that cannot be opened closes with the reason. */
  open<Request, Response>(
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ): RpcStream<Request>;
  /** Closes all calls and streams with `cancelled`. */
  close(): void;
}

/**
 * Result of a connection attempt. `refused`: no process listens, also behind a proxy. A firewall or a broken proxy
 * looks the same, so no guarantee may rest on it. `silent` proves nothing.
 */
export type ProbeResult = 'accepted' | 'refused' | 'silent';

/** An accepted login. */
export interface Login {
  readonly principal: string;
  /** Monotonic time ({@link Clock.nowMs}) at which the streams of this login close, with `broken`. */
  readonly expiresAtMs?: number | undefined;
  /** Calls back, possibly at once, when the login is revoked. Its streams then close too. The result stops the watch. */
  readonly whenRevoked?: ((end: () => void) => () => void) | undefined;
  /** Whether the credentials were a delegation token. */
  readonly isToken?: boolean | undefined;
  /** The teams that the caller's OAuth token names. */
  readonly tokenTeams?: readonly string[] | undefined;
}

/** Checks the login of one call. It rejects with an RpcError, whose code and message reach the caller. */
export type Authenticate = (call: {
  readonly authorization: string | undefined;
  readonly certificatePrincipal: string | undefined;
  readonly peer: string;
}) => Promise<Login>;

/** Which node a listener belongs to, or which one a caller wants. A part that is unknown or of no concern is left out. */
export interface NodeIdentity {
  readonly clusterId?: string | undefined;
  readonly nodeId?: number | undefined;
}

export interface RpcListenOptions {
  /** A call that expects another one ends with `misdirected`, before its login is checked. */
  readonly identity?: (() => NodeIdentity) | undefined;
  readonly address: string;
  /** Name of the listener, which selects its TLS settings. */
  readonly listener: string;
  readonly handlers: readonly RpcHandler[];
  /** Called before a message is read, for each call of a service for clients that does not come from a node. */
  readonly authenticate?: Authenticate | undefined;
  /** Reports a call of a service for nodes that was rejected, because its caller is not a node. */
  readonly onDenied?: (call: { readonly path: string; readonly peer: string; readonly principal: string }) => void;
}

export interface RpcConnectOptions {
  readonly purpose: string;
  /** Returns the node that a call or stream is meant for. It overrides `isLean`. */
  readonly expected?: (() => NodeIdentity) | undefined;
  /**
   * For lasting streams of services for nodes. Each gets a connection of its own, on which a message costs less. The
   * memory of a received message is then only lent: its byte fields are valid until `onMessage` returns. It cannot be
   * combined with `authorization`.
   */
  readonly isLean?: boolean | undefined;
  readonly clientId: string;
  /** The IP address for which a proxy makes the calls. */
  readonly forwardedFor?: string | undefined;
  /** Returns the header `authorization` of each call. If it rejects, see {@link authorizationFailure}. */
  readonly authorization?: (() => Promise<string>) | undefined;
}

/** Returns the reason with which a call ends when its `authorization` rejects. */
export function authorizationFailure(error: unknown): RpcCloseReason {
  if (error instanceof RpcError) return { code: error.code, message: error.message };
  const why = error instanceof Error ? error.message : String(error);
  return { code: 'unauthenticated', message: `the credentials are not available: ${why}` };
}

export interface Rpc {
  /** @throws ListenError when the address is in use or cannot be bound */
  listen(options: RpcListenOptions): Promise<RpcListener>;
  /**
   * Opens a channel. Channels of different purposes never share a connection, so that control, replication, catch-up
   * and client traffic do not queue behind one another.
   */
  connect(address: string, options: RpcConnectOptions): RpcChannel;
  probe(address: string, options: { readonly timeoutMs: number }): Promise<ProbeResult>;
}
