/**
 * The servers of a machine. None lowers its OOM score or raises a hard limit, which build machines do not allow even to
 * root.
 */
import path from 'node:path';
import { bootGuest } from './guest.ts';
import { flags, type Hub } from './hub.ts';
import { PAUSE_IMAGE } from './images.ts';
import { HUB_ADDRESS, type Machine, POD_RANGE, plugIn } from './network.ts';
import { CNI_PLUGINS } from './programs.ts';

export async function bootMachine(hub: Hub, machine: Machine, all: readonly Machine[]): Promise<void> {
  const { name, address, zone } = machine;
  const containerd = flags({ config: hub.write(`${name}/containerd.toml`, containerdConfig(hub, machine)) });
  const kubelet = flags({
    config: hub.write(
      `${name}/kubelet.json`,
      kubeletConfig(hub, machine, Number(await hub.run(['sh', '-c', 'ulimit -Hn']))),
    ),
    kubeconfig: hub.path(`pki/${name}.conf`),
    'node-ip': address,
    'node-labels': `topology.kubernetes.io/zone=${zone}`,
    'housekeeping-interval': '60s',
  });
  const proxy = flags({
    kubeconfig: hub.path('pki/admin.conf'),
    'proxy-mode': 'iptables',
    'cluster-cidr': POD_RANGE,
    // The size of this table is that of the whole computer.
    'conntrack-max-per-core': 0,
    'oom-score-adj': 0,
  });
  await bootGuest(hub, {
    name,
    connect: () => plugIn(hub, machine, all),
    servers: [
      { argv: ['containerd', ...containerd], socket: socketOf(hub, machine) },
      { argv: ['kubelet', ...kubelet] },
      { argv: ['kube-proxy', ...proxy] },
    ],
  });
}

/** Gives a machine the images in an archive of `docker save`. */
export async function importImages(hub: Hub, machine: Machine, archive: string): Promise<void> {
  await hub.run(['ctr', `--address=${socketOf(hub, machine)}`, '--namespace=k8s.io', 'images', 'import', archive]);
}

function socketOf(hub: Hub, { name }: Machine): string {
  return hub.path(name, 'containerd.sock');
}

function containerdConfig(hub: Hub, machine: Machine): string {
  const ipam = { type: 'host-local', ranges: [[{ subnet: machine.podRange }]] };
  const network = hub.write(`${machine.name}/cni/pods.conflist`, {
    cniVersion: '1.0.0',
    name: 'pods',
    plugins: [{ type: 'bridge', bridge: 'cni0', isDefaultGateway: true, hairpinMode: true, ipam }],
  });
  const unused = ['internal.v1.opt', ...['aufs', 'btrfs', 'devmapper', 'zfs'].map((name) => `snapshotter.v1.${name}`)];
  return `version = 2
disabled_plugins = ${JSON.stringify(unused.map((name) => `io.containerd.${name}`))}
[grpc]
address = "${socketOf(hub, machine)}"
[plugins."io.containerd.snapshotter.v1.overlayfs"]
root_path = "${hub.path('memory', machine.name)}"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${PAUSE_IMAGE}"
restrict_oom_score_adj = true
disable_apparmor = true
disable_hugetlb_controller = true
cni = { bin_dir = "${CNI_PLUGINS}", conf_dir = "${path.dirname(network)}" }
`;
}

function kubeletConfig(hub: Hub, machine: Machine, maxOpenFiles: number): object {
  return {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    address: machine.address,
    tlsCertFile: hub.path(`pki/${machine.name}.crt`),
    tlsPrivateKeyFile: hub.path(`pki/${machine.name}.key`),
    authentication: { x509: { clientCAFile: hub.path('pki/ca.crt') } },
    containerRuntimeEndpoint: `unix://${socketOf(hub, machine)}`,
    cgroupDriver: 'cgroupfs',
    clusterDomain: 'cluster.local',
    clusterDNS: [HUB_ADDRESS],
    resolvConf: '',
    volumePluginDir: '/var/lib/kubelet/volume-plugins',
    protectKernelDefaults: true,
    oomScoreAdj: 0,
    maxOpenFiles,
    failSwapOn: false,
    // A changed secret reaches its pods after this time. The default is a minute.
    syncFrequency: '10s',
    // Disk and memory are those of the whole computer, and a deleted image cannot be pulled again.
    evictionHard: { 'memory.available': '0%' },
    imageGCHighThresholdPercent: 100,
    localStorageCapacityIsolation: false,
  };
}
