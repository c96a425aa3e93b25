import type { ResourceList } from './shapes/resource.ts';

type Segment = string | number;

/** The names of collections in paths, and in the resource names of Confluent's API. */
const IN_RESOURCE_NAME: ReadonlyMap<Segment, string> = new Map([
  ['brokers', 'broker'],
  ['broker-configs', 'broker-config'],
  ['configs', 'config'],
  ['topics', 'topic'],
  ['partitions', 'partition'],
  ['replicas', 'replica'],
  ['consumer-groups', 'consumer-group'],
  ['consumers', 'consumer'],
  ['assignments', 'assignment'],
  ['lags', 'lag'],
  ['users', 'user'],
  ['transactions', 'transaction'],
]);

/** Makes the fields by which resources name themselves and each other. */
export class Links {
  readonly clusterId: string;
  readonly #clusterUrl: string;
  readonly #requestUrl: string;

  /** @param requestUrl has `/v3/clusters` in its path, below any prefix */
  constructor(requestUrl: string, clusterId: string) {
    this.clusterId = clusterId;
    this.#requestUrl = requestUrl;
    this.#clusterUrl = `${requestUrl.slice(0, requestUrl.indexOf('/v3/clusters'))}/v3/clusters/${clusterId}`;
  }

  url(path: readonly Segment[]): string {
    // A lone surrogate would make the encoding throw.
    const segments = path.map((segment) => encodeURIComponent(Buffer.from(String(segment)).toString()));
    return [this.#clusterUrl, ...segments].join('/');
  }

  to(...path: readonly Segment[]): { related: string } {
    return { related: this.url(path) };
  }

  /** @param path collections and names in turn */
  resource(kind: string, ...path: readonly Segment[]) {
    const parts = path.map((each, at) => (at % 2 === 0 ? `/${IN_RESOURCE_NAME.get(each) ?? each}` : `=${each}`));
    const metadata = { self: this.url(path), resource_name: `crn:///kafka=${this.clusterId}${parts.join('')}` };
    return { kind: `Kafka${kind}`, metadata, cluster_id: this.clusterId };
  }

  list<Item>(kind: string, data: Item[]): ResourceList<Item> {
    return { kind: `Kafka${kind}List`, metadata: { self: this.#requestUrl, next: null }, data };
  }
}
