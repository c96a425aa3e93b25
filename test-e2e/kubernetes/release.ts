import path from 'node:path';
import { initAuthority } from '@moldau/cli/authority';
import { tlsSecret } from '../chart/secrets.ts';
import type { Cluster } from './cluster/cluster.ts';
import { eventually, WAIT_SECONDS } from './cluster/eventually.ts';
import type { Version } from './cluster/images.ts';

/** Three controllers and three brokers in three zones, with TLS, logins and ACLs. */
export const LOCKED: string = path.join(import.meta.dirname, 'values.yaml');
/** The secret `moldau-passwords`. */
export const PASSWORDS = { load: 'under load', checkout: 'pass "word" $1', billing: 'another' } as const;
export const TIMEOUT: string = `--timeout=${WAIT_SECONDS}s`;

/** The path of a file of values, or the values themselves. */
export type Values = string | object;

/** What the tests read of a pod. */
export interface Pod {
  readonly metadata: { readonly name: string; readonly uid: string; readonly deletionTimestamp?: string };
  readonly spec: { readonly nodeName?: string; readonly containers: readonly { readonly image: string }[] };
  readonly status: {
    readonly podIP?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly containerStatuses?: readonly { readonly restartCount: number }[];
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

  /** Creates the namespace, with the secrets that `tls.source: secrets` and {@link LOCKED} need. */
  async prepare(): Promise<void> {
    const { namespace, host } = this;
    await this.cluster.createNamespace(namespace);
    const pods = ['broker', 'controller'].map((role) => `*.moldau-${role}.${namespace}.svc.cluster.local`);
    const hosts = [host, 'moldau', `moldau.${namespace}`, `moldau.${namespace}.svc`, ...pods];
    await initAuthority({ directory: this.authority, nodes: [hosts.join()], users: ['metrics'] });
    await this.setSecret('moldau-nodes-tls', this.certificate(`nodes/${host}`));
    for (const user of ['admin', 'metrics'])
      await this.setSecret(`moldau-${user}-tls`, this.certificate(`users/${user}`));
    await this.setSecret('moldau-passwords', PASSWORDS);
  }

  /** Returns the files of a TLS secret, for a folder of the authority such as `users/admin`. */
  certificate(holder: string): ReturnType<typeof tlsSecret> {
    return tlsSecret({ folder: path.join(this.authority, holder) });
  }

  async setSecret(name: string, stringData: Readonly<Record<string, string>>): Promise<void> {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: this.namespace }, stringData };
    await this.cluster.hub.run(['kubectl', 'apply', '--server-side', '--filename=-'], JSON.stringify(secret));
  }

  /** Installs or upgrades. Later values override earlier ones. helm waits for the job, but not for the pods. */
  deploy({ chart, image }: Version, ...values: readonly Values[]): Promise<string> {
    const files = [...values, { image }].map((one, index) =>
      typeof one === 'string' ? one : this.cluster.hub.write(`values/${this.namespace}-${index}.json`, one),
    );
    return this.helm('upgrade', '--install', 'moldau', chart, TIMEOUT, ...files.map((file) => `--values=${file}`));
  }

  /** Waits until all rollouts have ended, and all nodes are ready. */
  async settle(): Promise<void> {
    await this.kubectl('rollout', 'status', 'statefulsets,deployments', TIMEOUT);
    await eventually('all nodes are ready', async () => (await this.nodes()).every(isReady));
  }

  /** Returns the pods of brokers and controllers, sorted by name. */
  async nodes(): Promise<Pod[]> {
    const { items }: { items: Pod[] } = JSON.parse(await this.kubectl('get', 'pods', '--output=json'));
    return items.filter(({ metadata }) => /^moldau-(broker|controller)-\d+$/.test(metadata.name));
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

export function isReady({ metadata, status }: Pod): boolean {
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  return metadata.deletionTimestamp === undefined && ready?.status === 'True';
}
