/**
 * The routes that the console adds below `/api`. The routes of the gateway are there too. A request that is not a GET
 * needs the header `x-csrf-token`. Without a session, every route except those of the sign-in answers 401.
 *
 * - `/api/registry/PATH` is `PATH` of the schema registry, with its JSON.
 * - `/api/connect/NAME/PATH` is `PATH` of a Connect worker, with its JSON. Secrets in configurations read `[hidden]`; a
 *   configuration that is sent back with this text keeps the secret.
 */
import type { Gap } from '@moldau/gateway';

/** The response of `GET /api/session`. `POST` with a {@link SignIn} and `DELETE` return it too. */
export interface SessionInfo {
  /** Whether the cluster needs a login. */
  readonly needs_sign_in: boolean;
  /** Whether the viewer is signed in, or needs no login. Only then do the other routes answer. */
  readonly is_signed_in: boolean;
  /** The viewer's name; null without a login. */
  readonly user: string | null;
  readonly csrf_token: string;
  /** Why the browser's session has ended; null if it had none, or still has one. */
  readonly end_reason: string | null;
  readonly is_read_only: boolean;
  readonly is_masking: boolean;
  readonly version: string;
  /** The name that the operator gave the cluster; empty for none. */
  readonly title: string;
  readonly protocol: 'grpc' | 'kafka';
  readonly has_registry: boolean;
  /** The names of the groups of Connect workers. */
  readonly connect: readonly string[];
  /**
   * The state of single sign-on; null without it. `POST /api/sso` with the page's `address` returns the provider's
   * `url`.
   */
  readonly sso: {
    /** The host of the identity provider. */
    readonly provider: string;
    /** Whether passwords and pasted tokens are rejected. */
    readonly is_only: boolean;
    /** Why the last sign-in has failed or ended. */
    readonly reason: string | null;
    /** Whether the browser has a session that this instance of the console does not know, but another may. */
    readonly is_session_unknown: boolean;
    /** Why sessions cannot be saved in the cluster right now. */
    readonly sharing_problem: string | null;
  } | null;
}

/** A session in the {@link Listing} that `GET /api/sessions` returns. */
export interface ListedSession {
  readonly id: string;
  readonly user: string;
  readonly method: 'single sign-on' | 'password' | 'token';
  readonly address: string;
  readonly started_ms: number;
  /** Whether this is the session that made the request. */
  readonly is_current: boolean;
}

/** The response of `DELETE /api/sessions/ID`. */
export interface EndedSession {
  /** A warning for each step of ending the session that failed. */
  readonly warnings: readonly string[];
}

export type SignIn = { readonly user: string; readonly password: string } | { readonly token: string };

/** A list that may be incomplete. Each of its `gaps` says which part is missing, and why. */
export interface Listing<Item> {
  readonly data: readonly Item[];
  readonly gaps: readonly Gap[];
}

/** A streams application in the {@link Listing} that `GET /api/streams` returns. */
export interface StreamsApplication {
  readonly application_id: string;
  /** The state of the application's consumer group, such as `Stable`. */
  readonly state: string;
  readonly instances: readonly { readonly client_id: string; readonly host: string }[];
  readonly lag: number | null;
  readonly topics: readonly {
    readonly topic_name: string;
    readonly kind: 'source' | 'repartition' | 'changelog' | 'manifest';
    readonly partitions_count: number;
    /** The name of the state store, if the topic is a changelog. */
    readonly store: string | null;
    readonly lag: number | null;
  }[];
}

interface MirrorLag {
  readonly lag: number;
  readonly lag_seconds: number;
  readonly skipped_records: number;
}

/**
 * A mirror in the {@link Listing} that `GET /api/mirrors` returns. `POST /api/mirrors/NAME/pause` and `resume` answer
 * 204.
 */
export interface Mirror extends MirrorLag {
  readonly name: string;
  /** `active`, `paused`, `failing-over` or `failed-over`. */
  readonly state: string;
  readonly source: readonly string[];
  readonly is_copier_running: boolean;
  /** Whether the mirror's lags are known. If not, the figures are lower bounds. */
  readonly is_lag_known: boolean;
  /** The most bytes per second that the mirror copies; null for no limit. */
  readonly bytes_per_second: number | null;
  readonly topics: readonly (MirrorLag & { readonly topic_name: string; readonly partitions_count: number })[];
  readonly problems: readonly { readonly topic_name: string | null; readonly message: string }[];
}

/**
 * A change that was made through this console. `GET /api/audit` returns a {@link Listing} of the latest, newest first.
 */
export interface AuditEntry {
  readonly time_ms: number;
  readonly user: string;
  readonly address: string;
  /** What was done, such as `deleteTopic`. For a route of the gateway, it is the route's operation in OpenAPI. */
  readonly action: string;
  /** What the request was about, such as `topic_name=orders`. */
  readonly resource: string;
  readonly outcome: 'done' | 'partly done' | 'denied' | 'failed' | 'unknown';
  readonly status: number;
}

/** The JSON below `/api/registry`. */
export type {
  CompatibilityLevel,
  Mode,
  SchemaDefinition,
  SchemaReference,
  SchemaType,
  SchemaVersion,
} from '@moldau/registry-client';

/** `GET /api/flow`: who writes and reads which topics. With `?application=ID`, the topology of that application. */
export interface Flow extends Pick<Listing<never>, 'gaps'> {
  readonly nodes: readonly FlowNode[];
  readonly edges: readonly FlowEdge[];
}

export interface FlowNode {
  /** The node's id, as `KIND:NAME`. A step of a topology has its number in place of the name. */
  readonly id: string;
  readonly kind: 'producer' | 'connector' | 'mirror' | 'topic' | 'application' | 'group' | 'queue' | 'step';
  readonly name: string;
  /** The node's state in a few words, or the state stores of a step; may be empty. */
  readonly note: string;
  /** The id of the consumer group's node, if the group is drawn as this node. */
  readonly alias?: string;
}

/** A connection between two nodes. Each figure is null while it is unknown, and missing if it does not apply. */
export interface FlowEdge {
  readonly from: string;
  readonly to: string;
  readonly is_dead_letters?: true;
  /** Records per second. On an edge from a topic to a group, it is offsets per second. */
  readonly rate?: number | null;
  /** The number of offsets that are not read yet. For a queue, it is the number of jobs that wait. */
  readonly lag?: number | null;
  readonly lag_seconds?: number | null;
  /**
   * For a queue, the number of offsets that the broker could not read in time to count its jobs, if there are any.
   * `lag` is then an estimate.
   */
  readonly unread?: number;
}
