import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { initAuthority } from '@moldau/cli/authority';
import { tlsSecret } from '../deploy/chart/secrets.ts';
import { ROOT } from '../deploy/containers/site.ts';
import type { Cluster } from './cluster/cluster.ts';
import { eventually, WAIT_SECONDS } from './cluster/eventually.ts';
import type { Version } from './cluster/images.ts';
import { readPodLogs } from './cluster/pod-logs.ts';

/** Three controllers and three brokers in three zones, with TLS, logins and ACLs. */
export const LOCKED: string = path.join(import.meta.dirname, 'values.yaml');
/** The secret `moldau-passwords`. */
export const PASSWORDS = { load: 'under load', checkout: 'pass "word" $1', billing: 'another' } as const;
/** The command line, for programs of the hub. The build of the image has built it. */
export const MOLDAU: readonly string[] = ['node', path.join(ROOT, 'lib/moldau.js')];
export const TIMEOUT: string = `--timeout=${WAIT_SECONDS}s`;
/** Up to eight nodes restart in turn, and DNS may hide each for 30 s. */
const ROLLOUT_SECONDS = 590;

/** The path of a file of values, or the values themselves. */
export type Values = string | object;

/** What the tests read of a pod. */
export interface Pod {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly creationTimestamp: string;
    readonly deletionTimestamp?: string;
  };
  readonly spec: { readonly nodeName?: string; readonly containers: readonly { readonly image: string }[] };
  readonly status: {
    readonly podIP?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly containerStatuses?: readonly { readonly name: string; readonly restartCount: number }[];
  };
}

/** The release `moldau` in one namespace. Each command resolves with its output, and throws StepError if it fails. */
export class Release {
  readonly cluster: Cluster;
  readonly namespace: string;
  /** The name for the first connection of clients. */
  readonly host: string;
  /** The folder of `moldau security init`. */
  readonly authority: string;

  constructor(cluster: Cluster, namespace: string) {
    this.cluster = cluster;
    this.namespace = namespace;
    this.host = `moldau.${namespace}.svc.cluster.local`;
    this.authority = cluster.hub.path('authorities', namespace);
  }

  /** Prepares a namespace with a new name, so that a kept cluster can run a test again. */
  static async create(cluster: Cluster): Promise<Release> {
    const release = new Release(cluster, `test-${randomUUID().slice(0, 6)}`);
    await release.prepare();
    return release;
  }

  /** Creates the namespace, with the secrets that `tls.source: secrets` and {@link LOCKED} need. */
  async prepare(): Promise<void> {
    await initAuthority({ directory: this.authority, nodes: [this.innerHosts.join()], users: ['metrics'] });
    await this.createNamespace();
  }

  /** The same with an authority that exists. */
  async createNamespace(): Promise<void> {
    const { namespace, host } = this;
    await this.cluster.createNamespace(namespace);
    await this.setSecret('moldau-nodes-tls', this.certificate(`nodes/${host}`));
    for (const user of ['admin', 'metrics'])
      await this.setSecret(`moldau-${user}-tls`, this.certificate(`users/${user}`));
    await this.setSecret('moldau-passwords', PASSWORDS);
  }

  /** The names of the nodes within Kubernetes. */
  get innerHosts(): string[] {
    const { namespace, host } = this;
    const pods = ['broker', 'controller'].map((role) => `*.moldau-${role}.${namespace}.svc.cluster.local`);
    return [host, 'moldau', `moldau.${namespace}`, `moldau.${namespace}.svc`, ...pods];
  }

  /** Returns the files of a TLS secret, for a folder of the authority such as `users/admin`. */
  certificate(holder: string): ReturnType<typeof tlsSecret> {
    return tlsSecret({ folder: path.join(this.authority, holder) });
  }

  async setSecret(name: string, stringData: Readonly<Record<string, string>>): Promise<void> {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: this.namespace }, stringData };
    await this.cluster.hub.run(['kubectl', 'apply', '--server-side', '--filename=-'], JSON.stringify(secret));
  }

  /** Installs or upgrades. Later values override earlier ones. helm waits for the jobs, but not for the pods. */
  deploy(version: Version, ...values: readonly Values[]): Promise<string> {
    return this.helm('upgrade', '--install', TIMEOUT, ...this.chartArguments(version, values));
  }

  /** Returns the name, the chart and the values, for `helm upgrade` or `helm template`. */
  chartArguments({ chart, image }: Version, values: readonly Values[]): string[] {
    const files = [{ image }, ...values].map((one, index) =>
      typeof one === 'string' ? one : this.cluster.hub.write(`values/${this.namespace}-${index}.json`, one),
    );
    return ['moldau', chart, ...files.map((file) => `--values=${file}`)];
  }

  /** Waits until all rollouts have ended, and all nodes are ready. */
  async settle(): Promise<void> {
    await this.rolledOut();
    await this.kubectl('rollout', 'status', 'deployments', TIMEOUT);
  }

  /** The same for the nodes alone, also with a chart that has no operator. */
  async rolledOut(): Promise<void> {
    const operator = await this.kubectl('get', 'deployment/moldau-operator', '--ignore-not-found', '--output=name');
    const rollout = () =>
      this.kubectl('rollout', 'status', operator.trim() || 'statefulsets', `--timeout=${ROLLOUT_SECONDS}s`);
    await rollout();
    await eventually('all nodes are ready', async () => (await this.nodes()).every(isReady));
    await rollout();
  }

  /** Waits until a field of the operator's status matches. */
  untilStatus(field: 'message' | 'evictions' | 'metadataVersion', pattern: RegExp): Promise<void> {
    return eventually(`the status says ${pattern}`, async () =>
      pattern.test(await this.kubectl('get', 'configmap/moldau-status', `--output=jsonpath={.data.${field}}`)),
    );
  }

  async revision(): Promise<string> {
    return String(JSON.parse(await this.helm('get', 'metadata', 'moldau', '--output=json')).revision);
  }

  /** Returns the pods of brokers and controllers, sorted by name. */
  async nodes(): Promise<Pod[]> {
    const { items }: { items: Pod[] } = JSON.parse(await this.kubectl('get', 'pods', '--output=json'));
    return items.filter(({ metadata }) => /^moldau-(broker|controller)-\d+$/.test(metadata.name));
  }

  async pod(name: string): Promise<Pod> {
    return JSON.parse(await this.kubectl('get', 'pod', name, '--output=json'));
  }

  zoneOf({ spec }: Pod): string | undefined {
    return this.cluster.machines.find(({ name }) => name === spec.nodeName)?.zone;
  }

  /** Returns a text for each node that changes when the node starts again. */
  async processes(): Promise<string[]> {
    return (await this.nodes()).map(({ metadata: { name, uid }, status }) => {
      return `${name} ${uid} ${status.containerStatuses?.find((one) => one.name === 'moldau')?.restartCount}`;
    });
  }

  /** Returns the output of each container of the pods that match a pattern, also of those that were deleted. */
  logs(pods: string): string[] {
    return readPodLogs(this.cluster.hub, `${this.namespace}_${pods}`);
  }

  /** Ends all pods without waiting for their hooks. */
  async remove(): Promise<void> {
    // A kubelet does not shorten a hook that has begun, so helm must not delete the pods first.
    await this.kubectl('delete', 'statefulsets', '--all', '--cascade=orphan');
    await this.helm('uninstall', 'moldau', '--ignore-not-found', '--no-hooks');
    // helm knows nothing of a release that was only rendered.
    await this.kubectl('delete', 'deployments,jobs', '--all');
    await this.kubectl('delete', 'pods', '--all', '--now', TIMEOUT);
  }

  /** Returns the items that a command of {@link moldau} lists. */
  async list<Item>(...argv: readonly string[]): Promise<Item[]> {
    return JSON.parse(await this.moldau(...argv, '--output=json')).items;
  }

  kubectl(...argv: readonly string[]): Promise<string> {
    return this.cluster.hub.run(['kubectl', `--namespace=${this.namespace}`, ...argv]);
  }

  helm(...argv: readonly string[]): Promise<string> {
    return this.cluster.hub.run(['helm', `--namespace=${this.namespace}`, ...argv]);
  }

  /** Runs the command line in the admin pod, like the alias of the guide. */
  moldau(...argv: readonly string[]): Promise<string> {
    const command = ['moldau', '--command-config', '/etc/moldau/chart/client.properties'];
    return this.kubectl('exec', 'deploy/moldau-admin', '--', ...command, ...argv);
  }
}

function isReady({ metadata, status }: Pod): boolean {
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  return metadata.deletionTimestamp === undefined && ready?.status === 'True';
}
