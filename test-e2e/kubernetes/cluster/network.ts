/** The network of a cluster. Its addresses exist only in the hub, and nothing has a default route. */
import type { Hub } from './hub.ts';

export const HUB_ADDRESS = '10.77.0.1';
export const POD_RANGE = '10.78.0.0/16';
export const SERVICE_RANGE = '10.79.0.0/24';
export const API_SERVICE_ADDRESS = '10.79.0.1';

/** What Kubernetes calls a node. Here a node is a broker or a controller. */
export interface Machine {
  readonly name: string;
  readonly zone: string;
  readonly address: string;
  readonly podRange: string;
}

/** Returns machine-1 in the zone a, machine-2 in b, machine-3 in c, machine-4 in a, and so on. */
export function planMachines(count: number): Machine[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `machine-${index + 1}`,
    zone: 'abc'.charAt(index % 3),
    address: `10.77.0.${index + 11}`,
    podRange: `10.78.${index + 1}.0/24`,
  }));
}

/** Returns the name of a machine in the cluster's DNS, for its node ports. */
export function outsideName({ name }: Machine): string {
  return `${name}.outside.test`;
}

/** Makes the bridge. */
export async function createNetwork(hub: Hub, machines: readonly Machine[]): Promise<void> {
  await ip(hub, [
    'link add hub0 address 02:00:00:00:00:01 type bridge',
    `address add ${HUB_ADDRESS}/24 dev hub0`,
    'link set hub0 up',
    ...machines.map(routeToPods),
  ]);
  await hub.run(['sysctl', '--write', 'net.bridge.bridge-nf-call-iptables=0']);
  await hub.run(['mount', '--bind', hub.write('resolv.conf', `nameserver ${HUB_ADDRESS}\n`), '/etc/resolv.conf']);
}

/** Connects the network namespace of a machine to the bridge. */
export async function plugIn(hub: Hub, { name, address }: Machine, all: readonly Machine[]): Promise<void> {
  // A machine keeps its hardware address, which the others remember.
  const hardware = `02:00:00:00:00:${address.split('.').at(-1)}`;
  await ip(hub, [
    `link add ${name} type veth peer name eth0 address ${hardware} netns ${name}`,
    `link set ${name} master hub0 up`,
    `route add ${routeToServices(address)}`,
  ]);
  const inside = ['nsenter', `--net=/run/netns/${name}`];
  const routes = [
    ...all.filter((other) => other.name !== name).map(routeToPods),
    `route add ${SERVICE_RANGE} dev eth0`,
  ];
  await ip(hub, [`address add ${address}/24 dev eth0`, 'link set eth0 up', ...routes], inside);
  await hub.run([...inside, 'sysctl', '--write', 'net.ipv4.ip_forward=1', 'net.bridge.bridge-nf-call-iptables=1']);
}

export async function unplug(hub: Hub, { name, address }: Machine): Promise<void> {
  await ip(hub, [`link delete ${name}`, `route delete ${routeToServices(address)}`]);
}

/** The hub reaches services through the kube-proxy of the first machine that is plugged in. */
function routeToServices(address: string): string {
  return `${SERVICE_RANGE} via ${address} metric ${address.split('.').at(-1)}`;
}

function routeToPods({ podRange, address }: Machine): string {
  return `route add ${podRange} via ${address}`;
}

function ip(hub: Hub, commands: readonly string[], entry: readonly string[] = []): Promise<string> {
  return hub.run([...entry, 'ip', '-batch', '-'], `${commands.join('\n')}\n`);
}
