import protobuf from "protobufjs/minimal.js";
/** The part of the web's AbortSignal that pure packages need. A real AbortSignal satisfies it. */
interface AbortSignalLike {
  readonly aborted: boolean;
  readonly reason: unknown;
  addEventListener(type: "abort", listener: () => void, options?: {
    once?: boolean;
  }): void;
  removeEventListener(type: "abort", listener: () => void): void;
}
/** CRC-32C (Castagnoli), unsigned. `previous` continues a running checksum: crc(a+b) = crc32c(b, crc32c(a)). */
interface Checksum {
  crc32c(bytes: Uint8Array, previous?: number): number;
}
/**
 * Errors of requests with Kafka's numbers, so that the Kafka and the gRPC listener report the same. `retriable`: the
 * same request may succeed later without any other change.
 */
declare const ERROR_CODES: {
  readonly UNKNOWN_SERVER_ERROR: {
    readonly code: -1;
    readonly retriable: false;
  };
  readonly OFFSET_OUT_OF_RANGE: {
    readonly code: 1;
    readonly retriable: false;
  };
  readonly CORRUPT_MESSAGE: {
    readonly code: 2;
    readonly retriable: true;
  };
  readonly UNKNOWN_TOPIC_OR_PARTITION: {
    readonly code: 3;
    readonly retriable: true;
  };
  readonly INVALID_FETCH_SIZE: {
    readonly code: 4;
    readonly retriable: false;
  };
  readonly LEADER_NOT_AVAILABLE: {
    readonly code: 5;
    readonly retriable: true;
  };
  readonly NOT_LEADER_OR_FOLLOWER: {
    readonly code: 6;
    readonly retriable: true;
  };
  readonly REQUEST_TIMED_OUT: {
    readonly code: 7;
    readonly retriable: true;
  };
  readonly BROKER_NOT_AVAILABLE: {
    readonly code: 8;
    readonly retriable: false;
  };
  readonly REPLICA_NOT_AVAILABLE: {
    readonly code: 9;
    readonly retriable: true;
  };
  readonly MESSAGE_TOO_LARGE: {
    readonly code: 10;
    readonly retriable: false;
  };
  readonly OFFSET_METADATA_TOO_LARGE: {
    readonly code: 12;
    readonly retriable: false;
  };
  readonly NETWORK_EXCEPTION: {
    readonly code: 13;
    readonly retriable: true;
  };
  readonly COORDINATOR_LOAD_IN_PROGRESS: {
    readonly code: 14;
    readonly retriable: true;
  };
  readonly COORDINATOR_NOT_AVAILABLE: {
    readonly code: 15;
    readonly retriable: true;
  };
  readonly NOT_COORDINATOR: {
    readonly code: 16;
    readonly retriable: true;
  };
  readonly INVALID_TOPIC_EXCEPTION: {
    readonly code: 17;
    readonly retriable: false;
  };
  readonly RECORD_LIST_TOO_LARGE: {
    readonly code: 18;
    readonly retriable: false;
  };
  readonly NOT_ENOUGH_REPLICAS: {
    readonly code: 19;
    readonly retriable: true;
  };
  readonly NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    readonly code: 20;
    readonly retriable: true;
  };
  readonly INVALID_REQUIRED_ACKS: {
    readonly code: 21;
    readonly retriable: false;
  };
  readonly ILLEGAL_GENERATION: {
    readonly code: 22;
    readonly retriable: false;
  };
  readonly INCONSISTENT_GROUP_PROTOCOL: {
    readonly code: 23;
    readonly retriable: false;
  };
  readonly INVALID_GROUP_ID: {
    readonly code: 24;
    readonly retriable: false;
  };
  readonly UNKNOWN_MEMBER_ID: {
    readonly code: 25;
    readonly retriable: false;
  };
  readonly INVALID_SESSION_TIMEOUT: {
    readonly code: 26;
    readonly retriable: false;
  };
  readonly REBALANCE_IN_PROGRESS: {
    readonly code: 27;
    readonly retriable: false;
  };
  readonly INVALID_COMMIT_OFFSET_SIZE: {
    readonly code: 28;
    readonly retriable: false;
  };
  readonly TOPIC_AUTHORIZATION_FAILED: {
    readonly code: 29;
    readonly retriable: false;
  };
  readonly GROUP_AUTHORIZATION_FAILED: {
    readonly code: 30;
    readonly retriable: false;
  };
  readonly CLUSTER_AUTHORIZATION_FAILED: {
    readonly code: 31;
    readonly retriable: false;
  };
  readonly INVALID_TIMESTAMP: {
    readonly code: 32;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_SASL_MECHANISM: {
    readonly code: 33;
    readonly retriable: false;
  };
  readonly ILLEGAL_SASL_STATE: {
    readonly code: 34;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_VERSION: {
    readonly code: 35;
    readonly retriable: false;
  };
  readonly TOPIC_ALREADY_EXISTS: {
    readonly code: 36;
    readonly retriable: false;
  };
  readonly INVALID_PARTITIONS: {
    readonly code: 37;
    readonly retriable: false;
  };
  readonly INVALID_REPLICATION_FACTOR: {
    readonly code: 38;
    readonly retriable: false;
  };
  readonly INVALID_REPLICA_ASSIGNMENT: {
    readonly code: 39;
    readonly retriable: false;
  };
  readonly INVALID_CONFIG: {
    readonly code: 40;
    readonly retriable: false;
  };
  readonly NOT_CONTROLLER: {
    readonly code: 41;
    readonly retriable: true;
  };
  readonly INVALID_REQUEST: {
    readonly code: 42;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_FOR_MESSAGE_FORMAT: {
    readonly code: 43;
    readonly retriable: false;
  };
  readonly POLICY_VIOLATION: {
    readonly code: 44;
    readonly retriable: false;
  };
  readonly OUT_OF_ORDER_SEQUENCE_NUMBER: {
    readonly code: 45;
    readonly retriable: false;
  };
  readonly DUPLICATE_SEQUENCE_NUMBER: {
    readonly code: 46;
    readonly retriable: false;
  };
  readonly INVALID_PRODUCER_EPOCH: {
    readonly code: 47;
    readonly retriable: false;
  };
  readonly INVALID_TXN_STATE: {
    readonly code: 48;
    readonly retriable: false;
  };
  readonly INVALID_PRODUCER_ID_MAPPING: {
    readonly code: 49;
    readonly retriable: false;
  };
  readonly INVALID_TRANSACTION_TIMEOUT: {
    readonly code: 50;
    readonly retriable: false;
  };
  readonly CONCURRENT_TRANSACTIONS: {
    readonly code: 51;
    readonly retriable: true;
  };
  readonly TRANSACTION_COORDINATOR_FENCED: {
    readonly code: 52;
    readonly retriable: false;
  };
  readonly TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
    readonly code: 53;
    readonly retriable: false;
  };
  readonly SECURITY_DISABLED: {
    readonly code: 54;
    readonly retriable: false;
  };
  readonly OPERATION_NOT_ATTEMPTED: {
    readonly code: 55;
    readonly retriable: false;
  };
  readonly KAFKA_STORAGE_ERROR: {
    readonly code: 56;
    readonly retriable: true;
  };
  readonly LOG_DIR_NOT_FOUND: {
    readonly code: 57;
    readonly retriable: false;
  };
  readonly SASL_AUTHENTICATION_FAILED: {
    readonly code: 58;
    readonly retriable: false;
  };
  readonly UNKNOWN_PRODUCER_ID: {
    readonly code: 59;
    readonly retriable: false;
  };
  readonly REASSIGNMENT_IN_PROGRESS: {
    readonly code: 60;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_AUTH_DISABLED: {
    readonly code: 61;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_NOT_FOUND: {
    readonly code: 62;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_OWNER_MISMATCH: {
    readonly code: 63;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: {
    readonly code: 64;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_AUTHORIZATION_FAILED: {
    readonly code: 65;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_EXPIRED: {
    readonly code: 66;
    readonly retriable: false;
  };
  readonly INVALID_PRINCIPAL_TYPE: {
    readonly code: 67;
    readonly retriable: false;
  };
  readonly NON_EMPTY_GROUP: {
    readonly code: 68;
    readonly retriable: false;
  };
  readonly GROUP_ID_NOT_FOUND: {
    readonly code: 69;
    readonly retriable: false;
  };
  readonly FETCH_SESSION_ID_NOT_FOUND: {
    readonly code: 70;
    readonly retriable: true;
  };
  readonly INVALID_FETCH_SESSION_EPOCH: {
    readonly code: 71;
    readonly retriable: true;
  };
  readonly LISTENER_NOT_FOUND: {
    readonly code: 72;
    readonly retriable: true;
  };
  readonly TOPIC_DELETION_DISABLED: {
    readonly code: 73;
    readonly retriable: false;
  };
  readonly FENCED_LEADER_EPOCH: {
    readonly code: 74;
    readonly retriable: true;
  };
  readonly UNKNOWN_LEADER_EPOCH: {
    readonly code: 75;
    readonly retriable: true;
  };
  readonly UNSUPPORTED_COMPRESSION_TYPE: {
    readonly code: 76;
    readonly retriable: false;
  };
  readonly STALE_BROKER_EPOCH: {
    readonly code: 77;
    readonly retriable: false;
  };
  readonly OFFSET_NOT_AVAILABLE: {
    readonly code: 78;
    readonly retriable: true;
  };
  readonly MEMBER_ID_REQUIRED: {
    readonly code: 79;
    readonly retriable: false;
  };
  readonly PREFERRED_LEADER_NOT_AVAILABLE: {
    readonly code: 80;
    readonly retriable: true;
  };
  readonly GROUP_MAX_SIZE_REACHED: {
    readonly code: 81;
    readonly retriable: false;
  };
  readonly FENCED_INSTANCE_ID: {
    readonly code: 82;
    readonly retriable: false;
  };
  readonly ELIGIBLE_LEADERS_NOT_AVAILABLE: {
    readonly code: 83;
    readonly retriable: true;
  };
  readonly ELECTION_NOT_NEEDED: {
    readonly code: 84;
    readonly retriable: false;
  };
  readonly NO_REASSIGNMENT_IN_PROGRESS: {
    readonly code: 85;
    readonly retriable: false;
  };
  readonly GROUP_SUBSCRIBED_TO_TOPIC: {
    readonly code: 86;
    readonly retriable: false;
  };
  readonly INVALID_RECORD: {
    readonly code: 87;
    readonly retriable: false;
  };
  readonly UNSTABLE_OFFSET_COMMIT: {
    readonly code: 88;
    readonly retriable: true;
  };
  readonly THROTTLING_QUOTA_EXCEEDED: {
    readonly code: 89;
    readonly retriable: true;
  };
  readonly PRODUCER_FENCED: {
    readonly code: 90;
    readonly retriable: false;
  };
  readonly RESOURCE_NOT_FOUND: {
    readonly code: 91;
    readonly retriable: false;
  };
  readonly DUPLICATE_RESOURCE: {
    readonly code: 92;
    readonly retriable: false;
  };
  readonly UNACCEPTABLE_CREDENTIAL: {
    readonly code: 93;
    readonly retriable: false;
  };
  readonly INCONSISTENT_VOTER_SET: {
    readonly code: 94;
    readonly retriable: false;
  };
  readonly INVALID_UPDATE_VERSION: {
    readonly code: 95;
    readonly retriable: false;
  };
  readonly FEATURE_UPDATE_FAILED: {
    readonly code: 96;
    readonly retriable: false;
  };
  readonly UNKNOWN_TOPIC_ID: {
    readonly code: 100;
    readonly retriable: true;
  };
  readonly DUPLICATE_BROKER_REGISTRATION: {
    readonly code: 101;
    readonly retriable: false;
  };
  readonly BROKER_ID_NOT_REGISTERED: {
    readonly code: 102;
    readonly retriable: false;
  };
  readonly INCONSISTENT_TOPIC_ID: {
    readonly code: 103;
    readonly retriable: true;
  };
  readonly INCONSISTENT_CLUSTER_ID: {
    readonly code: 104;
    readonly retriable: false;
  };
  readonly TRANSACTIONAL_ID_NOT_FOUND: {
    readonly code: 105;
    readonly retriable: false;
  };
  readonly FETCH_SESSION_TOPIC_ID_ERROR: {
    readonly code: 106;
    readonly retriable: true;
  };
  readonly INELIGIBLE_REPLICA: {
    readonly code: 107;
    readonly retriable: false;
  };
  readonly NEW_LEADER_ELECTED: {
    readonly code: 108;
    readonly retriable: false;
  };
  readonly OFFSET_MOVED_TO_TIERED_STORAGE: {
    readonly code: 109;
    readonly retriable: false;
  };
  readonly FENCED_MEMBER_EPOCH: {
    readonly code: 110;
    readonly retriable: false;
  };
  readonly UNRELEASED_INSTANCE_ID: {
    readonly code: 111;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_ASSIGNOR: {
    readonly code: 112;
    readonly retriable: false;
  };
  readonly STALE_MEMBER_EPOCH: {
    readonly code: 113;
    readonly retriable: false;
  };
  readonly MISMATCHED_ENDPOINT_TYPE: {
    readonly code: 114;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_ENDPOINT_TYPE: {
    readonly code: 115;
    readonly retriable: false;
  };
  readonly UNKNOWN_CONTROLLER_ID: {
    readonly code: 116;
    readonly retriable: false;
  };
  readonly TRANSACTION_ABORTABLE: {
    readonly code: 120;
    readonly retriable: false;
  };
  readonly INVALID_RECORD_STATE: {
    readonly code: 121;
    readonly retriable: false;
  };
  readonly SHARE_SESSION_NOT_FOUND: {
    readonly code: 122;
    readonly retriable: true;
  };
  readonly INVALID_SHARE_SESSION_EPOCH: {
    readonly code: 123;
    readonly retriable: true;
  };
  readonly FENCED_STATE_EPOCH: {
    readonly code: 124;
    readonly retriable: false;
  };
  readonly INVALID_VOTER_KEY: {
    readonly code: 125;
    readonly retriable: false;
  };
  readonly DUPLICATE_VOTER: {
    readonly code: 126;
    readonly retriable: false;
  };
  readonly VOTER_NOT_FOUND: {
    readonly code: 127;
    readonly retriable: false;
  };
  readonly INVALID_REGULAR_EXPRESSION: {
    readonly code: 128;
    readonly retriable: false;
  };
  readonly REBOOTSTRAP_REQUIRED: {
    readonly code: 129;
    readonly retriable: false;
  };
  readonly SHARE_SESSION_LIMIT_REACHED: {
    readonly code: 133;
    readonly retriable: true;
  };
  readonly GROUP_DELETION_FAILED: {
    readonly code: 134;
    readonly retriable: false;
  };
};
type ErrorCode = keyof typeof ERROR_CODES;
/**
 * Flavoured numbers and strings: a plain number can be assigned to an `Offset`, but an `Offset` cannot be passed as a
 * `LeaderEpoch`. All numbers are safe integers, which is checked once, where bytes or protobuf messages are decoded.
 */
type Flavoured<T, Name extends string> = T & {
  readonly __flavour?: Name;
};
/** Position of a record in a partition's log. Ranges are half-open: `[start, end)`. */
type Offset = Flavoured<number, "Offset">;
/** Counts the leader elections of one partition. -1 means "none". */
type LeaderEpoch = Flavoured<number, "LeaderEpoch">;
/** Index of an entry in the metadata (Raft) log. */
type MetadataOffset = Flavoured<number, "MetadataOffset">;
type NodeId = Flavoured<number, "NodeId">;
type PartitionId = Flavoured<number, "PartitionId">;
/** Encodes and decodes one type of message. `decode` throws on invalid bytes. */
interface Codec<T> {
  /** The caller owns the returned bytes and may release their memory after they are sent. */
  encode(message: T): Uint8Array;
  decode(bytes: Uint8Array): T;
}
/** One request, one response. `path` is gRPC's: `/package.Service/Method`. */
interface UnaryMethod<Request, Response> {
  readonly kind: "unary";
  readonly path: string;
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}
/** Both sides send messages until one of them closes the stream. */
interface StreamMethod<Request, Response> {
  readonly kind: "stream";
  readonly path: string;
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}
/**
 * Why a call failed or a stream ended.
 * - `ended`: closed on purpose, without an error
 * - `refused`: no process listens there
 * - `broken`: the connection was lost
 * - `deadline`: no response in time
 * - `cancelled`: by this side
 * - `overloaded`: a limit of the peer was reached
 * - `unimplemented`: the peer does not know the method
 * - `unauthenticated`: a certificate or the login was refused, and no message was read
 * - `failed`: the peer's handler threw; the message says why
 */
type RpcCloseCode = "ended" | "refused" | "broken" | "deadline" | "cancelled" | "overloaded" | "unimplemented" | "unauthenticated" | "failed";
interface RpcCloseReason {
  readonly code: RpcCloseCode;
  readonly message: string;
}
/** One side of an open stream. */
interface RpcStream<Outgoing> {
  /**
   * Queues a message, encoding it before the call returns. Returns false when the transport's buffer is above its
   * limit: send nothing more until `onReady`. A message to a closed stream is dropped.
   */
  send(message: Outgoing): boolean;
  /** Whether the transport accepts more now. */
  ready(): boolean;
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
interface RpcStreamEvents<Incoming> {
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
interface RpcContext {
  /** Host and port of the peer as this side sees it. */
  readonly peer: string;
  /** `User:name`, by the caller's login or else its certificate. */
  readonly principal: string;
  /** Whether the caller is a node of the cluster. Without TLS, every caller of a service for nodes counts as one. */
  readonly isNode: boolean;
  /** Whether the caller has logged in with a delegation token. */
  readonly isToken: boolean;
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
type RpcHandler = {
  readonly method: UnaryMethod<unknown, unknown>;
  readonly handle: (request: unknown, context: RpcContext) => Promise<unknown>;
} | {
  readonly method: StreamMethod<unknown, unknown>;
  readonly open: (stream: RpcStream<unknown>, context: RpcContext) => RpcStreamEvents<unknown>;
};
interface RpcListener {
  /** `host:port` actually bound: the system chooses the port when 0 was requested. */
  readonly address: string;
  /** Stops accepting, and closes the remaining connections after at most `graceMs`. */
  close(options: {
    readonly graceMs: number;
  }): Promise<void>;
}
/** A connection to one address for one purpose. It dials on first use, and again on the next use after a loss. */
interface RpcChannel {
  readonly address: string;
  /** @throws RpcError */
  call<Request, Response>(method: UnaryMethod<Request, Response>, request: Request, options: {
    readonly timeoutMs: number;
    readonly signal?: AbortSignalLike;
  }): Promise<Response>;
  /** Never throws: a stream that cannot be opened closes with the reason. */
  open<Request, Response>(method: StreamMethod<Request, Response>, events: RpcStreamEvents<Response>): RpcStream<Request>;
  /** Closes all calls and streams with `cancelled`. */
  close(): void;
}
/** Result of a bare connection attempt. `refused` proves that no process listens; `silent` proves nothing. */
type ProbeResult = "accepted" | "refused" | "silent";
/** An accepted login. */
interface Login {
  readonly principal: string;
  /** Monotonic time ({@link Clock.nowMs}) at which the streams of this login close, with `broken`. */
  readonly expiresAtMs?: number | undefined;
  /** Whether the credentials were a delegation token. */
  readonly isToken?: boolean | undefined;
}
/** Checks the login of one call. It refuses with an RpcError, whose code and message reach the caller. */
type Authenticate = (call: {
  readonly authorization: string | undefined;
  readonly certificatePrincipal: string | undefined;
  readonly peer: string;
}) => Promise<Login>;
interface RpcListenOptions {
  readonly address: string;
  /** Name of the listener, which selects its TLS settings. */
  readonly listener: string;
  readonly handlers: readonly RpcHandler[];
  /** Called before a message is read, for each call of a service for clients that does not come from a node. */
  readonly authenticate?: Authenticate | undefined;
  /** Reports a call of a service for nodes that was refused, because its caller is not a node. */
  readonly onDenied?: (call: {
    readonly path: string;
    readonly peer: string;
    readonly principal: string;
  }) => void;
}
interface RpcConnectOptions {
  readonly purpose: string;
  readonly clientId: string;
  /** Returns the header `authorization` of each call. If it rejects, see {@link authorizationFailure}. */
  readonly authorization?: (() => Promise<string>) | undefined;
}
interface Rpc {
  /** @throws ListenError when the address is in use or cannot be bound */
  listen(options: RpcListenOptions): Promise<RpcListener>;
  /**
   * Opens a channel. Channels of different purposes never share a connection, so that control, replication, catch-up
   * and client traffic do not queue behind one another.
   */
  connect(address: string, options: RpcConnectOptions): RpcChannel;
  probe(address: string, options: {
    readonly timeoutMs: number;
  }): Promise<ProbeResult>;
}
/**
 * One end of a connection that carries bytes in order and without message boundaries, as TCP does. It closes when the
 * peer ends its side: half-open connections are not supported.
 */
interface ByteStream {
  /** `host:port` of the peer as this side sees it. */
  readonly peer: string;
  /** On an accepted connection, the principal of the peer's verified certificate, if it has sent one. */
  readonly certificatePrincipal?: string | undefined;
  /**
   * Queues the parts, one after the other. Their bytes must not change until `sent` is called, which happens after this
   * call returns and only if all of them were sent. Returns false when the queue is above the transport's limit: write
   * nothing more until `onReady`. Bytes written to a closed stream are dropped.
   */
  write(parts: readonly Uint8Array[], sent?: () => void): boolean;
  /** Whether the transport accepts more now. */
  ready(): boolean;
  /** Stops `onBytes` until {@link resume}. Flow control then stops the peer, too. */
  pause(): void;
  resume(): void;
  /** Closes the stream after the queued bytes are sent; `onClose` follows, once. */
  end(): void;
  /** Closes the stream at once; queued bytes may not arrive. `onClose` follows, once. */
  destroy(): void;
}
/** Events of one end. None follows `onClose`. */
interface ByteStreamEvents {
  /** The receiver owns the bytes. */
  onBytes(bytes: Uint8Array): void;
  /** The queue was above the transport's limit and is below it again. */
  onReady(): void;
  /**
   * `ended`: either side closed on purpose. `refused`: no process listens there. `broken`: the connection was lost or
   * destroyed. `unauthenticated`: one side refused the TLS handshake.
   */
  onClose(reason: RpcCloseReason): void;
}
interface ByteListener {
  /** `host:port` actually bound: the system chooses the port when 0 was requested. */
  readonly address: string;
  /** Stops accepting, and destroys connections that are still open after `graceMs`. */
  close(options: {
    readonly graceMs: number;
  }): Promise<void>;
}
interface ByteListenOptions {
  readonly address: string;
  /** Name of the listener, which selects its TLS settings. */
  readonly listener?: string;
  /** Called for each accepted connection, after its TLS handshake. */
  readonly open: (stream: ByteStream) => ByteStreamEvents;
}
interface ByteStreams {
  /** @throws ListenError when the address is in use or cannot be bound */
  listen(options: ByteListenOptions): Promise<ByteListener>;
  /**
   * Never throws: a connection that cannot be made closes with the reason. Bytes written before it is established are
   * queued.
   */
  connect(address: string, events: ByteStreamEvents): ByteStream;
}
/** Time as the process sees it. */
interface Clock {
  /** Monotonic milliseconds since an arbitrary origin, with a fraction. All deadlines and leases use it. */
  nowMs(): number;
  /** Unix time in whole milliseconds. It may jump: use it only for record timestamps and for display. */
  wallMs(): number;
}
/** Codecs that the runtime provides. The others are in `packages/foundation/records/src/compression`. */
type NativeCodec = "gzip" | "zstd";
/** Compresses and decompresses, off the event loop unless a method says otherwise. */
interface Compression {
  /**
   * Decompresses all members of a gzip stream, or one frame of zstd; bytes after that frame are ignored.
   *
   * @throws MalformedBytesError when the bytes are not of the codec or are truncated; ExpansionError above `bytesMax`
   */
  decompress(codec: NativeCodec, bytes: Uint8Array, bytesMax: number): Promise<Uint8Array>;
  /** The same on the event loop, for bytes so few that a thread would cost more than it saves. */
  decompressAtOnce(codec: NativeCodec, bytes: Uint8Array, bytesMax: number): Uint8Array;
  /** `level`: zlib's (-1 is its default, or 1 to 9) or zstd's (up to 22). */
  compress(codec: NativeCodec, bytes: Uint8Array, level: number): Promise<Uint8Array>;
}
type HashName = "sha-256" | "sha-512";
/** The cryptographic functions of logins. Each result depends only on the arguments, and has the size of the hash. */
interface Crypto {
  hash(hash: HashName, bytes: Uint8Array): Uint8Array;
  hmac(hash: HashName, key: Uint8Array, message: Uint8Array): Uint8Array;
  /** Takes milliseconds, off the event loop. Callers limit the iterations and the number of concurrent calls. */
  pbkdf2(hash: HashName, input: {
    readonly password: Uint8Array;
    readonly salt: Uint8Array;
    readonly iterations: number;
  }): Promise<Uint8Array>;
  /** Compares secrets. The time depends only on their lengths. */
  equal(left: Uint8Array, right: Uint8Array): boolean;
}
/**
 * The lane of a file's work. Lanes have separate queues with a limited number of jobs each, so that the journal's flush
 * never waits behind bulk reads.
 */
type DiskLane = "journal" | "checkpoint" | "bulk";
/** `create`: must not exist; `existing`: must exist; `createOrOpen`: either. */
type DiskOpenMode = "create" | "existing" | "createOrOpen";
interface DiskEntry {
  readonly name: string;
  readonly kind: "file" | "directory";
}
/**
 * File system of one node. A file's bytes are durable after {@link DiskFile.sync}, its name after
 * {@link Disk.syncDirectory} of its directory. Both must succeed before the contents may be acknowledged. All failures
 * are {@link DiskError}s.
 */
interface Disk {
  open(path: string, options: {
    readonly lane: DiskLane;
    readonly mode: DiskOpenMode;
  }): Promise<DiskFile>;
  /** Creates the directory and its missing parents, and syncs each new name into its parent. */
  makeDirectory(path: string): Promise<void>;
  /** Returns the entries in the order of their names; ENOENT when the directory does not exist. */
  list(path: string): Promise<DiskEntry[]>;
  /** Atomic; replaces an existing target file. Durable after both directories are synced. */
  rename(source: string, target: string): Promise<void>;
  removeFile(path: string): Promise<void>;
  /** Removes the directory and everything in it. */
  removeDirectory(path: string): Promise<void>;
  syncDirectory(path: string): Promise<void>;
  /**
   * Locks the directory for this process. The lock ends with {@link DiskLock.release} or with the process, however that
   * ends. Fails with DiskError ELOCKED while another process holds it.
   */
  lock(directory: string): Promise<DiskLock>;
  /** Space of the file system that holds this path. */
  space(path: string): Promise<DiskSpace>;
}
interface DiskSpace {
  /** Bytes that can still be written. */
  readonly freeBytes: number;
  readonly totalBytes: number;
}
interface DiskFile {
  readonly path: string;
  size(): Promise<number>;
  /** Fills `into` from `position`. Returns the number of bytes read, which is smaller only at the end of the file. */
  read(position: number, into: Uint8Array): Promise<number>;
  /**
   * Writes the parts one after the other from `position`. After a rejection, any prefix may have been written. The
   * parts must not change until the promise settles. A write past the end fills the gap with zeros.
   */
  write(position: number, parts: readonly Uint8Array[]): Promise<void>;
  /**
   * fdatasync: makes all writes durable that had settled before the call. After a rejection their state is unknown:
   * never retry.
   */
  sync(): Promise<void>;
  /**
   * Writes like {@link write} and makes these bytes durable in one step. It does not make earlier writes durable. After
   * a rejection their state is unknown, as with {@link sync}.
   */
  writeDurably(position: number, parts: readonly Uint8Array[]): Promise<void>;
  truncate(size: number): Promise<void>;
  close(): Promise<void>;
}
interface DiskLock {
  release(): Promise<void>;
}
/** One change of an atomic write. `value: undefined` deletes the key. */
interface KeyValueChange {
  readonly key: string;
  readonly value: Uint8Array | undefined;
}
/**
 * An ordered map on disk, for data that can be rebuilt from elsewhere (a broker's applied metadata). Keys are ordered
 * by their UTF-8 bytes. A crash may lose unsynced writes, but only the latest ones, and each entirely or not at all.
 */
interface KeyValueStore {
  get(key: string): Promise<Uint8Array | undefined>;
  /** Atomic. With `sync`, this write and all earlier ones are durable when the promise resolves. */
  write(changes: readonly KeyValueChange[], options: {
    readonly sync: boolean;
  }): Promise<void>;
  /** Yields the entries with `from <= key < to` in order, as they were when iteration began. */
  entries(range: {
    readonly from: string;
    readonly to: string;
  }): AsyncIterable<readonly [string, Uint8Array]>;
  close(): Promise<void>;
}
/** Field names end in their unit. Errors go under `err`. */
type LogFields = Readonly<Record<string, unknown>>;
type LogLevel = "debug" | "info" | "warn" | "error";
/** The lowest level that a process writes. It may change at any time; all loggers of the process follow. */
interface LogThreshold {
  level: LogLevel;
}
/**
 * Logs events: a constant message plus fields. The level says who must act: `error` an operator now, `warn` an operator
 * soon, `info` no one (a notable change of state), `debug` a developer.
 */
interface Logger {
  debug(event: string, fields?: LogFields): void;
  info(event: string, fields?: LogFields): void;
  warn(event: string, fields?: LogFields): void;
  error(event: string, fields?: LogFields): void;
  child(fields: LogFields): Logger;
}
/** The only source of randomness: strong enough for ids in production, a seeded generator in the simulator. */
interface Random {
  /** Uniform over `[0, 2^32)`. */
  uint32(): number;
  bytes(count: number): Uint8Array;
}
/** A scheduled callback. Cancelling one that has already run has no effect. */
interface Timer {
  cancel(): void;
}
/** Schedules callbacks on the event loop. */
interface Timers {
  /** Runs the callback once, `delayMs` (>= 0) or more from now, never within this call. Any delay is allowed, also Infinity. */
  after(delayMs: number, run: () => void): Timer;
  /**
   * Runs the callback at the end of the turn, after every callback of this pass over the sockets. Several callbacks run
   * in the order of the calls. A broker sends here all that the turn appended, as one message.
   */
  endOfTurn(run: () => void): void;
  /**
   * Runs the callback after one full pass over the sockets, when everything that arrived before the call is delivered.
   * A timeout that declares a peer dead decides here, so that a stall of this process is not taken for silence of the
   * peer.
   */
  afterPoll(run: () => void): void;
}
/**
 * Everything that a node gets from outside. The `server` package passes real ports to brokers and controllers, the
 * simulator simulated ones.
 */
interface Ports {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly disk: Disk;
  readonly rpc: Rpc;
  /** For listeners that speak a protocol over TCP or TLS. */
  readonly byteStreams: ByteStreams;
  readonly checksum: Checksum;
  readonly compression: Compression;
  readonly crypto: Crypto;
  readonly logger: Logger;
  readonly logThreshold: LogThreshold;
  /** Writes the audit log, whatever the threshold is. Default: `logger`. */
  readonly auditLogger?: Logger;
  /** Opens the store in this directory, or creates it. */
  readonly openStore: (directory: string) => Promise<KeyValueStore>;
  /**
   * Ends the process at once after a failed assertion or the loss of the metadata disk. Does not return in production.
   */
  readonly stopProcess: (reason: unknown) => void;
}
type TlsVersion = "TLSv1.2" | "TLSv1.3";
/** TLS of a client. Certificates and keys are the contents of files, not their paths. */
interface TlsClientOptions {
  /** Trusted authorities, as PEM. Default: the public authorities that Node trusts. */
  readonly ca?: string | Uint8Array | readonly (string | Uint8Array)[] | undefined;
  /** The client's certificate followed by its chain, as PEM. */
  readonly cert?: string | Uint8Array | undefined;
  /** The key of `cert`, as PEM. */
  readonly key?: string | Uint8Array | undefined;
  /** Key, certificate and chain as PKCS12, instead of `cert` and `key`. */
  readonly pfx?: Uint8Array | undefined;
  /** Password of `key` or `pfx`. */
  readonly passphrase?: string | undefined;
  /** The name that each server's certificate must have. Default: the host of its address. */
  readonly servername?: string | undefined;
  /** Default true. With false, any certificate of a trusted authority is accepted for any host. */
  readonly checkHostName?: boolean | undefined;
  /** Default TLSv1.2. */
  readonly minVersion?: TlsVersion | undefined;
}
/**
 * One record of an uncompressed batch. All numbers are zigzag varints.
 *
 *     length of the bytes after this field
 *     i8    attributes, unused
 *     timestamp delta to the batch's base timestamp
 *     offset delta to the batch's base offset
 *     key length (-1: null), key
 *     value length (-1: null), value
 *     count of headers; each: name length, name (UTF-8), value length (-1: null), value
 */
interface RecordHeader {
  readonly name: string;
  readonly value: Uint8Array | null;
}
/** null and empty are different: in a compacted topic a null value deletes the key. */
interface RecordData {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}
/** A record with its offset and timestamp: the batch's base values plus the record's deltas. */
interface BatchRecord extends RecordData {
  readonly offset: Offset;
  readonly timestampMs: number;
}
type AclResourceType = "topic" | "group" | "cluster" | "transactional-id" | "delegation-token" | "user";
type AclOperation = "all" | "read" | "write" | "create" | "delete" | "alter" | "describe" | "cluster-action" | "describe-configs" | "alter-configs" | "idempotent-write" | "create-tokens" | "describe-tokens" | "two-phase-commit";
/** Allows or denies an operation. A denial outweighs all ACLs that allow. */
interface Acl {
  /** `User:name`, or `User:*` for all users. */
  readonly principal: string;
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  /** A name, a prefix, or `*` for all names. The cluster is called `kafka-cluster`. */
  readonly resourceName: string;
  readonly patternType: "literal" | "prefixed";
  /** IP address of the client, or `*` for all. */
  readonly host: string;
  readonly permission: "allow" | "deny";
}
type Optional<T> = { readonly [Field in keyof T]?: T[Field] | undefined; };
/** An {@link Acl}. By default it is literal, and allows from all hosts. */
type NewAcl = Pick<Acl, "principal" | "operation" | "resourceType" | "resourceName"> & Optional<Acl>;
/** Selects the ACLs that are equal in all given fields. */
interface AclFilter extends Optional<Omit<Acl, "patternType">> {
  /** `match` selects all ACLs that apply to `resourceName`: literal ones, `*` and prefixes. */
  readonly patternType?: Acl["patternType"] | "match" | undefined;
}
/** An operation of a principal on one resource. */
interface AccessCheck extends Pick<Acl, "principal" | "operation" | "resourceType" | "resourceName"> {
  /** IP address. Default: that of this client. */
  readonly host?: string | undefined;
}
/** How a broker decides an {@link AccessCheck}. */
interface AccessDecision {
  readonly allowed: boolean;
  /**
   * `no-matching-acl`: the resource has ACLs, but none that applies. `no-acl-found`: it has none, so
   * `allow.everyone.if.no.acl.found` decides.
   */
  readonly reason: "acl" | "super-user" | "no-authorizer" | "no-matching-acl" | "no-acl-found";
  /** With the reason `acl`: the one that decides. */
  readonly acl: Acl | undefined;
  /** The address for which the broker has decided. */
  readonly host: string;
}
/** A partition of a topic by its name. */
interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}
/** Returns a key for maps. It is unique, because topic names contain no slash. */
export declare function partitionKey({ topic, partition }: PartitionName): string;
/** Name of an assignor, as in Kafka. All members of a group need one in common. */
type AssignorName = "range" | "cooperative-sticky";
/** Group member as the leader of the group sees it. */
interface MemberView {
  readonly memberId: string;
  /** Empty if it is not a static member. */
  readonly instanceId: string;
  readonly topics: readonly string[];
  /** Partitions that it still reads, according to its subscription. */
  readonly owned: readonly PartitionName[];
  /** Generation in which these were assigned; -1 if there is none. */
  readonly generation: number;
}
/** Number of partitions by topic. Topics that do not exist are missing or have 0. */
type PartitionCounts = ReadonlyMap<string, number>;
/** Group member with the user data of its subscription, as the leader of the group sees it. */
interface Subscriber extends MemberView {
  readonly userData: Uint8Array | null;
}
/** What the leader assigns to one member. */
interface MemberShare {
  readonly partitions: readonly PartitionName[];
  readonly userData: Uint8Array | null;
}
/** The share that this member has received in a generation. */
interface ReceivedShare extends MemberShare {
  readonly generation: number;
  readonly memberId: string;
  readonly isLeader: boolean;
}
/**
 * An assignor of the application, for the classic protocol. An error that one of its functions throws ends the loop
 * over the consumer. After a retriable `MoldauError` the member joins again instead.
 */
interface CustomAssignor {
  /** All members of a group need an assignor of the same name. */
  readonly name: string;
  /**
   * Whether members keep their partitions during a rebalance. `assign` must then give no partition to a member while
   * another one owns it. The owner gives it up and joins again, and the next generation can assign it (KIP-429).
   */
  readonly isCooperative: boolean;
  /**
   * Returns the user data of the subscription. Called before each join, with the last generation of the member: -1 if it
   * is new, or if the group has removed it.
   */
  userData(generation: number): Uint8Array | null;
  /** Returns the shares by member id. Called on the leader only. A member that is missing gets nothing. */
  assign(members: readonly Subscriber[], counts: PartitionCounts): ReadonlyMap<string, MemberShare> | Promise<ReadonlyMap<string, MemberShare>>;
  /** Called on each member in each generation, also if nothing has changed, before the callbacks of `listener`. */
  onAssignment?(share: ReceivedShare): void;
}
/**
 * Position at which reading starts: the start or the end of the log, an offset, or the first record with this Unix time
 * in ms or a later one. If there is no such record, the end.
 */
type StartFrom = "earliest" | "latest" | bigint | {
  readonly timestamp: number;
};
/** A partition, or all partitions of a topic if `partition` is missing. */
interface Assignment {
  readonly topic: string;
  readonly partition?: number | undefined;
  readonly from: StartFrom;
}
/**
 * Handling of records that were sent in transactions. `read-committed`: only those of committed transactions, so a
 * partition is read up to the start of its first open transaction. `read-uncommitted`: all, also those that are aborted
 * later. Records without a transaction are read either way.
 */
type Isolation = "read-committed" | "read-uncommitted";
/** Options of all consumers. */
interface ReadOptions<K = Uint8Array, V = Uint8Array> {
  /** Default: bytes. */
  readonly key?: Codec<K>;
  /** Default: bytes. */
  readonly value?: Codec<V>;
  /**
   * Maximum size of the records that were fetched and not delivered, for all partitions together; default 16,777,216
   * (16 MiB). Each partition gets an equal share of at least 65,536 bytes. The last batch of a share may exceed it.
   * Compressed batches count with their compressed size. In addition, two batches of each partition are kept
   * decompressed. Each may grow to 256 MiB; larger ones fail with CORRUPT_MESSAGE.
   */
  readonly prefetchBytes?: number;
  /**
   * Handling of a record that a codec rejects: `fail` throws BAD_RECORD and keeps the position before the record,
   * `skip` skips it, `raw` delivers it with `bad` set. Default `fail`. `skip` and `raw` also skip batches that are
   * corrupt in the log, with a warning.
   */
  readonly onBadRecord?: "fail" | "skip" | "raw";
  /** Default `read-committed`. */
  readonly isolation?: Isolation;
  /**
   * Zone of this program, as the brokers there have it in `broker.rack`; at most 255 characters. If the cluster's
   * `replica.selector.class` is rack-aware, records are read from an in-sync replica in this zone (KIP-392). The leader
   * serves them when there is none, or when it fails. Default: always the leader.
   */
  readonly rack?: string | undefined;
  /** Ends loops over the consumer with ABORTED. */
  readonly signal?: AbortSignalLike;
}
/** Options of a consumer with fixed partitions. */
interface AssignmentOptions<K = Uint8Array, V = Uint8Array> extends ReadOptions<K, V> {
  readonly assignments: readonly Assignment[];
  /**
   * Handling of an offset that the log does not contain, for example after retention. Default `fail`, which throws
   * OFFSET_OUT_OF_RANGE.
   */
  readonly onOffsetOutOfRange?: "fail" | "earliest" | "latest";
  /**
   * How long the consumer waits for a topic that no broker knows, in ms. Then it fails with UNKNOWN_TOPIC_OR_PARTITION,
   * also when the topic was deleted during reading. Default: 5,000 for a topic that existed before, otherwise 800.
   */
  readonly topicTimeoutMs?: number;
}
/** Callbacks for changes of a group member's partitions. An error that they throw ends the loop over the consumer. */
interface RebalanceListener {
  /** Called with new partitions, before their first record is delivered. May call `seek`. */
  onAssigned?(partitions: readonly PartitionName[]): void | Promise<void>;
  /** Called before partitions move to another member. The last opportunity to commit for them. */
  onRevoked?(partitions: readonly PartitionName[]): void | Promise<void>;
  /** Called with partitions that another member may already read. Nothing can be committed for them. */
  onLost?(partitions: readonly PartitionName[]): void | Promise<void>;
}
/** Start position of partitions without a committed offset, and of offsets that the log no longer contains. */
type OffsetReset = "earliest" | "latest" | "none" | {
  readonly durationMs: number;
};
/**
 * A member assigns the partitions of a group with `classic`, and the coordinator does with `consumer` (KIP-848).
 * Then only the members whose partitions change take part in a rebalance.
 */
type GroupProtocolName = "classic" | "consumer";
/** Options of a group member. */
interface MembershipOptions {
  /** Name of the group. Its members share the partitions and continue at the committed offsets. */
  readonly group: string;
  /**
   * Names of the topics, or a pattern or test for the names of all topics except internal ones (`__...`). Topics that
   * are created later are read too.
   */
  readonly topics: readonly string[] | RegExp | ((topic: string) => boolean);
  /**
   * Default `classic`. `consumer` needs Moldau with level 6 of `metadata.version`, or Kafka 4. The assignor and the times of
   * sessions and heartbeats are then settings of the brokers. A group changes its protocol when its members restart one
   * after the other.
   */
  readonly groupProtocol?: GroupProtocolName;
  /** Default `earliest`, so that the group skips no records. */
  readonly autoOffsetReset?: OffsetReset;
  /**
   * Assignors that this member supports, the preferred one first. All members must have one in common. Default
   * `['cooperative-sticky']`, with which partitions that do not move are read during a rebalance. `range` is added
   * automatically in a group whose members do not support it, such as librdkafka's by default. If the list contains
   * `range`, all members give up all partitions in each rebalance, as in Kafka (KIP-429). So a group changes its
   * assignor with two rolling restarts.
   */
  readonly assignors?: readonly (AssignorName | CustomAssignor)[];
  /**
   * Permanent name of this member (KIP-345). After a restart within the session timeout it gets the same partitions
   * without a rebalance. Two members must not use the same name at the same time: the older one ends with
   * FENCED_INSTANCE_ID.
   */
  readonly instanceId?: string;
  /** Whether `close()` leaves the group, so that the partitions move at once. Default: only without `instanceId`. */
  readonly leavesOnClose?: true;
  /**
   * Whether to commit processed records every {@link autoCommitIntervalMs}, before partitions are given up, and in
   * `close()`. Records count as processed when the loop requests the next ones. Default true.
   */
  readonly autoCommit?: boolean;
  /** In ms, at least 1; default 5,000. */
  readonly autoCommitIntervalMs?: number;
  /**
   * Time without a heartbeat after which the group removes the member, in ms. The broker allows 6,000 to 1,800,000.
   * Default 45,000.
   */
  readonly sessionTimeoutMs?: number;
  /** Time between heartbeats, in ms; at most a third of the session timeout. Default 3,000. */
  readonly heartbeatIntervalMs?: number;
  /**
   * Maximum time between two requests of the loop for records, in ms; default 300,000. After it, other members get the
   * partitions until the loop requests records again. A rebalance waits this long for the loop to finish its current
   * records.
   */
  readonly maxPollIntervalMs?: number;
  /** Time between checks for new, grown and deleted topics, in ms; default 30,000. */
  readonly metadataMaxAgeMs?: number;
  readonly listener?: RebalanceListener;
}
/** Options of a consumer that shares topics with the other members of its group. */
interface GroupOptions<K = Uint8Array, V = Uint8Array> extends ReadOptions<K, V>, MembershipOptions {}
/** Options of a consumer: with `assignments` it reads fixed partitions, with `group` and `topics` it joins a group. */
type ConsumerOptions<K = Uint8Array, V = Uint8Array> = AssignmentOptions<K, V> | GroupOptions<K, V>;
/** The wire writer of protobufjs. Write 64-bit numbers with `int64Write`. */
type WireWriter = protobuf.Writer;
declare class WireReader extends protobuf.Reader {
  #private;
  constructor(bytes: Uint8Array);
  /** Counts a nested message. @throws MalformedBytesError when the limit is exceeded */
  countNested(): void;
}
/** Codec that generated code provides for each message. */
interface MessageCodec<T> extends Codec<T> {
  /** Creates a message with the given fields. All other fields have their proto3 default. */
  create(fields: Partial<T>): T;
  write(writer: WireWriter, message: T): void;
  /** Reads fields up to `end`, a position in the reader. */
  read(reader: WireReader, end: number): T;
}
interface CurrentLeader {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly grpcAddress: string;
}
declare const CurrentLeader: MessageCodec<CurrentLeader>;
interface BrokerInfo {
  readonly brokerId: number;
  readonly grpcAddress: string;
  readonly kafkaAddress: string;
  readonly rack: string;
  readonly host: string;
  readonly brokerEpoch: number;
  readonly fenced: boolean;
  readonly shuttingDown: boolean;
  /** The broker gets no new replicas: see the config cordoned.log.dirs. */
  readonly cordoned: boolean;
}
declare const BrokerInfo: MessageCodec<BrokerInfo>;
/**
 * Kafka's error codes as a broker returns them, and codes of the client:
 *
 * - `ABORTED`: the caller's signal aborted. `CLOSED`: the client, producer or consumer is closed.
 * - `TIMED_OUT`: the time is over, and nothing was changed.
 * - `OUTCOME_UNKNOWN`: the records were sent and not acknowledged. The log may contain them, so sending them again may
 *   create duplicates.
 * - `UNREACHABLE`: no broker could be reached.
 * - `AUTHENTICATION_FAILED`: a login or a certificate was refused, by a broker or by this client.
 * - `INVALID_ARGUMENT`: the arguments of the call are invalid.
 * - `BAD_RECORD`: a codec or a schema rejected a record, or a part of it is not bytes.
 * - `INCOMPATIBLE_SCHEMA`: the registry refused the schema of a typed topic, because of its earlier versions.
 * - `LOG_TRUNCATED`: the log no longer contains records that this consumer has delivered.
 * - `NO_COMMITTED_OFFSET`: the group has no committed offset for a partition, and `autoOffsetReset` is `none`.
 */
type ClientErrorCode = ErrorCode | "ABORTED" | "CLOSED" | "TIMED_OUT" | "OUTCOME_UNKNOWN" | "UNREACHABLE" | "AUTHENTICATION_FAILED" | "INVALID_ARGUMENT" | "BAD_RECORD" | "INCOMPATIBLE_SCHEMA" | "LOG_TRUNCATED" | "NO_COMMITTED_OFFSET";
/** Details of a failure besides its code. */
interface MoldauErrorDetails {
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** Number of attempts. */
  readonly attempts?: number;
  /** Default: depends on the code. */
  readonly retriable?: boolean;
  readonly cause?: unknown;
}
/** Error of every failed operation of this package. Its message says what failed, why, and what to do. */
export declare class MoldauError extends Error {
  override readonly name: string;
  readonly code: ClientErrorCode;
  /**
   * Whether the same call may succeed later without a change by the caller. Always false for `OUTCOME_UNKNOWN`, because
   * a repetition may write twice.
   */
  readonly retriable: boolean;
  readonly topic: string | undefined;
  readonly partition: number | undefined;
  readonly attempts: number;
  constructor(code: ClientErrorCode, message: string, details?: MoldauErrorDetails);
}
/** Outcome of one item of a call for several items. */
interface ItemOutcome {
  readonly name: string;
  /** undefined if the item succeeded. */
  readonly error: MoldauError | undefined;
}
/** Thrown when some items of a call failed. The others succeeded. Code and message are those of the first failure. */
export declare class PartialFailureError extends MoldauError {
  override readonly name = "PartialFailureError";
  readonly outcomes: readonly ItemOutcome[];
  constructor(first: MoldauError, outcomes: readonly ItemOutcome[]);
}
/** Headers to send: names with text (UTF-8), bytes or null, or a list in which names may repeat. */
type HeadersInit = Readonly<Record<string, string | Uint8Array | null>> | readonly RecordHeader[];
/** A record to send. */
interface ProducerRecord<K = Uint8Array, V = Uint8Array> {
  /** Records with the same key go to the same partition, in order. Missing or null: no key. */
  readonly key?: K | null | undefined;
  /** null deletes the key in a compacted topic. */
  readonly value: V | null;
  readonly headers?: HeadersInit | undefined;
  /** Unix time in whole ms, at least 0 and less than 2^52 - 1; -1 for none, as old clients send. Default: now. */
  readonly timestamp?: number | undefined;
  /** Default: determined by the key; without a key, any partition. */
  readonly partition?: number | undefined;
}
/** Position of a record in the log. */
interface RecordMetadata {
  readonly partition: number;
  /** -1n if it is unknown (acks 0, or an old duplicate). */
  readonly offset: bigint;
  /** Unix time in ms. */
  readonly timestamp: number;
}
/** A record that was consumed. */
interface Message<K = Uint8Array, V = Uint8Array> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  /** Unix time in ms. */
  readonly timestamp: number;
  readonly key: K | null;
  /** null: a tombstone. */
  readonly value: V | null;
  readonly headers: readonly RecordHeader[];
  /**
   * Set only with `onBadRecord: 'raw'` for a record that a codec or a schema rejected. `key` and `value` of the message are null;
   * those here are its bytes.
   */
  readonly bad?: {
    readonly error: MoldauError;
    readonly key: Uint8Array | null;
    readonly value: Uint8Array | null;
  };
}
/** The part of Node's `TracingChannel` that the client uses. */
interface TraceChannel<Context, Result = unknown> {
  /** While it is false, the client creates no context and does not call {@link tracePromise}. */
  readonly hasSubscribers: boolean;
  /** Calls `run` before it returns, and has its outcome. */
  tracePromise<T extends Result>(run: () => Promise<T>, context: Context): Promise<T>;
}
/** The port to which a client reports its operations. */
interface Tracing {
  /** A record, from the call until it is acknowledged or has failed. */
  readonly send: TraceChannel<SendContext, RecordMetadata>;
  /** The moment at which a loop gets messages. The wait for them is not included. */
  readonly receive: TraceChannel<ReceiveContext>;
  /** One call of the handler of `run` or of a worker. */
  readonly process: TraceChannel<ProcessContext>;
  /** A commit of offsets with its retries, also an automatic one. */
  readonly commit: TraceChannel<CommitContext>;
}
interface SendContext {
  readonly topic: string;
  /** The record is sent with these headers. A subscriber may add some at the start. */
  readonly headers: RecordHeader[];
  readonly isTombstone: boolean;
}
interface ReceiveContext {
  /** Undefined for a consumer with fixed partitions. */
  readonly group: string | undefined;
  /** At least one, all of the same partition. */
  readonly messages: readonly Message<unknown, unknown>[];
}
interface ProcessContext {
  /** Undefined for a consumer with fixed partitions. */
  readonly group: string | undefined;
  readonly message: Message<unknown, unknown>;
}
interface CommitContext {
  readonly group: string;
  readonly offsets: readonly (PartitionName & {
    readonly offset: bigint;
  })[];
}
/**
 * Interfaces to the outside that a client uses. `createClient` passes the real ones; the simulator and tests pass
 * simulated ones.
 */
type ClientPorts = Pick<Ports, "clock" | "timers" | "random" | "rpc" | "checksum" | "compression" | "logger"> & {
  /** Required for clusters that the client reaches by the Kafka protocol. */
  readonly byteStreams?: Ports["byteStreams"];
  /** Required for SCRAM, and for setting passwords. */
  readonly crypto?: Ports["crypto"];
  /** Without it, operations are not reported. */
  readonly tracing?: Tracing;
  /** Without it, typed topics write plain JSON. */
  readonly registry?: SchemaRegistry | undefined;
};
/** The schema registry, as typed topics use it. */
interface SchemaRegistry {
  /** Returns the id of a JSON Schema under a subject. @throws MoldauError by rejection */
  schemaId(of: {
    readonly subject: string;
    readonly jsonSchema: string;
  }, signal: AbortSignalLike): Promise<number>;
}
/** The ports that a client shares with libraries that are built on it. */
type LibraryPorts = Pick<Ports, "clock" | "timers" | "random" | "logger">;
/** Protocol between client and brokers: gRPC for Moldau, the Kafka protocol for all clusters. */
type WireProtocol = "grpc" | "kafka";
/** Parsed bootstrap list. */
interface Bootstrap {
  readonly protocol: WireProtocol;
  /** `host:port` of some brokers. */
  readonly addresses: readonly string[];
}
type ScramMechanismName = "scram-sha-256" | "scram-sha-512";
/** Login of a user, or with a delegation token. */
interface PasswordLogin {
  readonly mechanism: "plain" | ScramMechanismName;
  readonly username: string;
  readonly password: string;
  /** Whether `username` is the id of a delegation token, and `password` its HMAC in base64. Needs SCRAM. */
  readonly tokenAuth?: boolean | undefined;
}
/** Login with an OAuth token. */
interface OAuthLogin {
  readonly mechanism: "oauthbearer";
  /** Returns a token. It is called again after half the lifetime of a JWT, and after a minute for other tokens. */
  readonly token: () => string | Promise<string>;
  /** Further values for the broker (KIP-342). Only the Kafka protocol carries them. */
  readonly extensions?: Readonly<Record<string, string>> | undefined;
}
type SaslOptions = PasswordLogin | OAuthLogin;
/** Encryption and login of all connections of a client. */
interface ClientSecurity {
  /** `true` trusts the public authorities. Certificates and keys are contents, not paths. Default: no TLS. */
  readonly tls?: boolean | TlsClientOptions | undefined;
  /** Default: no login, except by the certificate of `tls`. */
  readonly sasl?: SaslOptions | undefined;
}
/** Sends one message of a mechanism, and resolves with the broker's. */
type SaslStep = (message: Uint8Array) => Promise<Uint8Array>;
/** The login of a client, for all its connections. */
declare class Credentials {
  #private;
  /** Its name in SaslHandshake. */
  readonly mechanism: string;
  /** @throws MoldauError INVALID_ARGUMENT */
  constructor(ports: ClientPorts, sasl: SaslOptions);
  /** Returns the metadata of a gRPC call. @throws RpcError */
  authorization(): Promise<string>;
  /** Exchanges the messages of SASL. @throws RpcError, MalformedBytesError */
  exchange(step: SaslStep): Promise<void>;
  onRefused(): void;
  close(): void;
}
/**
 * Channels to brokers, one for each address. Their number is limited by the number of brokers that the cluster has or
 * had.
 */
declare class Connections {
  #private;
  constructor({ rpc, logger }: {
    readonly rpc: Pick<Rpc, "connect">;
    readonly logger: ClientPorts["logger"];
  }, clientId: string, credentials?: Credentials);
  /** @throws MoldauError CLOSED, so that work that still runs when the client closes opens no new connection */
  channel(address: string): RpcChannel;
  close(): void;
}
/** Time limits of a call, and the signal that ends it. */
interface CallOptions {
  /** Maximum time for all attempts together, in ms. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
  /**
   * Whether a second attempt of this change could report a wrong result: a topic that the first attempt created would
   * already exist. Such a call fails when a broker reports that the outcome is unknown. Default: false.
   */
  readonly isMadeOnce?: boolean;
  /**
   * Timeout of the first attempt, in ms. Each further attempt goes to another broker and may take four times as long as
   * the one before, up to the client's limit. Default: the client's limit.
   */
  readonly firstAttemptMs?: number;
}
/**
 * Calls that any broker can answer. It uses the broker that answered last, unless that has old metadata. After a
 * failure it waits briefly and tries the next broker, until the time is over. An attempt whose response was lost may
 * have been carried out.
 */
declare class BrokerCalls {
  #private;
  constructor(ports: ClientPorts, connections: Connections, { bootstrap, attemptTimeoutMs }: {
    readonly bootstrap: Bootstrap;
    readonly attemptTimeoutMs: number;
  });
  /** Sets the brokers of the latest metadata. The bootstrap addresses remain as a fallback. */
  brokersAre(brokers: readonly Pick<BrokerInfo, "grpcAddress" | "rack" | "fenced">[]): void;
  /** Sends the next call to another broker. */
  passOn(): void;
  /** Fails all pending calls with CLOSED. */
  close(): void;
  /** @throws MoldauError the error of the last attempt, ABORTED or CLOSED */
  any<T>(attempt: (channel: RpcChannel, options: {
    timeoutMs: number;
    signal: AbortSignalLike;
  }) => Promise<T>, options: CallOptions): Promise<T>;
  /** Returns the error for a caller whose time ran out before any broker answered. */
  unanswered(timeoutMs: number): MoldauError;
}
/** Leader of a partition, with its address. */
interface Leader {
  readonly leaderId: NodeId;
  readonly leaderEpoch: LeaderEpoch;
  readonly address: string;
}
/** Topic as of the latest metadata. */
interface KnownTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitionCount: number;
}
/** Options of {@link ClusterMetadata.awaitTopic}. */
interface TopicOptions extends CallOptions {
  /** Minimum number of partitions. If the cached topic has fewer, it is looked up again. */
  readonly partitionsMin?: number;
  /** Time in ms for which the brokers' response that the topic does not exist is not trusted. */
  readonly missingMs?: number | undefined;
}
/**
 * Cached metadata of the topics that this client uses: ids, partition counts, leaders. It never goes back to an older
 * state: a leader is replaced only by one with a later epoch. Every request contains the highest metadata offset seen,
 * so the client sees its own changes.
 */
declare class ClusterMetadata {
  #private;
  constructor(ports: ClientPorts, calls: BrokerCalls);
  get metadataOffset(): MetadataOffset;
  /** Records the metadata offset of a response. Metadata older than this is no longer accepted. */
  saw(metadataOffset: MetadataOffset): void;
  topic(name: string): KnownTopic | undefined;
  /** Returns undefined if there is no leader, or if its address is unknown. */
  leader(topic: string, partition: number): Leader | undefined;
  /** Calls the listener after each change of the metadata. Returns a function that removes it. */
  onChange(listener: () => void): () => void;
  /**
   * Returns the topic. Requests it until a broker has it, or until the brokers have answered for `missingMs` (default
   * 800) that it does not exist: a topic that was just created may not have reached every broker. A cached topic with
   * fewer partitions than `partitionsMin` is looked up again once, because topics grow. `Infinity` always looks it up.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION and the errors of {@link BrokerCalls.any}
   */
  awaitTopic(name: string, options: TopicOptions): Promise<KnownTopic>;
  /** Returns the error for a missing topic, if the brokers have reported it as missing for at least `forMs`. */
  gone(name: string, forMs: number): MoldauError | undefined;
  /** Returns the error for a topic that this client may not describe. Waiting does not help, so it is reported at once. */
  denied(name: string): MoldauError | undefined;
  /** Requests metadata from a broker. Concurrent calls share one request. @throws MoldauError */
  refresh(): Promise<void>;
  /** Fetches metadata until each of these topics is either cached or known to be missing. @throws MoldauError */
  ask(names: readonly string[]): Promise<void>;
  /** Like {@link refresh}, for callers that retry anyway: a failure is only logged. */
  refreshSoon(): void;
  /** Like {@link refreshSoon}, and makes sure that this topic is requested. */
  lookAgain(topic: string): void;
  /**
   * Applies the leader that a broker returned when it was not the leader itself (KIP-951). Returns whether that leader
   * is newer than the cached one.
   */
  learnLeader(topic: string, partition: number, hint: CurrentLeader | undefined): boolean;
}
/** Objects that {@link askLeaders} uses. */
interface LeaderSource {
  readonly ports: ClientPorts;
  readonly connections: Connections;
  readonly metadata: ClusterMetadata;
}
/** Objects that calls to group coordinators use. */
interface GroupSource extends LeaderSource {
  readonly calls: BrokerCalls;
}
/** Brokers that are to have the replicas of a partition. */
interface ReplicaPlacement {
  readonly partition: number;
  /** The first broker is the preferred leader. */
  readonly brokerIds: readonly number[];
}
interface NewTopicSpec {
  readonly name: string;
  /** Default: the cluster's `num.partitions`. */
  readonly partitions?: number | undefined;
  /** Default: the cluster's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
  /** Replaces `partitions` and `replicationFactor`. */
  readonly assignments?: readonly ReplicaPlacement[] | undefined;
  readonly configs?: Readonly<Record<string, string>> | undefined;
}
interface CreatedTopicInfo {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}
interface PartitionGrowth {
  readonly name: string;
  /** The new total. */
  readonly partitions: number;
  /** For the new partitions only. */
  readonly assignments?: readonly ReplicaPlacement[] | undefined;
}
interface PartitionDescription {
  readonly partition: number;
  /** -1 if there is none. */
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  /** In-sync replicas. */
  readonly isr: readonly number[];
  /** Replicas outside the ISR that may still be elected. */
  readonly elr: readonly number[];
  /** Brokers that a reassignment adds; `replicas` includes them. Empty if no reassignment adds any. */
  readonly addingReplicas: readonly number[];
  /** Brokers that a reassignment removes when the new replicas are in sync; `replicas` includes them until then. */
  readonly removingReplicas: readonly number[];
  /** Running brokers whose data directory with the replica is offline. */
  readonly offlineReplicas: readonly number[];
}
/** A data directory of a broker. */
interface LogDirDescription {
  /** Empty if the broker does not know which directory belongs here. */
  readonly directoryId: string;
  /** Empty if the broker does not know the path. */
  readonly path: string;
  /** Reason why the directory is offline; empty if it is online. */
  readonly problem: string;
  /** Size of the replicas in it. The three sizes need the option `withSpace`, and are missing if the broker does not tell them. */
  readonly sizeBytes?: number;
  /** Size of its file system. */
  readonly totalBytes?: number;
  /** Free space of its file system. */
  readonly usableBytes?: number;
}
/** Size of a broker's replica of a partition. */
interface ReplicaSize {
  readonly topic: string;
  readonly partition: number;
  readonly sizeBytes: number;
}
/** New brokers for the replicas of a partition. */
interface PartitionMove {
  readonly topic: string;
  readonly partition: number;
  /** Brokers, the preferred leader first. If missing, the ongoing reassignment is cancelled. */
  readonly replicas?: readonly number[] | undefined;
}
/** A reassignment that has not finished. */
interface OngoingReassignment {
  readonly topic: string;
  readonly partition: number;
  /** All current replicas: first those that remain after the reassignment, then those that it removes. */
  readonly replicas: readonly number[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
}
interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionDescription[];
  /** The config `min.insync.zones`. Missing if it is 1, and with the Kafka protocol. */
  readonly minInsyncZones?: number;
}
interface BrokerDescription {
  readonly brokerId: number;
  readonly grpcAddress: string;
  /** Empty if there is none. */
  readonly kafkaAddress: string;
  readonly rack: string;
  readonly host: string;
  readonly brokerEpoch: number;
  readonly fenced: boolean;
  readonly shuttingDown: boolean;
  /** Whether the broker gets no new replicas: see the config `cordoned.log.dirs`. */
  readonly cordoned: boolean;
}
interface ClusterDescription {
  readonly clusterId: string;
  /** The active controller; -1 if it is unknown. */
  readonly controllerId: number;
  readonly brokers: readonly BrokerDescription[];
}
/** Owner of the configuration: a topic or group by name, a broker by id, or the cluster (with an empty name). */
interface ConfigTarget {
  readonly type: "topic" | "broker" | "cluster" | "group";
  readonly name: string;
}
interface ConfigValue {
  readonly name: string;
  readonly value: string;
  /** `default`, `cluster`, `broker`, `topic`, `group` or `static`. */
  readonly source: string;
  readonly type: string;
  readonly documentation: string;
  readonly readOnly: boolean;
}
interface ConfigDescription extends ConfigTarget {
  readonly entries: readonly ConfigValue[];
}
interface ConfigAlteration extends ConfigTarget {
  readonly setting: string;
  /** undefined restores the default. */
  readonly value: string | undefined;
}
/**
 * A partition and the offset to find: its start, its end, or the first record with this Unix time in ms or a later one.
 */
interface OffsetSpec {
  readonly topic: string;
  readonly partition: number;
  readonly at: "earliest" | "latest" | {
    readonly timestamp: number;
  };
}
/** Records to delete from the start of a partition. */
interface RecordDeletion {
  readonly topic: string;
  readonly partition: number;
  /** Records with a lower offset are deleted; at most the partition's latest offset. */
  readonly before: bigint;
}
interface PartitionOffset {
  readonly topic: string;
  readonly partition: number;
  /** -1n if there is no such record. */
  readonly offset: bigint;
  /** Unix ms of the record that was found; -1 for earliest and latest. */
  readonly timestamp: number;
}
interface QuorumMember {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly address: string;
  /** -1n if the node that answered does not know it. */
  readonly logEndOffset: bigint;
  /** Time since the last contact in ms; -1 if it is unknown. */
  readonly lastContactMs: number;
}
interface QuorumDescription {
  readonly clusterId: string;
  /** -1: none known. */
  readonly leaderId: number;
  readonly epoch: number;
  readonly commitOffset: bigint;
  readonly voters: readonly QuorumMember[];
  readonly observers: readonly QuorumMember[];
}
/** A controller with its data directory. After its disk was wiped it is another voter. */
interface VoterIdentity {
  readonly nodeId: number;
  readonly directoryId: string;
}
/** The controllers' answer to whether a node may stop. */
interface StopAnswer {
  readonly allowed: boolean;
  /** Why the node must not stop now; empty if it may. */
  readonly reasons: readonly string[];
  /** Harm that the stop does, and that no waiting prevents: a partition with one replica has no leader meanwhile. */
  readonly warnings: readonly string[];
  /** The node must stop within this time in ms, or ask again; 0 if nothing is reserved. */
  readonly reservedMs: number;
}
/**
 * State of a group. `Empty`: it has no members, and its committed offsets are kept. `Stable`: each member reads its
 * partitions. `Reconciling`: the coordinator assigns the partitions, and some are moving from one member to another.
 */
type GroupState = "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Reconciling" | "Stable" | "Dead" | "Unknown";
interface GroupListing {
  readonly groupId: string;
  /** `consumer`; empty for committed offsets without a group. */
  readonly protocolType: string;
  readonly state: GroupState;
}
interface GroupMemberDescription {
  readonly memberId: string;
  /** Empty if it is not a static member. */
  readonly instanceId: string;
  readonly clientId: string;
  readonly host: string;
  /** Empty while the group is not stable, and for groups that are not of consumers. */
  readonly topics: readonly string[];
  readonly assignment: readonly PartitionName[];
}
/** Progress of a group in one partition. */
interface GroupLag extends PartitionName {
  /** Next offset to read; undefined if nothing is committed. */
  readonly committedOffset: bigint | undefined;
  readonly metadata: string;
  /** undefined if the partition does not exist, or if its leader did not answer. */
  readonly endOffset: bigint | undefined;
  /** Number of records after the committed offset; undefined if either offset is unknown. */
  readonly lag: bigint | undefined;
  /**
   * Age of the next record to read, 0 without lag. Only with the option `lagSeconds`. Missing if it is unknown, as
   * always with the Kafka protocol.
   */
  readonly lagSeconds?: number;
  /** Member that reads the partition; empty if there is none. */
  readonly memberId: string;
}
interface GroupDescription extends GroupListing {
  readonly coordinatorId: number;
  /** Name of the assignor; empty while the group is not stable. */
  readonly protocol: string;
  readonly generation: number;
  readonly members: readonly GroupMemberDescription[];
  /** Partitions that are committed or assigned. */
  readonly partitions: readonly GroupLag[];
}
/** Several groups, sorted. */
interface GroupDescriptions {
  readonly groups: readonly GroupDescription[];
  /** Share groups, and groups that do not exist, that the caller may not describe, or whose coordinator did not answer. */
  readonly failures: readonly {
    readonly groupId: string;
    /** undefined if no broker lists the group. */
    readonly listing: GroupListing | undefined;
    readonly error: MoldauError;
  }[];
}
/** New committed offset of a group. */
interface GroupOffset extends PartitionName {
  /** The next offset to read. */
  readonly offset: bigint;
  /** Default empty. */
  readonly metadata?: string | undefined;
}
/** Whom quotas apply to: a user, a client id, both, or an IP address. `null` is the default for all without their own. */
export interface QuotaEntity {
  readonly user?: string | null | undefined;
  readonly clientId?: string | null | undefined;
  readonly ip?: string | null | undefined;
}
/** The last one is for IP addresses only, the others for users and client ids only. */
export declare const QUOTA_NAMES: readonly ["producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate", "connection_creation_rate"];
export type QuotaName = (typeof QUOTA_NAMES)[number];
/** The quotas of one entity. They hold for each broker. */
export interface QuotaDescription {
  readonly entity: QuotaEntity;
  readonly values: Readonly<Partial<Record<QuotaName, number>>>;
}
export interface QuotaAlteration {
  readonly entity: QuotaEntity;
  /** `null` removes a quota. Those that are not named stay. */
  readonly values: Readonly<Partial<Record<QuotaName, number | null>>>;
}
/**
 * What happened. A newer cluster may have further kinds.
 *
 * - Of partitions: `leader-elected`, `leader-lost` (no replica could be elected), `isr-shrunk`, `isr-expanded`,
 *   `reassignment-started`, `reassignment-ended`, `replica-damaged`.
 * - Of nodes: `controller-elected`, `broker-registered`, `broker-unfenced`, `broker-fenced`, `broker-stopping`,
 *   `broker-stopped`, `broker-unregistered`, `disk-failed`.
 * - Of groups: `group-rebalanced`, at the start of a rebalance.
 * - Of quotas: `client-throttled`, `replication-throttled`.
 */
export type ClusterEventKind = (typeof CLUSTER_EVENT_KINDS)[number];
/** All kinds of events that this version knows. */
export declare const CLUSTER_EVENT_KINDS: readonly ["leader-elected", "leader-lost", "isr-shrunk", "isr-expanded", "reassignment-started", "reassignment-ended", "replica-damaged", "controller-elected", "broker-registered", "broker-unfenced", "broker-fenced", "broker-stopping", "broker-stopped", "broker-unregistered", "disk-failed", "group-rebalanced", "client-throttled", "replication-throttled"];
/** Partitions of one topic, sorted. */
export interface AffectedTopic {
  readonly topic: string;
  readonly partitions: readonly number[];
}
/** Something that happened in the cluster. One event stands for all partitions that one decision changed alike. */
export interface ClusterEvent {
  /** Unique. It stays the same when repetitions are added to the event. */
  readonly id: string;
  readonly kind: ClusterEventKind;
  /** Unix ms, by the clock of the node that recorded it. */
  readonly timeMs: number;
  /** Unix ms of the last repetition; `timeMs` if there is none. */
  readonly lastTimeMs: number;
  /** How often it happened between the two times. */
  readonly count: number;
  /** What happened, without the names of the partitions: `broker 3 became the leader`. */
  readonly summary: string;
  /** Why: `broker 2 was fenced: no heartbeat for 4 s`. Empty if the node that decided ended before it could tell. */
  readonly cause: string;
  /** The brokers or controllers that it is about, also through its cause. */
  readonly nodeIds: readonly number[];
  /** Empty if it is not about a group. */
  readonly groupId: string;
  /** The first 100 partitions among those that the filter selects and the caller may describe. */
  readonly topics: readonly AffectedTopic[];
  /** Number of all those partitions. */
  readonly partitionCount: number;
}
/** Selects what is about a topic, a partition of it, a group or a node. All given fields must match. */
export interface SubjectFilter {
  readonly topic?: string | undefined;
  /** Needs `topic`. */
  readonly partition?: number | undefined;
  readonly groupId?: string | undefined;
  /** Id of a broker or a controller. */
  readonly nodeId?: number | undefined;
}
export interface EventFilter extends SubjectFilter {
  /** Default: all. */
  readonly kinds?: readonly ClusterEventKind[] | undefined;
  /** Unix ms. Selects events whose last repetition was at this time or later. */
  readonly sinceMs?: number | undefined;
  /** Unix ms. Selects events that began before this time. */
  readonly untilMs?: number | undefined;
  /** The `next` of the page before. */
  readonly after?: string | undefined;
  /** Number of events in a page, 1 to 1,000; default 200. */
  readonly limit?: number | undefined;
}
/** A node that did not answer. */
export interface SilentNode {
  /** -1 for the active controller, if none is known. */
  readonly nodeId: number;
  readonly role: "broker" | "controller";
  readonly reason: string;
}
export interface EventPage {
  /** The newest first. */
  readonly events: readonly ClusterEvent[];
  /** Pass it as `after` to get older events; undefined if there are none. */
  readonly next: string | undefined;
  /** Unix ms. Earlier events of the selected kinds were dropped or never recorded. */
  readonly completeSinceMs: number;
  /** Their latest events may be missing. */
  readonly unanswered: readonly SilentNode[];
}
/** What can be wrong. A partition is listed under the first of the last three kinds that applies. */
export type ClusterProblemKind = "no-active-controller" | "broker-fenced" | "disk-offline" | "coordinator-out-of-service" | "dead-letters-waiting" | "offline" | "below-min-isr" | "under-replicated";
/** Something that is wrong now. One problem stands for all partitions with the same state, start and cause. */
export interface ClusterProblem {
  readonly kind: ClusterProblemKind;
  /** What is wrong, without the names of the partitions: `broker 2 is not in the ISR`. */
  readonly summary: string;
  /** Empty if the time line does not have it. */
  readonly cause: string;
  /** Unix ms; undefined if it is unknown. */
  readonly sinceMs: number | undefined;
  /** False if the problem may have begun before `sinceMs`. */
  readonly isSinceExact: boolean;
  /** The brokers that are fenced, whose replicas are missing, or that report the problem. */
  readonly nodeIds: readonly number[];
  /** As in {@link ClusterEvent}. */
  readonly topics: readonly AffectedTopic[];
  readonly partitionCount: number;
}
/**
 * State of a transactional id. `Ongoing`: a transaction is open. `Prepare...`: its outcome is decided, and the
 * partitions are being informed.
 */
type TransactionState = "Empty" | "Ongoing" | "PrepareCommit" | "PrepareAbort" | "CompleteCommit" | "CompleteAbort" | "Unknown";
interface TransactionListing {
  readonly transactionalId: string;
  readonly state: TransactionState;
  readonly producerId: number;
}
interface TransactionDescription extends TransactionListing {
  readonly producerEpoch: number;
  readonly coordinatorId: number;
  /** Time after which the cluster aborts an open transaction, in ms. */
  readonly timeoutMs: number;
  /** Unix time in ms at which the transaction was opened; undefined if none is open. */
  readonly startedMs: number | undefined;
  /** Partitions of the open transaction. */
  readonly partitions: readonly PartitionName[];
}
/** Counts that only grow while a broker runs. A rate is the difference of two of them, divided by their distance in time. */
interface TrafficCounts {
  /** Bytes of batches from producers. */
  readonly bytesIn: number;
  /** Bytes of batches to consumers. */
  readonly bytesOut: number;
  readonly recordsIn: number;
  /** Offsets that the batches to consumers span. That includes markers of transactions and gaps from compaction. */
  readonly recordsOut: number;
}
interface TopicTraffic extends TrafficCounts {
  readonly topic: string;
}
/** The traffic of one broker. Its counts are the sums over `topics`, so they fall when a topic leaves the broker. */
interface BrokerTraffic extends TrafficCounts {
  readonly brokerId: number;
  /** Unix ms at which the counts began. If it has changed, the broker has restarted. */
  readonly startedMs: number;
  /** Unix ms at which the broker read the counts. */
  readonly timeMs: number;
  /** Bytes from leaders and to followers; 0 if the caller may not describe the cluster. */
  readonly replicationBytesIn: number;
  readonly replicationBytesOut: number;
  /** The topics with a replica on the broker that the caller may describe. */
  readonly topics: readonly TopicTraffic[];
}
interface ClusterTraffic {
  readonly brokers: readonly BrokerTraffic[];
  readonly unanswered: readonly SilentNode[];
}
interface PartitionUsage {
  readonly partition: number;
  /** Both offsets are undefined if the partition has no leader, or if that did not answer. */
  readonly startOffset: bigint | undefined;
  /** The high watermark. */
  readonly endOffset: bigint | undefined;
  /** Size of the leader's replica, or else of the largest; undefined if no size is known. */
  readonly sizeBytes: number | undefined;
  /** The replicas whose size is known. Sizes need the right to describe the cluster. */
  readonly replicas: readonly {
    readonly brokerId: number;
    readonly sizeBytes: number;
  }[];
}
interface TopicUsage {
  readonly name: string;
  readonly partitions: readonly PartitionUsage[];
}
/** A user with a password. */
interface UserDescription {
  readonly name: string;
  readonly credentials: readonly {
    readonly mechanism: ScramMechanismName;
    readonly iterations: number;
  }[];
}
interface NewPassword {
  readonly name: string;
  readonly password: string;
  /** Default: those that the user has, and both for a new user. */
  readonly mechanisms?: readonly ScramMechanismName[] | undefined;
  /** 4,096 to 16,384. Default: those that the user has, and 4,096 for a new user. */
  readonly iterations?: number | undefined;
}
interface AdminOptions {
  readonly signal?: AbortSignalLike | undefined;
  /** Maximum time for all attempts, in ms; default 30,000. */
  readonly timeoutMs?: number | undefined;
}
/** Options of changes that can be validated without applying them. */
interface ChangeOptions extends AdminOptions {
  /** Only validates the change. */
  readonly validateOnly?: boolean | undefined;
}
/** Options of the descriptions of groups. */
interface GroupDescriptionOptions extends AdminOptions {
  /** Also finds the lag in seconds. The leaders read one batch for each partition that lags. Default false. */
  readonly lagSeconds?: boolean | undefined;
}
/**
 * Describes and changes the cluster. A change resolves when it is committed and visible to later calls of this client.
 * Calls for several items throw {@link PartialFailureError} when some items failed; the others are done. If the cluster
 * does not know the outcome of a change, the client does not repeat it where a repetition would be refused. If the
 * response was lost, the client repeats it, so then it may be refused.
 */
export declare class Admin {
  #private;
  constructor(source: GroupSource);
  /** @throws MoldauError TOPIC_ALREADY_EXISTS, INVALID_TOPIC_EXCEPTION, INVALID_PARTITIONS, INVALID_REPLICATION_FACTOR, INVALID_CONFIG */
  createTopics(topics: readonly NewTopicSpec[], options?: ChangeOptions): Promise<readonly CreatedTopicInfo[]>;
  /** @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC_EXCEPTION where brokers keep their own state */
  deleteTopics(names: readonly string[], options?: AdminOptions): Promise<void>;
  /**
   * Adds partitions to topics. Their number cannot be reduced.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_PARTITIONS
   */
  createPartitions(topics: readonly PartitionGrowth[], options?: ChangeOptions): Promise<void>;
  /** Returns the names of all topics, sorted. */
  listTopics(options?: AdminOptions): Promise<readonly string[]>;
  /** Describes topics; all of them if no names are given. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  describeTopics(names?: readonly string[], options?: AdminOptions): Promise<readonly TopicDescription[]>;
  describeCluster(options?: AdminOptions): Promise<ClusterDescription>;
  /**
   * Describes configurations. Any broker answers, or that of `brokerId`: only a broker itself knows its static settings.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_REQUEST
   */
  describeConfigs(targets: readonly ConfigTarget[], options?: AdminOptions & {
    readonly brokerId?: number | undefined;
  }): Promise<readonly ConfigDescription[]>;
  /**
   * Changes configurations. All changes of one target succeed or fail together.
   *
   * @throws MoldauError INVALID_CONFIG, UNKNOWN_TOPIC_OR_PARTITION
   */
  alterConfigs(changes: readonly ConfigAlteration[], options?: ChangeOptions): Promise<void>;
  /**
   * Returns offsets in the order of `specs`. `latest` is the start of the first open transaction, if there is one; with
   * `isolation: 'read-uncommitted'` it is always the high watermark.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, LEADER_NOT_AVAILABLE
   */
  listOffsets(specs: readonly OffsetSpec[], options?: AdminOptions & {
    readonly isolation?: Isolation | undefined;
  }): Promise<readonly PartitionOffset[]>;
  /**
   * Deletes the records below an offset permanently. When it resolves, they are deleted from all replicas on running
   * brokers. It can be repeated. Returns the new start offsets of the partitions, in the order of `deletions`.
   *
   * @throws MoldauError OFFSET_OUT_OF_RANGE; POLICY_VIOLATION for a topic that is only compacted;
   * INVALID_TOPIC_EXCEPTION for an internal topic; REQUEST_TIMED_OUT when a replica does not follow in time, though
   * other partitions may be done
   */
  deleteRecords(deletions: readonly RecordDeletion[], options?: AdminOptions): Promise<readonly bigint[]>;
  /**
   * Describes the data directories of a broker; `withSpace` adds their sizes and free space.
   *
   * @throws MoldauError UNSUPPORTED_VERSION from a broker that does not support this yet
   */
  describeLogDirs(brokerId: number, options?: AdminOptions & {
    readonly withSpace?: boolean | undefined;
  }): Promise<readonly LogDirDescription[]>;
  /**
   * Returns the offsets and sizes of topics, sorted; of all if no names are given. Each broker gets few calls, however
   * many topics there are. What a broker does not tell within seconds is undefined. Unknown topics are left out.
   */
  describeTopicUsage(names?: readonly string[], options?: AdminOptions): Promise<readonly TopicUsage[]>;
  /** Returns how much each broker has received and sent. Needs gRPC addresses. @throws MoldauError UNSUPPORTED_VERSION */
  describeTraffic(options?: AdminOptions): Promise<ClusterTraffic>;
  /**
   * Returns what has happened in the cluster and why, as far as the caller may describe it. Needs gRPC addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION; an error of authorization for a subject that the filter names
   */
  describeEvents(filter?: EventFilter, options?: AdminOptions): Promise<EventPage>;
  /**
   * Returns what is wrong now, since when and why, the most severe first. For a group these are the problems of the
   * partition that stores it. Needs gRPC addresses.
   *
   * @throws MoldauError as {@link describeEvents} does
   */
  describeProblems(filter?: SubjectFilter, options?: AdminOptions): Promise<readonly ClusterProblem[]>;
  /** Returns the quotas of the entities that have all parts of the filter, or of all, sorted. @throws MoldauError */
  describeQuotas(filter?: QuotaEntity, options?: AdminOptions): Promise<readonly QuotaDescription[]>;
  /** Sets and removes quotas. All changes of one entity succeed or fail together. @throws MoldauError INVALID_REQUEST */
  alterQuotas(changes: readonly QuotaAlteration[], options?: ChangeOptions): Promise<void>;
  /** Returns the sizes of a broker's replicas of these topics. Replicas in offline directories are left out. */
  describeReplicaSizes(brokerId: number, topics: readonly string[], options?: AdminOptions): Promise<readonly ReplicaSize[]>;
  /**
   * Removes a broker that is stopped and has no replicas from the cluster. Needs gRPC addresses.
   *
   * @throws MoldauError BROKER_ID_NOT_REGISTERED; INVALID_REQUEST while the broker runs or has replicas
   */
  unregisterBroker(brokerId: number, options?: AdminOptions): Promise<void>;
  /**
   * Declares a data directory that is offline, given by its path or id, as permanently lost. The broker creates its
   * replicas again and fetches their records. Records without a copy on another broker are lost.
   *
   * @throws MoldauError INVALID_REQUEST when the broker has no such offline directory
   */
  replaceLogDir(brokerId: number, logDir: string, options?: AdminOptions): Promise<void>;
  /** Describes users that have a password, sorted; all if no names are given. @throws MoldauError RESOURCE_NOT_FOUND */
  describeUsers(names?: readonly string[], options?: AdminOptions): Promise<readonly UserDescription[]>;
  /**
   * Creates a user, or replaces the password. The brokers get a salted hash, which allows a SCRAM login: use TLS.
   *
   * @throws MoldauError UNACCEPTABLE_CREDENTIAL
   */
  setPassword(user: NewPassword, options?: AdminOptions): Promise<UserDescription>;
  /** Deletes the passwords of up to 50 users. Their ACLs stay. @throws MoldauError RESOURCE_NOT_FOUND */
  deleteUsers(names: readonly string[], options?: AdminOptions): Promise<void>;
  /**
   * Asks the controllers whether a broker or a controller may stop now. A yes reserves the stop, except with
   * `validateOnly`. With `wait` it asks until the answer is yes or `timeoutMs` is over. Needs gRPC addresses.
   *
   * @throws MoldauError BROKER_ID_NOT_REGISTERED for an unknown node; UNSUPPORTED_VERSION from nodes of an older version
   */
  mayStop(nodeId: number, options?: ChangeOptions & {
    readonly wait?: boolean | undefined;
  }): Promise<StopAnswer>;
  /** Describes the quorum of controllers. */
  describeQuorum(options?: AdminOptions): Promise<QuorumDescription>;
  /**
   * Adds a controller to the voters, one at a time. It must run and must have caught up.
   *
   * @throws MoldauError DUPLICATE_VOTER, INVALID_REQUEST
   */
  addVoter(voter: VoterIdentity & {
    readonly address: string;
  }, options?: AdminOptions): Promise<void>;
  /** @throws MoldauError VOTER_NOT_FOUND, INVALID_REQUEST */
  removeVoter(voter: VoterIdentity, options?: AdminOptions): Promise<void>;
  /**
   * Makes the preferred replicas leaders, for these partitions or for all. With `unclean`, a replica that may lack
   * acknowledged records is elected if no other is left. This can lose records, so the partitions must be given.
   *
   * @throws MoldauError PREFERRED_LEADER_NOT_AVAILABLE, ELIGIBLE_LEADERS_NOT_AVAILABLE, ELECTION_NOT_NEEDED
   */
  electLeaders(partitions: readonly {
    readonly topic: string;
    readonly partition: number;
  }[] | "all", options?: AdminOptions & {
    readonly unclean?: boolean | undefined;
  }): Promise<void>;
  /**
   * Moves replicas of partitions to other brokers, the preferred leader first, or cancels a reassignment if `replicas`
   * is missing. Resolves when the reassignment has started; {@link listPartitionReassignments} returns those that have
   * not finished. An ongoing reassignment continues to the new target; a cancelled one returns to the original
   * replicas. With `allowReplicationFactorChange: false` (default true) a change of the number of replicas is refused.
   * KIP-455, KIP-860.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_REPLICA_ASSIGNMENT, INVALID_REPLICATION_FACTOR,
   *   NO_REASSIGNMENT_IN_PROGRESS
   */
  alterPartitionReassignments(moves: readonly PartitionMove[], options?: AdminOptions & {
    readonly allowReplicationFactorChange?: boolean | undefined;
  }): Promise<void>;
  /** Returns ongoing reassignments, of these topics or of all. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  listPartitionReassignments(topics?: readonly string[], options?: AdminOptions): Promise<readonly OngoingReassignment[]>;
  /**
   * Finalizes the level of a feature. From then on, nodes may write data of that level.
   *
   * @throws MoldauError INVALID_UPDATE_VERSION, FEATURE_UPDATE_FAILED
   */
  updateFeatures(name: string, level: number, options?: AdminOptions): Promise<void>;
  /** Creates ACLs. One that exists is no error. @throws MoldauError SECURITY_DISABLED, INVALID_REQUEST */
  createAcls(acls: readonly NewAcl[], options?: AdminOptions): Promise<void>;
  /** Returns the ACLs that a filter selects, or all, sorted. @throws MoldauError SECURITY_DISABLED */
  describeAcls(filter?: AclFilter, options?: AdminOptions): Promise<readonly Acl[]>;
  /** Deletes the ACLs that any filter selects, and returns them. `{}` selects all. @throws MoldauError SECURITY_DISABLED */
  deleteAcls(filters: readonly AclFilter[], options?: AdminOptions): Promise<readonly Acl[]>;
  /** Asks a broker whether it would allow an operation, and why. Needs gRPC addresses. @throws MoldauError */
  checkAccess(check: AccessCheck, options?: AdminOptions): Promise<AccessDecision>;
  /**
   * Returns all groups, sorted.
   *
   * @throws MoldauError when a broker does not answer, because its groups would be missing
   */
  listGroups(options?: AdminOptions): Promise<readonly GroupListing[]>;
  /** Describes the members of a group, their partitions and the lag. @throws MoldauError GROUP_ID_NOT_FOUND */
  describeGroup(groupId: string, options?: GroupDescriptionOptions): Promise<GroupDescription>;
  /**
   * Describes these groups or all, as {@link describeGroup} does. Each broker gets few calls, however many groups there
   * are. A group that cannot be described does not affect the others.
   *
   * @throws MoldauError as {@link listGroups} does
   */
  describeGroups(groupIds: readonly string[] | "all", options?: GroupDescriptionOptions): Promise<GroupDescriptions>;
  /** Returns all transactional ids with their states, sorted. @throws MoldauError */
  listTransactions(options?: AdminOptions): Promise<readonly TransactionListing[]>;
  /** Describes the current or last transaction of an id. @throws MoldauError TRANSACTIONAL_ID_NOT_FOUND */
  describeTransaction(transactionalId: string, options?: AdminOptions): Promise<TransactionDescription>;
  /**
   * Aborts the open transaction of an id. Its producer can start no further transaction.
   *
   * @throws MoldauError TRANSACTIONAL_ID_NOT_FOUND, INVALID_TXN_STATE: no transaction is open
   */
  abortTransaction(transactionalId: string, options?: AdminOptions): Promise<void>;
  /**
   * Deletes a group with its committed offsets. It must have no members.
   *
   * @throws MoldauError GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP
   */
  deleteGroup(groupId: string, options?: AdminOptions): Promise<void>;
  /**
   * Sets the committed offsets of a group without members. Creates the group if it does not exist.
   *
   * @throws PartialFailureError NON_EMPTY_GROUP, UNKNOWN_TOPIC_OR_PARTITION
   */
  alterGroupOffsets(groupId: string, offsets: readonly GroupOffset[], options?: AdminOptions): Promise<void>;
  /**
   * Deletes committed offsets of a group, except for topics that its members read.
   *
   * @throws MoldauError GROUP_ID_NOT_FOUND, and PartialFailureError GROUP_SUBSCRIBED_TO_TOPIC,
   *   UNKNOWN_TOPIC_OR_PARTITION
   */
  deleteGroupOffsets(groupId: string, partitions: readonly PartitionName[], options?: AdminOptions): Promise<void>;
}
/** Offset to commit for a partition. */
interface OffsetAndMetadata extends PartitionName {
  /** Next offset to read: the offset of the last processed record plus one. */
  readonly offset: bigint;
  /**
   * Text that is stored with the offset; at most `offset.metadata.max.bytes` (4,096 by default) in UTF-8. Default
   * empty.
   */
  readonly metadata?: string;
}
/** Committed offset of a partition. */
interface CommittedOffset extends PartitionName {
  /** Next offset to read; undefined if nothing is committed. */
  readonly offset: bigint | undefined;
  /** Leader epoch of the record before it (KIP-320); -1 if it was not stored. */
  readonly leaderEpoch: number;
  readonly metadata: string;
}
/** The parts of Standard Schema and Standard JSON Schema, version 1 (standardschema.dev), that the client uses. */
/** A schema of zod, valibot, ArkType or another library. It accepts an `Input`, and makes an `Output` of it. */
interface StandardSchema<Input = unknown, Output = Input> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => StandardResult<Output> | Promise<StandardResult<Output>>;
    readonly types?: {
      readonly input: Input;
      readonly output: Output;
    } | undefined;
    readonly jsonSchema?: {
      input(options: {
        readonly target: "draft-07";
      }): JsonSchema;
    } | undefined;
  };
}
type StandardResult<Output> = {
  readonly value: Output;
  readonly issues?: undefined;
} | {
  readonly issues: readonly StandardIssue[];
};
interface StandardIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | {
    readonly key: PropertyKey;
  })[] | undefined;
}
/** A JSON Schema as an object. */
type JsonSchema = object;
/** How a topic is created. */
interface TopicLayout {
  /** Default: the cluster's `num.partitions`. */
  readonly partitions?: number | undefined;
  /** Default: the cluster's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
  readonly configs?: Readonly<Record<string, string>> | undefined;
}
/** Options of {@link defineTopic}. */
interface TopicDefinition<Key, Value> extends TopicLayout {
  /**
   * A schema or a codec. Default: `string()`. With a registry, the bytes of a key with a schema contain the id of the
   * schema, so a change of that schema moves keys to other partitions.
   */
  readonly key?: Key;
  readonly value: Value;
  /** What is registered, unchanged. Default: what the schema gives by Standard JSON Schema. */
  readonly jsonSchema?: {
    readonly key?: JsonSchema;
    readonly value?: JsonSchema;
  } | undefined;
}
/** A key or value that is JSON. */
interface SchemaPart<Input = unknown, Output = Input> {
  readonly schema: StandardSchema<Input, Output>;
  readonly jsonSchema: JsonSchema | undefined;
}
/** A key that a codec writes. */
interface CodecPart<Input = unknown, Output = Input> {
  encode(input: Input): Uint8Array;
  decode(bytes: Uint8Array): Output;
}
/** A topic with the types of its records. Producers take the inputs, and consumers give the outputs. */
interface TypedTopic<KeyInput = unknown, Key = KeyInput, ValueInput = unknown, Value = ValueInput> extends TopicLayout {
  readonly name: string;
  readonly key: SchemaPart<KeyInput, Key> | CodecPart<KeyInput, Key>;
  readonly value: SchemaPart<ValueInput, Value>;
  /** Whether a message is from this topic. It narrows the types of a consumer of several topics. */
  has<M extends {
    readonly topic: string;
  }>(message: M): message is M & {
    readonly key: Key | null;
    readonly value: Value | null;
  };
}
/** The type of the keys that consumers of a topic get. */
type KeyOf<T> = T extends TypedTopic<infer _KeyInput, infer Key, infer _ValueInput, infer _Value> ? Key : never;
/** The type of the values that consumers of a topic get. */
type ValueOf<T> = T extends TypedTopic<infer _KeyInput, infer _Key, infer _ValueInput, infer Value> ? Value : never;
type InputOf<S> = S extends StandardSchema ? NonNullable<S["~standard"]["types"]>["input"] : CodedBy<S>;
type OutputOf<S> = S extends StandardSchema ? NonNullable<S["~standard"]["types"]>["output"] : CodedBy<S>;
type CodedBy<S> = S extends Codec<infer T> ? T : never;
/**
 * Describes a topic whose values are JSON and fit a schema. Pass the result in place of the topic's name to `send`,
 * `enqueue`, `client.consumer` and `client.worker`. It contacts no cluster: `client.ensureTopic` creates the topic.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export declare function defineTopic<Value extends StandardSchema, Key extends StandardSchema | Codec<unknown> = Codec<string>>(name: string, definition: TopicDefinition<Key, Value>): TypedTopic<InputOf<Key>, OutputOf<Key>, InputOf<Value>, OutputOf<Value>>;
/** Producer id and epoch under which a producer writes. */
interface TransactionalIdentity {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}
/** `unknown`: the commit was requested and not confirmed. */
type TransactionOutcome = "committed" | "aborted" | "unknown";
/** A transaction, as the consumer sees it whose offsets it contains. */
interface OffsetTransaction {
  readonly identity: TransactionalIdentity;
  /**
   * The listener is called before `producer.transaction(...)` returns or throws. After a failure it is called again, with
   * `aborted`, for each next transaction that cannot begin.
   */
  readonly onEnded: (listener: (outcome: TransactionOutcome) => void) => void;
  /** Asks the coordinator again to end the transaction. Resolves also if that fails. @throws MoldauError of the signal */
  readonly settle: (signal: AbortSignalLike) => Promise<void>;
}
/** A consumer whose group can commit offsets in a transaction. */
interface OffsetCommitter {
  /** Called by {@link Transaction.commitOffsets}. */
  commitInTransaction(transaction: OffsetTransaction, offsets: readonly OffsetAndMetadata[] | undefined, options: {
    readonly signal: AbortSignalLike;
  }): Promise<void>;
}
/** Parts of the producer that a transaction uses. */
interface TransactionParts<K, V> {
  readonly send: (topic: string | TypedTopic, record: ProducerRecord<K, V>) => Promise<RecordMetadata>;
  readonly enqueue: (topic: string | TypedTopic, record: ProducerRecord<K, V>) => boolean;
  readonly ready: () => Promise<void>;
  readonly commitOffsets: (consumer: OffsetCommitter, offsets: readonly OffsetAndMetadata[] | undefined) => Promise<void>;
}
/**
 * An open transaction, passed to the function of `producer.transaction(...)`. It can be used until that function
 * returns.
 */
export declare class Transaction<K = Uint8Array, V = Uint8Array> {
  #private;
  constructor(parts: TransactionParts<K, V>);
  /**
   * Sends a record in the transaction. Resolves with its position when it is in the log; consumers get it after the
   * commit. Records that are not awaited are part of the transaction too.
   *
   * @throws MoldauError by rejection, like `producer.send`. The transaction can then only be aborted
   */
  send(topic: string, record: ProducerRecord<K, V>): Promise<RecordMetadata>;
  send<Key, Value>(topic: TypedTopic<Key, unknown, Value, unknown>, record: NoInfer<ProducerRecord<Key, Value>>): Promise<RecordMetadata>;
  send(topic: string, record: ProducerRecord<K, V>): Promise<RecordMetadata>;
  /**
   * Accepts a record for the transaction without a promise. Returns false if the buffer is full: then the record was not
   * accepted, and {@link ready} tells when to try again. If the record fails later, so does the transaction.
   *
   * @throws MoldauError like `producer.enqueue`, or an earlier failure. The transaction can then only be aborted
   */
  enqueue(topic: string, record: ProducerRecord<K, V>): boolean;
  enqueue<Key, Value>(topic: TypedTopic<Key, unknown, Value, unknown>, record: NoInfer<ProducerRecord<Key, Value>>): boolean;
  enqueue(topic: string, record: ProducerRecord<K, V>): boolean;
  /** Resolves when there is space for the record that {@link enqueue} refused last. @throws MoldauError by rejection */
  ready(): Promise<void>;
  /**
   * Commits offsets of the consumer's group in the transaction: without `offsets`, those after all delivered records.
   * If the transaction then fails and is not repeated, the loop gets these records again. With `offsets` the consumer
   * keeps its position. The consumer needs `autoCommit: false`.
   *
   * @throws MoldauError by rejection: UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION: the member has lost or given up a partition
   * of these records, so go on with the next record; INVALID_ARGUMENT. The transaction can then only be aborted
   */
  commitOffsets(consumer: OffsetCommitter, offsets?: readonly OffsetAndMetadata[]): Promise<void>;
  /** Accepts no more calls. Resolves when the offsets are stored. @throws MoldauError the first failed commit */
  end(): Promise<void>;
}
/** The key and value of a record, or why it is bad. */
type DecodedFields<K, V> = Pick<Message<K, V>, "key" | "value"> | MoldauError;
/** Decodes the records of typed topics, in place of codecs. Its promise never rejects. */
type FieldsReader<K, V> = (from: PartitionName, record: BatchRecord) => DecodedFields<K, V> | Promise<DecodedFields<K, V>>;
/** A schema as the registry has it. */
interface Registered {
  readonly id: number;
  readonly jsonSchema: unknown;
}
type Outcome = Registered | MoldauError;
/** The ids of the schemas of one client. Each schema is registered once; after a failure the next record tries again. */
declare class Registrations {
  #private;
  constructor(registry: SchemaRegistry);
  /** The promise never rejects. */
  of(topic: TypedTopic, name: "key" | "value", part: SchemaPart): Registered | Promise<Outcome>;
  close(): void;
}
/** Condition for an acknowledgement: none, appended by the leader, or replicated to all in-sync replicas. */
type Acks = 0 | 1 | "all";
/** Compression types, with Kafka's names. */
type CompressionType = "none" | "gzip" | "snappy" | "lz4" | "zstd";
/** Outcome of one batch, or of records that failed before they were put into a batch. */
interface DeliveryReport {
  readonly topic: string;
  /** -1 if the records failed before they had a partition, for example because the topic does not exist. */
  readonly partition: number;
  readonly recordCount: number;
  /** Offset of the first record; -1n if it is unknown (acks 0, or an old duplicate). */
  readonly baseOffset: bigint;
  /** undefined if the batch was acknowledged. */
  readonly error: MoldauError | undefined;
}
/** Limits and guarantees of a producer. */
interface ProducerLimits {
  /** Default `all`. With 0 the outcome is unknown, and `send` resolves when the record was passed to the network. */
  readonly acks: Acks;
  /**
   * Whether each record is written exactly once and in order per partition, also after retries. Default true with acks
   * `all`, otherwise false. Without it, one batch per partition is in flight at a time, and a retry may create
   * duplicates.
   */
  readonly idempotent: boolean;
  /**
   * How long a batch waits for more records, in ms; default 0: until the end of the event loop's turn, or until a
   * response makes room. While no other record is unacknowledged, it waits only until the calling code has returned.
   */
  readonly lingerMs: number;
  /**
   * Default `none`. Each batch is compressed as a whole with the codec's default level. Brokers store it unchanged,
   * unless the topic's `compression.type` differs. Batches that would not become smaller are sent uncompressed. Gzip
   * and zstd run outside the event loop; snappy and lz4 run on it in steps. A longer `lingerMs` gives larger batches,
   * which compress better.
   */
  readonly compression: CompressionType;
  /**
   * Size at which a batch is closed, before compression; default 262,144, at least 1,024. A larger record gets its own
   * batch. If a topic's `max.message.bytes`, which limits the sent size, is smaller, refused batches are split, and
   * later ones are smaller.
   */
  readonly batchBytesMax: number;
  /**
   * Maximum size of all records that wait or are in flight, for all partitions together; default 33,554,432 (32 MiB),
   * at least `batchBytesMax`. Compressed copies of batches in flight are not included.
   */
  readonly bufferBytesMax: number;
  /**
   * Maximum time from accepting a record to its acknowledgement or failure, with all attempts and waits, in ms; default
   * 120,000. Also the maximum time that `send` waits for free space in the buffer.
   */
  readonly deliveryTimeoutMs: number;
  /** Time without a response after which an attempt has failed and is repeated, in ms; default 30,000. */
  readonly requestTimeoutMs: number;
  /**
   * How long a record waits for a topic that no broker knows, in ms. Then it fails with UNKNOWN_TOPIC_OR_PARTITION.
   * Default: 5,000 for a topic that existed before, otherwise 800.
   */
  readonly topicTimeoutMs: number;
}
interface ProducerOptions<K = Uint8Array, V = Uint8Array> extends Partial<ProducerLimits> {
  /** Default: bytes. */
  readonly key?: Codec<K>;
  /** Default: bytes. */
  readonly value?: Codec<V>;
  /**
   * Called once for each batch that was acknowledged or failed, and for records that failed before they were put into a
   * batch. Each accepted record is counted in exactly one report. Must not throw.
   */
  readonly onDelivery?: (report: DeliveryReport) => void;
  /**
   * Permanent name of this producer for transactions: it then sends records only in `transaction(...)`. A producer that
   * is started with the same name aborts the open transaction of the earlier one, whose later calls fail with
   * PRODUCER_FENCED.
   */
  readonly transactionalId?: string;
  /**
   * Time after which the cluster aborts a transaction that is still open, in ms; default 60,000. The broker's
   * `transaction.max.timeout.ms` is the maximum.
   */
  readonly transactionTimeoutMs?: number;
}
/** Objects that a producer shares with its client. */
interface ProducerContext {
  readonly ports: ClientPorts;
  readonly connections: Connections;
  readonly calls: BrokerCalls;
  readonly metadata: ClusterMetadata;
  /** Undefined without a registry. */
  readonly registrations: Registrations | undefined;
  /** Whether clients of the cluster have to add partitions to transactions. */
  readonly addsPartitions: boolean;
  readonly onClosed: () => void;
}
/**
 * Sends records. Created by `client.producer(...)`. Close it with `close()` or `await using`.
 *
 * Its memory is limited by `bufferBytesMax`. When the buffer is full, `send` waits for free space, in order, and
 * `enqueue` refuses records.
 */
export declare class Producer<K = Uint8Array, V = Uint8Array> {
  #private;
  constructor(context: ProducerContext, options: ProducerOptions<K, V>);
  /** Size of all records that are neither acknowledged nor failed. */
  get bufferedBytes(): number;
  /**
   * Sends a record and resolves when it is acknowledged according to `acks`. When the signal aborts, only the waiting
   * ends: the record may still be written. A typed topic validates and encodes the record in place of the codecs.
   *
   * @throws MoldauError by rejection: BAD_RECORD, INVALID_ARGUMENT, UNKNOWN_TOPIC_OR_PARTITION, MESSAGE_TOO_LARGE,
   * TIMED_OUT (not written), OUTCOME_UNKNOWN (possibly written), INCOMPATIBLE_SCHEMA, ABORTED, CLOSED, and the broker's
   * refusals
   */
  send(topic: string, record: ProducerRecord<K, V>, options?: {
    readonly signal?: AbortSignalLike;
  }): Promise<RecordMetadata>;
  send<Key, Value>(topic: TypedTopic<Key, unknown, Value, unknown>, record: NoInfer<ProducerRecord<Key, Value>>, options?: {
    readonly signal?: AbortSignalLike;
  }): Promise<RecordMetadata>;
  send(topic: string, record: ProducerRecord<K, V>, options?: {
    readonly signal?: AbortSignalLike;
  }): Promise<RecordMetadata>;
  /**
   * Runs the function and commits what it sent: consumers get either all records of a transaction or none. The producer
   * needs a `transactionalId`, and has one transaction at a time. If the function throws, or a part of the transaction
   * fails, it is aborted, and the error is thrown. To repeat it, call this again.
   *
   * @throws the error of the function; MoldauError PRODUCER_FENCED: another producer with the same id was started, or
   * the transaction timed out; OUTCOME_UNKNOWN: no answer to the commit; INVALID_ARGUMENT, TIMED_OUT, ABORTED, CLOSED
   */
  transaction<T>(work: (transaction: Transaction<K, V>) => T | Promise<T>, options?: {
    readonly signal?: AbortSignalLike;
  }): Promise<T>;
  /**
   * Accepts a record without a promise. Returns false if the buffer is full: then the record was not accepted, and
   * {@link ready} tells when to try again. `onDelivery` reports the outcome, and the next {@link flush} throws the
   * first failure.
   *
   * @throws MoldauError BAD_RECORD, INVALID_ARGUMENT, MESSAGE_TOO_LARGE, CLOSED
   */
  enqueue(topic: string, record: ProducerRecord<K, V>): boolean;
  enqueue<Key, Value>(topic: TypedTopic<Key, unknown, Value, unknown>, record: NoInfer<ProducerRecord<Key, Value>>): boolean;
  enqueue(topic: string, record: ProducerRecord<K, V>): boolean;
  /**
   * Resolves when there is space for the record that {@link enqueue} refused last.
   *
   * @throws MoldauError ABORTED, CLOSED
   */
  ready(options?: {
    readonly signal?: AbortSignalLike;
  }): Promise<void>;
  /**
   * Sends all waiting records at once. Resolves when all records that were accepted before this call are acknowledged
   * or failed.
   *
   * @throws MoldauError the first failure since the last flush of a record from `enqueue`; ABORTED
   */
  flush(options?: {
    readonly signal?: AbortSignalLike;
  }): Promise<void>;
  /**
   * Accepts no more records, delivers the remaining ones and closes the connections. Can be called repeatedly.
   *
   * @param options `timeoutMs`: maximum time for the delivery, default 30,000. Records that remain then fail with
   * CLOSED or OUTCOME_UNKNOWN. `drain: false` is the same as 0.
   */
  close(options?: {
    readonly timeoutMs?: number;
    readonly drain?: boolean;
  }): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
/**
 * How often a record is handled when something fails:
 *
 * - `at-least-once`: the offset is committed after the handler. Records whose offsets were not committed yet are handled
 *   again, by this member or by another one. So handlers must tolerate repetitions.
 * - `at-most-once`: the offset is committed before the handler. Records are lost if the process ends, or the handler
 *   throws, after the commit: up to `concurrency` records. Each record costs a commit, or a share of one.
 * - `exactly-once`: the handler gets a transaction, which also contains the offsets. If anything fails, all of it is
 *   aborted, and the records are handled again. Only what the handler sends in the transaction is exact: its other
 *   effects can be repeated. Consumers get the results after the commit, up to 100 ms after the first record or later.
 */
type Delivery = "at-least-once" | "at-most-once" | "exactly-once";
/** Options of {@link Consumer.run}. */
interface RunOptions {
  /** Default `at-least-once`. The others need a group. */
  readonly delivery?: Exclude<Delivery, "exactly-once">;
  /** Maximum number of records that are handled at the same time; default 1, at most 10,000. */
  readonly concurrency?: number;
  /**
   * Which records are handled one after the other, in the order of the log: those of a partition, or only those with the
   * same key. With `key`, records without a key have no order. Default `partition`.
   */
  readonly orderBy?: "partition" | "key";
  /**
   * How often a record is handled again after its handler threw; default 0. Later records of the same partition or key
   * wait meanwhile. With `at-most-once` there are no retries.
   */
  readonly retries?: number;
  /** Time before the first retry of a record, in ms; default 100. It doubles with each further one, up to 30,000. */
  readonly retryBackoffMs?: number;
  /** Ends the run without an error: it takes no more records, and resolves when the current handlers have finished. */
  readonly signal?: AbortSignalLike;
}
/**
 * Options of {@link Consumer.run} with transactions. The consumer needs `autoCommit: false`. `retries` counts the failed
 * transactions in succession.
 */
interface ExactlyOnceOptions<K, V> extends Omit<RunOptions, "delivery"> {
  readonly delivery: "exactly-once";
  /** Producer with a `transactionalId`. Each member needs its own id. Nothing else may use it during the run. */
  readonly producer: Producer<K, V>;
}
/** Records of one partition, in order. */
interface MessageBatch<K, V> extends PartitionName {
  readonly messages: readonly Message<K, V>[];
  /** Offset after the last record that consumers can read. */
  readonly highWatermark: bigint;
}
/**
 * Reads fixed partitions, or those that its group assigns to it. Created by `client.consumer(...)`. Iterate over it,
 * and close it with `close()` or `await using`. Leaving the loop keeps the position, so the next loop continues there.
 * Only one loop at a time can read.
 */
export declare class Consumer<K = Uint8Array, V = Uint8Array> implements OffsetCommitter {
  #private;
  /** @throws MoldauError INVALID_ARGUMENT */
  constructor(source: GroupSource, options: ConsumerOptions<K, V>, onClosed: () => void, readFields?: FieldsReader<K, V>);
  /**
   * Finds the topics and starts to prefetch, or joins the group and waits for its assignment. The first read does this
   * too.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_ARGUMENT, UNREACHABLE, CLOSED, and what keeps one out of a
   *   group
   */
  start(): Promise<void>;
  /** Returns the assigned partitions; none before {@link start} has finished. */
  assignments(): readonly PartitionName[];
  /** Returns the messages one at a time, without end. @throws MoldauError */
  [Symbol.asyncIterator](): AsyncIterableIterator<Message<K, V>>;
  /** Returns the messages in arrays, one record batch of one partition at a time. @throws MoldauError */
  batches(): AsyncIterableIterator<MessageBatch<K, V>>;
  /**
   * Passes each message to the handler, several at a time if `concurrency` allows it, until the signal aborts or the
   * consumer is closed. If the handler throws (after `retries`), the run ends with that error when the other handlers
   * have finished. The group commits only offsets below which all records are handled. The next run or loop continues
   * at the first record that was not. With `delivery: 'exactly-once'` the handler also gets a transaction.
   *
   * @throws the error of the handler; MoldauError, like the loops
   */
  run(handler: (message: Message<K, V>) => unknown, options?: RunOptions): Promise<void>;
  run<ProducedK, ProducedV>(handler: (message: Message<K, V>, transaction: Transaction<ProducedK, ProducedV>) => unknown, options: ExactlyOnceOptions<ProducedK, ProducedV>): Promise<void>;
  /** Returns the offset of the next message; undefined while it is unknown. @throws MoldauError INVALID_ARGUMENT */
  position(topic: string, partition: number): bigint | undefined;
  /**
   * Continues at another position. Prefetched records of the partition are dropped.
   *
   * @throws MoldauError INVALID_ARGUMENT
   */
  seek(topic: string, partition: number, to: StartFrom): void;
  /** Stops the delivery of these partitions (default: all) until {@link resume}. */
  pause(partitions?: readonly PartitionName[]): void;
  resume(partitions?: readonly PartitionName[]): void;
  /**
   * Commits offsets for the group and resolves when they are replicated. Without `offsets` it commits all delivered
   * records, so the caller must have processed them. With `offsets` it commits those (the next offset to read), only
   * for partitions of this member. While the group rebalances or its coordinator changes, it tries again until
   * `timeoutMs` (default 30,000).
   *
   * @throws MoldauError UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION: the member has lost the partition of the current
   * records, so they are read again; FENCED_INSTANCE_ID, OFFSET_METADATA_TOO_LARGE, INVALID_ARGUMENT, TIMED_OUT, UNREACHABLE
   */
  commit(offsets?: readonly OffsetAndMetadata[], options?: {
    readonly signal?: AbortSignalLike;
    readonly timeoutMs?: number;
  }): Promise<void>;
  /**
   * Starts a rebalance of the group, for example because the user data of an assignor has changed. During a rebalance,
   * another one follows it. Only for the classic protocol.
   *
   * @throws MoldauError INVALID_ARGUMENT
   */
  rejoin(): void;
  /** Called by `Transaction.commitOffsets`. */
  commitInTransaction(transaction: OffsetTransaction, offsets: readonly OffsetAndMetadata[] | undefined, { signal }: {
    readonly signal: AbortSignalLike;
  }): Promise<void>;
  /** Returns the group's committed offsets for these partitions (default: the assigned ones). @throws MoldauError */
  committed(partitions?: readonly PartitionName[], options?: {
    readonly signal?: AbortSignalLike;
    readonly timeoutMs?: number;
  }): Promise<readonly CommittedOffset[]>;
  /**
   * Requests the current end offsets of the partitions from their leaders.
   *
   * @throws MoldauError also ABORTED, by either signal, and CLOSED
   */
  endOffsets(options?: {
    readonly signal?: AbortSignalLike;
  }): Promise<readonly (PartitionName & {
    readonly offset: bigint;
  })[]>;
  /** Returns the number of records that were not delivered yet; undefined while it is unknown. */
  lag(): readonly (PartitionName & {
    readonly lag: bigint | undefined;
  })[];
  /**
   * Closes the consumer and ends a loop that waits. A group member commits its processed records (with `autoCommit`)
   * and leaves the group, within 5 s; with `drain: false` it does neither. Can be called repeatedly, also inside the
   * loop.
   */
  close({ drain }?: {
    readonly drain?: boolean;
  }): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
/** Options of `client.ensureTopic`. */
interface EnsureTopicOptions extends AdminOptions {
  /**
   * Whether the brokers refuse records that do not fit the registered schemas, from any producer. It needs a registry,
   * in the client and on the brokers. Default false, which leaves an existing topic as it is.
   */
  readonly brokerValidation?: boolean | undefined;
}
/** A record that a worker handles. */
interface Job<K = Uint8Array, V = Uint8Array> extends Omit<Message<K, V>, "bad"> {
  /** Number of deliveries to workers, including this one. Those to workers that failed or were closed count, too. */
  readonly attempt: number;
}
/** Options of `client.worker`. */
interface WorkerOptions<K = Uint8Array, V = Uint8Array> {
  /** Name of the share group. Its workers share the records of the topic: each record is handled by one of them. */
  readonly group: string;
  /** Maximum number of records that this worker handles at the same time; default 1, at most 10,000. */
  readonly concurrency?: number;
  /**
   * How often a record is delivered again after its handler threw; default 4. Then it is given up, and copied to the
   * dead-letter topic if the group has one. The config `share.delivery.count.limit` of the group (default 5 deliveries)
   * also limits this.
   */
  readonly retries?: number;
  /**
   * Time until a record whose handler threw is delivered again. Other records are handled meanwhile. The Kafka protocol
   * cannot delay a record: with `kafka://` addresses it is delivered again at once, and a backoff is refused.
   */
  readonly backoff?: WorkerBackoff;
  /** Default: bytes. A record that a codec rejects is given up at once. */
  readonly key?: Codec<K>;
  /** Default: bytes. A record that a codec rejects is given up at once. */
  readonly value?: Codec<V>;
  /** Closes the worker, like `close()`. */
  readonly signal?: AbortSignalLike;
}
/** The time doubles with each further attempt. */
interface WorkerBackoff {
  /** Time before the second attempt, in ms; default 1,000. */
  readonly firstMs?: number;
  /** Longest time, in ms; default 600,000 (10 minutes), at most 30 days. */
  readonly maxMs?: number;
}
/** Options of a group member that reads typed topics. */
interface TypedGroupOptions<T extends TypedTopic = TypedTopic> extends Omit<GroupOptions, "key" | "value" | "topics"> {
  readonly topics: readonly T[];
}
/** A partition of a typed topic, or all its partitions if `partition` is missing. */
interface TypedAssignment extends Omit<Assignment, "topic"> {
  readonly topic: TypedTopic;
}
/** Options of a consumer with fixed partitions of typed topics. */
interface TypedAssignmentOptions<A extends TypedAssignment = TypedAssignment> extends Omit<AssignmentOptions, "key" | "value" | "assignments"> {
  readonly assignments: readonly A[];
}
/** Options of a worker for a typed topic. */
type TypedWorkerOptions = Omit<WorkerOptions, "key" | "value">;
/**
 * Handles the records of a topic together with the other workers of its group. Created by `client.worker(...)`, and
 * begins at once. Each record is handled by one worker, which acknowledges it afterwards. When a worker fails, others
 * handle its records again.
 */
export declare class Worker<K = Uint8Array, V = Uint8Array> {
  #private;
  /** Resolves when the worker is closed. Rejects with the error if the group or the topic cannot be read. */
  readonly closed: Promise<void>;
  /** @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION */
  constructor(source: GroupSource, topic: string, options: WorkerOptions<K, V>, { handler, onClosed, isKafka, readFields }: {
    readonly readFields?: FieldsReader<K, V> | undefined;
    readonly handler: (job: Job<K, V>) => unknown;
    readonly onClosed: () => void;
    readonly isKafka: boolean;
  });
  /**
   * Takes no more records, releases those that wait, and resolves when the running handlers have ended and their records
   * are acknowledged. With `drain: false` it waits for nothing, and other workers handle these records again. A handler
   * must not wait for it.
   */
  close({ drain }?: {
    readonly drain?: boolean;
  }): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
interface ClientOptions extends Pick<ClientSecurity, "sasl"> {
  /**
   * Addresses of some brokers. The client finds the others through them. `host:port` is a gRPC listener of a Moldau
   * cluster, `kafka://host:port` a Kafka listener of any cluster. All addresses of a list use the same protocol.
   */
  readonly bootstrap: readonly string[];
  /** Name of this program in the brokers' logs and quotas. Default `moldau`. */
  readonly clientId?: string;
  /**
   * Maximum duration of one attempt of a call to a broker, in ms; default 10,000. Each call also has a timeout for all
   * its attempts.
   */
  readonly attemptTimeoutMs?: number;
  /** Closes the client when it aborts, without waiting for pending work. */
  readonly signal?: AbortSignalLike;
}
/**
 * Connection of one program to a cluster. Its producers, consumers and admin share metadata and settings. It connects
 * when it is first used. Close it with `close()` or `await using`, which also closes everything that it created.
 */
export declare class Client {
  #private;
  /** @throws MoldauError INVALID_ARGUMENT, ABORTED */
  constructor(ports: ClientPorts, options: ClientOptions);
  /**
   * Creates a producer. `K` and `V` are the types of the codecs; without a codec, bytes.
   *
   * @throws MoldauError INVALID_ARGUMENT, CLOSED
   */
  producer<K = Uint8Array, V = Uint8Array>(options?: ProducerOptions<K, V>): Producer<K, V>;
  /**
   * Creates a consumer. Its messages have the types of its typed topics, or those of the codecs; without a codec, bytes.
   *
   * @throws MoldauError INVALID_ARGUMENT, CLOSED
   */
  consumer<K = Uint8Array, V = Uint8Array>(options: ConsumerOptions<K, V>): Consumer<K, V>;
  consumer<T extends TypedTopic = never, A extends TypedAssignment = never>(options: TypedGroupOptions<T> | TypedAssignmentOptions<A>): Consumer<KeyOf<T | A["topic"]>, ValueOf<T | A["topic"]>>;
  consumer<K = Uint8Array, V = Uint8Array>(options: ConsumerOptions<K, V>): Consumer<K, V>;
  /**
   * Starts a worker, which passes the records of the topic to the handler. The workers of a group share the records, also
   * those of one partition. If the handler throws, the record is handled again later. Jobs have the types of a typed
   * topic, or those of the codecs; without a codec, bytes.
   *
   * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION, CLOSED
   */
  worker<K = Uint8Array, V = Uint8Array>(topic: string, options: WorkerOptions<K, V>, handler: (job: Job<K, V>) => unknown): Worker<K, V>;
  worker<T extends TypedTopic>(topic: T, options: TypedWorkerOptions, handler: (job: Job<KeyOf<T>, ValueOf<T>>) => unknown): Worker<KeyOf<T>, ValueOf<T>>;
  worker<K = Uint8Array, V = Uint8Array>(topic: string, options: WorkerOptions<K, V>, handler: (job: Job<K, V>) => unknown): Worker<K, V>;
  /**
   * Creates a typed topic unless it exists, and registers its schemas if the client has a registry. An existing topic
   * keeps its partitions and configs.
   *
   * @throws MoldauError INCOMPATIBLE_SCHEMA, INVALID_ARGUMENT, UNREACHABLE, and like `admin.createTopics`
   */
  ensureTopic(topic: TypedTopic, options?: EnsureTopicOptions): Promise<{
    readonly created: boolean;
  }>;
  /** Clock, timers, random numbers and logger of this client, for libraries that are built on it. */
  get ports(): LibraryPorts;
  admin(): Admin;
  /**
   * Closes all producers, consumers and connections. Producers first deliver their records, unless `drain` is false.
   */
  close(options?: {
    readonly drain?: boolean;
  }): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
/** Codec for bytes, which are not changed. The default of producers and consumers. */
export declare function bytes(): Codec<Uint8Array>;
/** Codec for text in UTF-8. Other bytes are a bad record. */
export declare function string(): Codec<string>;
/** Codec for JSON in UTF-8. The codec does not check that a received value is a `T`. */
export declare function json<T>(): Codec<T>;
/** Codec for 32-bit integers, big-endian, like Kafka's IntegerSerializer. */
export declare function int32(): Codec<number>;
/** Codec for 64-bit integers, big-endian, like Kafka's LongSerializer. */
export declare function int64(): Codec<bigint>;
/** Codec for 64-bit floating-point numbers, big-endian, like Kafka's DoubleSerializer. */
export declare function float64(): Codec<number>;
/** HTTP Basic, or a bearer token. */
type RegistryLogin = {
  readonly username: string;
  readonly password: string;
} | {
  readonly token: string | (() => string | Promise<string>);
};
/** Where a registry is, and how to log in. */
interface RegistryClientOptions {
  /** One URL, or those of several instances as a list or with commas. A URL may have a path and `user:password@`. */
  readonly url: string | readonly string[];
  /** Default: the login in the URL, or none. */
  readonly login?: RegistryLogin | undefined;
  /** For https. Default: the public authorities. */
  readonly tls?: Omit<TlsClientOptions, "checkHostName"> | undefined;
  /** The deadline of a call with all its attempts. Default 30000. */
  readonly timeoutMs?: number | undefined;
}
type SpanAttributes = Record<string, string | number | boolean | undefined>;
/** OpenTelemetry's `Context`. */
interface TraceContext {
  getValue(key: symbol): unknown;
  setValue(key: symbol, value: unknown): TraceContext;
  deleteValue(key: symbol): TraceContext;
}
interface SpanContext {
  readonly traceId: string;
  readonly spanId: string;
  readonly traceFlags: number;
}
interface Span {
  setAttributes(attributes: SpanAttributes): unknown;
  setStatus(status: {
    readonly code: number;
    readonly message?: string;
  }): unknown;
  end(): void;
}
interface SpanOptions {
  readonly kind: number;
  readonly attributes: SpanAttributes;
  readonly links: {
    readonly context: SpanContext;
  }[];
}
/** The whole module `@opentelemetry/api`, as `import * as` gives it. */
interface OpenTelemetryApi {
  readonly ROOT_CONTEXT: TraceContext;
  readonly SpanKind: {
    readonly CLIENT: number;
    readonly PRODUCER: number;
    readonly CONSUMER: number;
  };
  readonly SpanStatusCode: {
    readonly ERROR: number;
  };
  readonly trace: {
    getTracer(name: string): {
      startSpan(name: string, options: SpanOptions, parent: TraceContext): Span;
    };
    setSpan(context: TraceContext, span: Span): TraceContext;
    getSpanContext(context: TraceContext): SpanContext | undefined;
  };
  readonly context: {
    active(): TraceContext;
    with<T>(context: TraceContext, run: () => T): T;
  };
  readonly propagation: {
    inject(context: TraceContext, carrier: Record<string, string>): void;
    extract(context: TraceContext, carrier: Record<string, string>): TraceContext;
    fields(): string[];
  };
}
interface NodeClientOptions extends ClientOptions, ClientSecurity {
  /** Default: warnings and errors on standard error, as text in a terminal and as JSON lines elsewhere. */
  readonly logger?: Logger;
  /** The module `@opentelemetry/api`. With it the client makes spans, and passes their context on in record headers. */
  readonly openTelemetry?: OpenTelemetryApi;
  /** With it, typed topics register their schemas, and write the id of the schema before each key and value. */
  readonly registry?: RegistryOptions | undefined;
}
/** Where the schema registry is, and how typed topics use it. */
interface RegistryOptions extends RegistryClientOptions {
  /** Default true. With false, a schema must have been registered before, for example by a deployment. */
  readonly register?: boolean | undefined;
}
/**
 * Creates a client with Node's clock, network and compression. No other file of this package depends on Node.
 *
 * @throws MoldauError INVALID_ARGUMENT, ABORTED
 */
export declare function createClient(options: NodeClientOptions): Client;
/**
 * Returns the partition of a key, with the algorithm of Kafka's clients: the sign bit of the hash is dropped, not
 * folded.
 */
export declare function partitionOfKey(key: Uint8Array, partitionCount: number): PartitionId;
/** A place at which a key or value does not fit its schema. */
interface ValidationIssue {
  /** Names of properties and indexes of arrays. Empty for the whole key or value. */
  readonly path: readonly (string | number)[];
  /** In the words of the schema's library. */
  readonly message: string;
}
/** A key or value does not fit the schema of its typed topic. The code is BAD_RECORD. */
export declare class ValidationError extends MoldauError {
  override readonly name = "ValidationError";
  readonly part: "key" | "value";
  readonly issues: readonly ValidationIssue[];
  constructor(field: FieldPlace, issues: readonly ValidationIssue[]);
}
/** Names a key or value in messages. Only a record that was read has a partition and an offset. */
interface FieldPlace {
  readonly topic: string;
  readonly part: "key" | "value";
  readonly partition?: number;
  readonly offset?: number;
}
export type { AbortSignalLike, AccessCheck, AccessDecision, Acks, Acl, AclFilter, AclOperation, AclResourceType, AdminOptions, Assignment, AssignmentOptions, AssignorName, BrokerDescription, BrokerTraffic, ChangeOptions, ClientErrorCode, ClientOptions, ClientPorts, ClientSecurity, ClusterDescription, ClusterTraffic, Codec, CommitContext, CommittedOffset, CompressionType, ConfigAlteration, ConfigDescription, ConfigTarget, ConfigValue, ConsumerOptions, CreatedTopicInfo, CustomAssignor, Delivery, DeliveryReport, EnsureTopicOptions, ExactlyOnceOptions, GroupDescription, GroupDescriptionOptions, GroupDescriptions, GroupLag, GroupListing, GroupMemberDescription, GroupOffset, GroupOptions, GroupProtocolName, GroupState, HeadersInit, Isolation, ItemOutcome, Job, JsonSchema, KeyOf, LibraryPorts, LogDirDescription, MemberShare, MembershipOptions, Message, MessageBatch, NewAcl, NewPassword, NewTopicSpec, NodeClientOptions, OAuthLogin, OffsetAndMetadata, OffsetCommitter, OffsetReset, OffsetSpec, OngoingReassignment, OpenTelemetryApi, PartitionCounts, PartitionDescription, PartitionGrowth, PartitionMove, PartitionName, PartitionOffset, PartitionUsage, PasswordLogin, ProcessContext, ProducerOptions, ProducerRecord, QuorumDescription, QuorumMember, ReadOptions, RebalanceListener, ReceiveContext, ReceivedShare, RecordDeletion, RecordHeader, RecordMetadata, RegistryOptions, ReplicaPlacement, ReplicaSize, RunOptions, SaslOptions, SchemaRegistry, ScramMechanismName, SendContext, StandardSchema, StartFrom, StopAnswer, Subscriber, TlsClientOptions, TopicDefinition, TopicDescription, TopicTraffic, TopicUsage, TraceChannel, Tracing, TrafficCounts, TransactionDescription, TransactionListing, TransactionState, TypedAssignment, TypedAssignmentOptions, TypedGroupOptions, TypedTopic, TypedWorkerOptions, UserDescription, ValidationIssue, ValueOf, VoterIdentity, WorkerBackoff, WorkerOptions };