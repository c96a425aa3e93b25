/**
 * Releases that stand for several Kubernetes clusters. They share the control plane, but each has a machine of its own,
 * and that drops each connection to or from another machine's pods. Only the node ports lead in.
 */
import { randomUUID } from 'node:crypto';
import { cpSync } from 'node:fs';
import { present } from '@moldau/base';
import { initAuthority } from '@moldau/cli/authority';
import type { Cluster } from './cluster/cluster.ts';
import type { Version } from './cluster/images.ts';
import { type Machine, outsideName, POD_RANGE, SERVICE_RANGE } from './cluster/network.ts';
import { MOLDAU, Release, type Values } from './release.ts';

const CHAIN = 'SITE-BORDER';

export class Site {
  readonly release: Release;
  readonly machine: Machine;
  readonly host: string;
  readonly grpcPort: number;
  readonly kafkaPort: number;
  readonly #version: Version;

  constructor(cluster: Cluster, version: Version, name: string, index: number) {
    this.release = new Release(cluster, `${name}-${randomUUID().slice(0, 6)}`);
    this.machine = present(cluster.machines[index] ?? cluster.machines.at(-1), 'a machine');
    this.host = outsideName(this.machine);
    // The one control plane gives out each node port only once.
    this.kafkaPort = 31_000 + 100 * index;
    this.grpcPort = this.kafkaPort + 50;
    this.#version = version;
  }

  get bootstrap(): string {
    return `${this.host}:${this.grpcPort}`;
  }

  /** Installs or upgrades, with all pods on the site's machine. */
  deploy(...values: readonly Values[]): Promise<string> {
    const spec = { nodeSelector: { 'kubernetes.io/hostname': this.machine.name } };
    const small = { resources: { requests: { cpu: '100m' } } };
    return this.release.deploy(this.#version, ...values, {
      tls: { source: 'secrets' },
      external: { type: 'NodePort', port: this.kafkaPort },
      onePerMachine: false,
      adminPod: false,
      brokers: small,
      controllers: small,
      patches: [
        ...['StatefulSet', 'Deployment', 'Job'].map((kind) => ({ kind, merge: { spec: { template: { spec } } } })),
        { kind: 'Pod', merge: { spec } },
      ],
    });
  }

  /** Runs the command line outside, as the super user. */
  moldau(...argv: readonly string[]): Promise<string> {
    const { cluster, authority, namespace } = this.release;
    const tls = `ssl.keystore.location=${authority}/users/admin/keystore.pem\nssl.truststore.location=${authority}/ca.pem`;
    const file = cluster.hub.write(`${namespace}.properties`, `security.protocol=SSL\n${tls}\n`);
    return cluster.hub.run([...MOLDAU, '-b', this.bootstrap, '--command-config', file, ...argv]);
  }

  async list<Item>(...argv: readonly string[]): Promise<Item[]> {
    return JSON.parse(await this.moldau(...argv, '--output=json')).items;
  }

  /** Call it after each boot of the machine. The rules see a connection to a node port with the machine's address. */
  async closeBorder(): Promise<void> {
    const rules = [
      '*mangle',
      `:${CHAIN} - [0:0]`,
      `-A ${CHAIN} -d ${POD_RANGE},${SERVICE_RANGE} -j DROP`,
      `-A PREROUTING -i eth0 -p tcp --syn -j ${CHAIN}`,
      `-A POSTROUTING -o eth0 -p tcp --syn -j ${CHAIN}`,
      'COMMIT\n',
    ];
    await this.#onMachine(['iptables-restore', '--noflush'], rules.join('\n'));
  }

  /** Returns the number of packets that the border has dropped. */
  async dropped(): Promise<number> {
    const rules = await this.#onMachine(['iptables', '--table=mangle', '--list', CHAIN, '-nvx']);
    return [...rules.matchAll(/^ *(\d+) .*DROP/gm)].reduce((sum, [, packets]) => sum + Number(packets), 0);
  }

  async openBorder(): Promise<void> {
    await this.#onMachine(['iptables', '--table=mangle', '--flush', CHAIN]);
  }

  #onMachine(argv: readonly string[], input?: string): Promise<string> {
    return this.release.cluster.hub.run(['nsenter', `--net=/run/netns/${this.machine.name}`, ...argv], input);
  }
}

/** Gives the sites one authority, and each a namespace and a certificate with only its own names. */
export async function prepareSites(cluster: Cluster, sites: readonly Site[]): Promise<void> {
  const directory = cluster.hub.path('authorities', randomUUID());
  const nodes = sites.map(({ release, host }) => [...release.innerHosts, host].join());
  await initAuthority({ directory, nodes, users: ['metrics'] });
  for (const site of sites) {
    cpSync(directory, site.release.authority, { recursive: true });
    await site.release.createNamespace();
    await site.closeBorder();
  }
}
