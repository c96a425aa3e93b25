/** The calls of the API server, within the namespace of the release. */
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { json } from 'node:stream/consumers';
import type { Kinds } from './resources.mts';

const TIMEOUT_MS = 10_000;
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

export class ApiError extends Error {
  /** 0 without a response. */
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }

  /** Whether another writer was faster. */
  get isConflict(): boolean {
    return this.status === 409;
  }
}

/** Each call throws ApiError. */
export class Kubernetes {
  /** The start of the names of all resources. */
  readonly name: string;
  readonly namespace: string;
  readonly #origin: string;
  readonly #selector: string;

  constructor(env: NodeJS.ProcessEnv) {
    const {
      KUBERNETES_SERVICE_HOST: host = '',
      KUBERNETES_SERVICE_PORT: port,
      NAME = '',
      NAMESPACE = '',
      RELEASE,
    } = env;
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

  async create(kind: keyof Kinds, resource: object): Promise<void> {
    await this.#call('POST', kind, `?fieldManager=${MANAGER}`, resource);
  }

  /** A patch with `metadata.resourceVersion` fails if the resource has changed since. */
  patch<Kind extends keyof Kinds>(kind: Kind, name: string, patch: object, isDryRun = false): Promise<Kinds[Kind]> {
    return this.#call('PATCH', kind, `/${name}?fieldManager=${MANAGER}${isDryRun ? '&dryRun=All' : ''}`, patch);
  }

  /** Fails for a later resource with the same name. The pods of a StatefulSet stay. */
  async delete(
    kind: 'pods' | 'statefulsets',
    { name, uid }: { readonly name: string; readonly uid: string },
  ): Promise<void> {
    const propagationPolicy = kind === 'statefulsets' ? 'Orphan' : 'Background';
    await this.#call('DELETE', kind, `/${name}`, { preconditions: { uid }, propagationPolicy });
  }

  /** Leaves the fields that the operator has set without an owner. Otherwise a server-side apply of them would fail. */
  async disown<Kind extends keyof Kinds>(kind: Kind, { metadata }: Kinds[Kind]): Promise<void> {
    const { name, resourceVersion, managedFields: all = [] } = metadata;
    const managedFields = all.filter(({ manager }) => manager !== MANAGER);
    if (managedFields.length < all.length)
      await this.patch(kind, name, { metadata: { resourceVersion, managedFields } });
  }

  async #call<Body>(method: string, kind: keyof Kinds, rest: string, body?: object): Promise<Body> {
    const text = body ? JSON.stringify(body) : '';
    const headers = {
      // Node gives a DELETE no length, and the server would then miss its preconditions.
      'content-length': Buffer.byteLength(text),
      // The kubelet renews the token.
      authorization: `Bearer ${readFileSync('/etc/moldau/api/token', 'utf8')}`,
      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
    };
    const silent = ({ message }: Error): never => {
      throw new ApiError(0, `the API server does not answer (${message}): check operator.apiEgress`);
    };
    const url = `${this.#origin}/${GROUPS[kind]}/namespaces/${this.namespace}/${kind}${rest}`;
    const trust = { ca: readFileSync('/etc/moldau/api/ca.crt'), allowPartialTrustChain: true };
    const options = { method, headers, ...trust, signal: AbortSignal.timeout(TIMEOUT_MS) };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(url, options, resolve).on('error', reject).end(text);
    }).catch(silent);
    const answer = (await json(response).catch(silent)) as Body & { message: string };
    const { statusCode = 0 } = response;
    if (statusCode >= 300) throw new ApiError(statusCode, answer.message);
    return answer;
  }
}
