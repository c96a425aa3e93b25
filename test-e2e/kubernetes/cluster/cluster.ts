/**
 * The tests run real kubelets, because stand-ins hide faults in hooks, budgets, rollouts, DNS and volumes. The kubelets
 * run in namespaces without a link to the outside. kind, k3s and minikube would need images from a registry, and change
 * the network of the computer. Programs that come only as images, such as cert-manager, are therefore not tested.
 */
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { ROOT } from '../../deploy/containers/site.ts';
import { ownCgroups } from './cgroups.ts';
import { startControlPlane } from './control-plane.ts';
import { eventually } from './eventually.ts';
import { killGuest } from './guest.ts';
import { Hub } from './hub.ts';
import { buildCheckout, buildCommit, type Version } from './images.ts';
import { bootMachine, importImages } from './machine.ts';
import { createNetwork, type Machine, planMachines, unplug } from './network.ts';

/** What outlasts a cluster: figures, and the logs of failures. */
export const OUTPUT: string = path.join(ROOT, 'dist/kubernetes');
/** A link to the folder of the cluster that `npm run kubernetes -- up` keeps. */
export const KEPT: string = path.join(OUTPUT, 'kept');

/** Enough for the claims of one release, and for those that replace them. */
const VOLUMES_PER_MACHINE = 6;

/** Returns why this computer cannot run a cluster, if it cannot. */
export function whyNoCluster(): string | undefined {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return 'kubelets need root on Linux';
  if (!ownCgroups().some(({ hierarchy }) => hierarchy === 'memory')) {
    return 'kubelets need cgroups of version 1 here: use a virtual machine with systemd.unified_cgroup_hierarchy=0';
  }
  const { status } = spawnSync('unshare', ['--net', '--mount', '--pid', '--cgroup', '--fork', 'true']);
  return status === 0 ? undefined : 'kubelets need namespaces, which this computer forbids';
}

/** Kubernetes with real kubelets, inside namespaces of this computer. Its machines are in the zones a, b and c. */
export class Cluster {
  readonly hub: Hub;
  readonly machines: readonly Machine[];

  private constructor(hub: Hub, machines: readonly Machine[]) {
    this.hub = hub;
    this.machines = machines;
  }

  /** Starts a cluster without images. It ends with `hub.close()`, or with this process. */
  static async start(machineCount: number): Promise<Cluster> {
    const [hub, machines] = [await Hub.open(), planMachines(machineCount)];
    const cluster = new Cluster(hub, machines);
    try {
      hub.write('machines.json', machines);
      await createNetwork(hub, machines);
      await startControlPlane(hub, machines);
      await cluster.powerOn(machines);
      await cluster.create({
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'local', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
        provisioner: 'kubernetes.io/no-provisioner',
        volumeBindingMode: 'WaitForFirstConsumer',
        // The API then accepts larger claims. The volumes are larger than any claim from the start.
        allowVolumeExpansion: true,
      });
      return cluster;
    } catch (cause) {
      const logs = path.join(OUTPUT, 'start');
      cpSync(hub.path('logs'), logs, { recursive: true });
      await hub.close();
      throw new Error(`the cluster did not start; its logs are in ${logs}`, { cause });
    }
  }

  /** Joins the kept cluster, if there is one. `hub.close()` does not end it. */
  static kept(): Cluster | undefined {
    if (!existsSync(KEPT)) return undefined;
    const hub = new Hub(realpathSync(KEPT));
    return new Cluster(hub, JSON.parse(readFileSync(hub.path('machines.json'), 'utf8')));
  }

  /** Gives all machines the image of a commit, or else of this checkout. */
  async load(commit?: string): Promise<Version> {
    const { hub } = this;
    const version = await (commit === undefined ? buildCheckout(hub) : buildCommit(hub, commit));
    const mark = `loaded/${version.image.tag}`;
    if (existsSync(hub.path(mark))) return version;
    await Promise.all(this.machines.map((machine) => importImages(hub, machine, version.archive)));
    hub.write(mark, '');
    return version;
  }

  /** Creates resources. */
  async create(...items: readonly object[]): Promise<void> {
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    await this.hub.run(['kubectl', 'create', '--validate=false', '--filename=-'], list);
  }

  /** Creates a namespace that enforces the restricted Pod Security Standard, and empty volumes for its claims. */
  async createNamespace(name: string): Promise<void> {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    const volumes = this.machines.flatMap((one) =>
      Array.from({ length: VOLUMES_PER_MACHINE }, () => this.#volume(one)),
    );
    await this.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } }, ...volumes);
  }

  /** The machines go silent, and all their processes die. Their disks stay, with what was not yet flushed. */
  async powerOff(machines: readonly Machine[]): Promise<void> {
    await Promise.all(machines.map((machine) => unplug(this.hub, machine)));
    await Promise.all(machines.map(({ name }) => killGuest(this.hub, name)));
  }

  /** Gives a machine that is off new disks at the paths of the old ones. */
  emptyDisks({ name }: Machine): void {
    for (const folder of globSync(this.hub.path(name, 'volumes', '*'))) {
      rmSync(folder, { recursive: true });
      formatDisk(folder);
    }
  }

  async powerOn(machines: readonly Machine[]): Promise<void> {
    await Promise.all(machines.map((machine) => bootMachine(this.hub, machine, this.machines)));
    const ready = ['kubectl', 'wait', '--for=condition=Ready', ...machines.map(({ name }) => `node/${name}`)];
    await eventually('the machines are ready', () => this.hub.succeeds(ready));
  }

  /** Unlike a hostPath, a local volume gets the pod's fsGroup. */
  #volume(machine: Machine): object {
    const name = `${machine.name}-${randomUUID().slice(0, 8)}`;
    const folder = this.hub.path(machine.name, 'volumes', name);
    formatDisk(folder);
    const here = { key: 'kubernetes.io/hostname', operator: 'In', values: [machine.name] };
    return {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name },
      spec: {
        storageClassName: 'local',
        capacity: { storage: '1Ti' },
        accessModes: ['ReadWriteOnce'],
        local: { path: folder },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [here] }] } },
      },
    };
  }
}

function formatDisk(folder: string): void {
  mkdirSync(folder, { recursive: true });
  // As on a new ext4 disk.
  mkdirSync(path.join(folder, 'lost+found'), { mode: 0o700 });
}
