/** An API server in memory, with the release `m` of three controllers and three brokers, and a policy of admission. */
import { type ApiRequest, type ApiResponse, Kubernetes } from '../../../deploy/chart/operator/kubernetes.mts';
import { ROLES } from '../../../deploy/chart/operator/view.mts';
import { DECLARED } from './views.ts';

type Fields = Readonly<Record<string, unknown>>;
type Resource = Fields & { readonly metadata: Fields };

const TIME = '2020-01-01T00:00:00Z';
const POD = { containers: [{ name: 'moldau', image: 'moldau' }] };
const CLAIM = { resources: { requests: { storage: '1Gi' } } };
const OWNERS = [{ manager: 'helm' }, { manager: 'moldau-operator' }];
export const DENIED = 'admission webhook "policy" denied the request';

export class ApiServer {
  readonly api: Kubernetes = new Kubernetes(
    { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: '1', NAME: 'm', NAMESPACE: 'n' },
    async (request) => this.interfere(request) ?? this.#serve(request),
  );
  /** The writes that have changed something, each as `METHOD KIND/NAME`, or as `POST KIND`. */
  readonly writes: string[] = [];
  /** Admission, which also sees dry runs. */
  refuses: (write: string) => boolean = () => false;
  /** Answers in place of the server, or throws like a network. */
  interfere: (request: ApiRequest) => ApiResponse | undefined = () => undefined;
  /** By `KIND/NAME`. */
  readonly #resources = new Map<string, Resource>();
  #version = 0;

  constructor() {
    const declaring = (value: object) => ({
      annotations: { 'operator.moldau/declared': JSON.stringify(value) },
      managedFields: OWNERS,
    });
    this.#add('configmaps/m-status', { metadata: {} });
    for (const role of ROLES) {
      this.#add(`poddisruptionbudgets/m-${role}`, {
        metadata: declaring({ maxUnavailable: 1 }),
        spec: { maxUnavailable: 1 },
      });
      this.#add(`statefulsets/m-${role}`, {
        metadata: declaring(DECLARED),
        spec: {
          replicas: 3,
          updateStrategy: { type: 'OnDelete' },
          template: { spec: POD },
          volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }],
        },
      });
      for (const name of [0, 1, 2].map((ordinal) => `m-${role}-${ordinal}`)) {
        this.#add(`persistentvolumeclaims/data-${name}`, { metadata: {}, spec: CLAIM, status: { phase: 'Bound' } });
        this.#add(`pods/${name}`, {
          metadata: { labels: { 'controller-revision-hash': 'new' } },
          spec: POD,
          status: { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: TIME }] },
        });
      }
    }
  }

  get(path: string): Resource | undefined {
    return this.#resources.get(path);
  }

  /** Applies a merge patch, past admission. Volumes grow at once. */
  patch(path: string, patch: Fields): void {
    const changed = merged(merged(this.get(path), patch), { metadata: { resourceVersion: String(++this.#version) } });
    const { spec } = changed as { spec?: Partial<typeof CLAIM> };
    const grown = spec?.resources ? merged(changed, { status: { capacity: spec.resources.requests } }) : changed;
    this.#resources.set(path, grown as Resource);
  }

  #add(path: string, resource: Resource): void {
    const [kind, name] = path.split('/');
    const status = { observedGeneration: 1, currentRevision: 'new', updateRevision: 'new' };
    this.patch(path, resource);
    this.patch(path, {
      metadata: { name, uid: `uid-${this.#version}`, generation: 1, creationTimestamp: TIME },
      ...(kind === 'statefulsets' && { status }),
    });
  }

  #serve({ method, url, body }: ApiRequest): ApiResponse {
    const { pathname, searchParams } = new URL(url);
    const target = pathname.replace(/.*\/namespaces\/n\//, '');
    if (method === 'GET' && !target.includes('/')) {
      const items = [...this.#resources].flatMap(([path, each]) => (path.startsWith(`${target}/`) ? each : []));
      return reply(200, { items });
    }
    const sent = JSON.parse(body || '{}');
    const path = method === 'POST' ? `${target}/${sent.metadata.name ?? this.#version}` : target.replace('/scale', '');
    const stored = this.get(path);
    if (method !== 'POST' && stored === undefined) return reply(404, { message: `${path} not found` });
    if (method === 'GET') return reply(200, stored);
    const { uid, resourceVersion } = stored?.metadata ?? {};
    if (
      (sent.preconditions?.uid ?? uid) !== uid ||
      (sent.metadata?.resourceVersion ?? resourceVersion) !== resourceVersion
    )
      return reply(409, { message: 'the object has been modified' });
    // As in Kubernetes, admission comes before the check of the name, and a DELETE with a body has its options there.
    if (this.refuses(`${method} ${target}`)) return reply(400, { message: DENIED });
    if (method === 'POST' && stored !== undefined) return reply(409, { message: `${path} already exists` });
    if (method === 'DELETE' ? sent.dryRun?.includes('All') : searchParams.has('dryRun'))
      return reply(200, stored ?? sent);
    this.writes.push(`${method} ${target}`);
    if (method === 'DELETE') this.#resources.delete(path);
    else if (method === 'POST') this.#add(path, sent);
    else this.patch(path, sent);
    return reply(200, this.get(path) ?? stored);
  }
}

function reply(status: number, body: unknown): ApiResponse {
  return { status, body: JSON.stringify(body) };
}

/** RFC 7386. */
function merged(target: unknown, patch: unknown): unknown {
  if (typeof patch !== 'object' || patch === null || Array.isArray(patch)) return patch;
  const result = new Map(Object.entries(target ?? {}));
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) result.delete(name);
    else result.set(name, merged(result.get(name), value));
  }
  return Object.fromEntries(result);
}
