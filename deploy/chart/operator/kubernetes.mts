/** The calls of the API server, within the namespace of the release. */
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import type { Kinds } from './resources.mts';

const TIMEOUT_MS = 10_000;
const RETRY_AFTER_MS_MAX = 60_000;
/** Of a response that is no JSON, such as a proxy's page. */
const QUOTED_LENGTH_MAX = 200;
/** The name under which Kubernetes records who has set a field. */
const MANAGER = 'moldau-operator';
const GROUPS: Readonly<Record<keyof Kinds, string>> = {
  pods: 'api/v1',
  persistentvolumeclaims: 'api/v1',
  configmaps: 'api/v1',
  events: 'api/v1',
  statefulsets: 'apis/apps/v1',
  controllerrevisions: 'apis/apps/v1',
  poddisruptionbudgets: 'apis/policy/v1',
};

/** A call of the API server. Its body is JSON or empty. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  readonly url: string;
  readonly body: string;
}

export interface ApiResponse {
  readonly status: number;
  readonly body: string;
  readonly retryAfter?: string | undefined;
}

type Send = (request: ApiRequest) => Promise<ApiResponse>;

export class ApiError extends Error {
  /** 0 without a response. */
  readonly status: number;
  /** How long the server asks to be left alone. */
  readonly retryAfterMs: number;

  constructor(status: number, message: string, retryAfterMs = 0) {
    super(message);
    this.status = status;
    this.retryAfterMs = retryAfterMs;
  }

  /** Whether the server is away or overloaded. */
  get isOutage(): boolean {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }

  /** Whether another writer was faster. */
  get isConflict(): boolean {
    return this.status === 409;
  }

  /** Whether admission or validation has said no. A webhook that names no status gets 400. */
  get isRefusal(): boolean {
    return [400, 403, 422].includes(this.status);
  }
}

/** Each call throws ApiError. */
export class Kubernetes {
  /** The start of the names of all resources. */
  readonly name: string;
  readonly namespace: string;
  readonly #origin: string;
  readonly #selector: string;
  readonly #send: Send;

  constructor(env: NodeJS.ProcessEnv, send: Send = sendAsPod) {
    const {
      KUBERNETES_SERVICE_HOST: host = '',
      KUBERNETES_SERVICE_PORT: port,
      NAME = '',
      NAMESPACE = '',
      RELEASE,
    } = env;
    this.#send = send;
    this.name = NAME;
    this.namespace = NAMESPACE;
    this.#origin = `https://${host.includes(':') ? `[${host}]` : host}:${port}`;
    this.#selector = `app.kubernetes.io/name=moldau,app.kubernetes.io/instance=${RELEASE}`;
  }

  async get<Kind extends keyof Kinds>(kind: Kind, name: string): Promise<Kinds[Kind] | undefined> {
    try {
      return await this.#call('GET', kind, `/${name}`);
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return undefined;
      throw error;
    }
  }

  /** Lists those of the release's nodes. */
  async list<Kind extends keyof Kinds>(kind: Kind): Promise<Kinds[Kind][]> {
    const selector = encodeURIComponent(`${this.#selector},app.kubernetes.io/component in (controller,broker)`);
    return (await this.#call<{ items: Kinds[Kind][] }>('GET', kind, `?labelSelector=${selector}`)).items;
  }

  async create(kind: keyof Kinds, resource: object, isDryRun = false): Promise<void> {
    await this.#call('POST', kind, queryOf(isDryRun), resource);
  }

  /** A patch with `metadata.resourceVersion` fails if the resource has changed since. */
  patch<Kind extends keyof Kinds>(kind: Kind, name: string, patch: object, isDryRun = false): Promise<Kinds[Kind]> {
    return this.#call('PATCH', kind, `/${name}${queryOf(isDryRun)}`, patch);
  }

  /** Fails for a later resource with the same name. The pods of a StatefulSet stay. */
  async delete(
    kind: 'pods' | 'statefulsets',
    { name, uid }: { readonly name: string; readonly uid: string },
    isDryRun = false,
  ): Promise<void> {
    const propagationPolicy = kind === 'statefulsets' ? 'Orphan' : 'Background';
    // The server ignores the query of a deletion that has a body.
    const options = { preconditions: { uid }, propagationPolicy, ...(isDryRun && { dryRun: ['All'] }) };
    await this.#call('DELETE', kind, `/${name}`, options);
  }

  /** Leaves the fields that the operator has set without an owner. Otherwise a server-side apply of them would fail. */
  async disown<Kind extends keyof Kinds>(kind: Kind, { metadata }: Kinds[Kind]): Promise<void> {
    const { name, resourceVersion, managedFields: all = [] } = metadata;
    const managedFields = all.filter(({ manager }) => manager !== MANAGER);
    if (managedFields.length < all.length)
      await this.patch(kind, name, { metadata: { resourceVersion, managedFields } });
  }

  async #call<Body>(method: ApiRequest['method'], kind: keyof Kinds, rest: string, body?: object): Promise<Body> {
    const url = `${this.#origin}/${GROUPS[kind]}/namespaces/${this.namespace}/${kind}${rest}`;
    const silent = ({ message }: Error): never => {
      throw new ApiError(0, `the API server does not answer (${message}): check operator.apiEgress`);
    };
    const response = await this.#send({ method, url, body: body ? JSON.stringify(body) : '' }).catch(silent);
    return answerIn(response);
  }
}

/** An overloaded server answers with plain text, and so may a proxy before it. */
function answerIn<Body>({ status, body, retryAfter }: ApiResponse): Body {
  let message = `the API server answers ${status}: ${body.trim().slice(0, QUOTED_LENGTH_MAX)}`;
  try {
    const answer = JSON.parse(body);
    if (status < 300) return answer;
    message = answer?.message ?? message;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new ApiError(status, message, Math.min(Number(retryAfter) * 1000 || 0, RETRY_AFTER_MS_MAX));
}

function queryOf(isDryRun: boolean): string {
  return `?fieldManager=${MANAGER}${isDryRun ? '&dryRun=All' : ''}`;
}

/** Sends with the token of the pod's service account. */
async function sendAsPod({ method, url, body }: ApiRequest): Promise<ApiResponse> {
  const headers = {
    // Node gives a DELETE no length, and the server would then miss its preconditions.
    'content-length': Buffer.byteLength(body),
    // The kubelet renews the token.
    authorization: `Bearer ${readFileSync('/etc/moldau/api/token', 'utf8')}`,
    'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
  };
  const trust = { ca: readFileSync('/etc/moldau/api/ca.crt'), allowPartialTrustChain: true };
  const options = { method, headers, ...trust, signal: AbortSignal.timeout(TIMEOUT_MS) };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, options, resolve).on('error', reject).end(body);
  });
  return { status: response.statusCode ?? 0, body: await text(response), retryAfter: response.headers['retry-after'] };
}
