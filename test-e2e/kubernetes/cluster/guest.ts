/** A guest is a computer within the hub, with its own network, mounts, processes, cgroups and folder. */
import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { until } from '../../support/until.ts';
import { below, createCgroups, removeCgroups } from './cgroups.ts';
import type { GuestPlan, Server } from './guest-init.ts';
import type { Hub } from './hub.ts';

/** Joins the cgroups before `--`, and becomes the command after it. */
const JOIN = 'set -e; while [ "$1" != -- ]; do echo 0 >"$1/cgroup.procs"; shift; done; shift; exec "$@"';
const UNSHARE = 'unshare --mount --pid --uts --ipc --cgroup --fork --kill-child --mount-proc'.split(' ');

export interface Guest {
  readonly name: string;
  readonly servers: readonly Server[];
  /** Sets up the network namespace, which has the guest's name. */
  connect?(): Promise<void>;
}

/** Resolves when the sockets of the servers exist. */
export async function bootGuest(hub: Hub, { name, servers, connect }: Guest): Promise<void> {
  const sockets = servers.flatMap(({ socket }) => socket ?? []);
  for (const socket of sockets) rmSync(socket, { force: true });
  await hub.run(['ip', 'netns', 'add', name]);
  await connect?.();
  const cgroups = below(hub.cgroups, name);
  createCgroups(cgroups);
  const plan: GuestPlan = { name, servers, folder: hub.path(name), hierarchies: cgroups.map((one) => one.hierarchy) };
  await hub.serve(name, [
    ...['sh', '-c', JOIN, 'sh', ...cgroups.map(({ folder }) => folder), '--'],
    ...['nsenter', `--net=/run/netns/${name}`, ...UNSHARE, 'tini-static', '--'],
    ...['node', path.join(import.meta.dirname, 'guest-init.ts'), hub.write(`${name}/plan.json`, plan)],
  ]);
  await until(`the servers of ${name} listen`, () => sockets.every((socket) => existsSync(socket)));
}

/** Kills all processes of a guest at once. Its folder stays. */
export async function killGuest(hub: Hub, name: string): Promise<void> {
  await hub.signal(name, 'SIGKILL');
  await until(`the processes of ${name} have ended`, () => removeCgroups(below(hub.cgroups, name)));
  await hub.run(['ip', 'netns', 'delete', name]);
}
