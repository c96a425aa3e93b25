/**
 * Nodes as processes, each in a network namespace of its name. This runs inside the sandbox, which routes between the
 * namespaces. All state is in the kernel and in files, so that each step can be a process of its own.
 */
import { execFile, spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import type { ClusterNode, Nodes } from '@moldau/chaos';
import { until } from '../../support/until.ts';
import { NODES, ROOT } from './site.ts';

/** Namespace of the clients inside. */
export const CLIENTS = 'clients';

const ALL: readonly ClusterNode[] = NODES.map((name) => {
  const id = Number(name.split('-')[1]);
  return { name, role: name.startsWith('broker') ? 'broker' : 'controller', id, zone: 'abc'[(id % 10) - 1] };
});
const CONTROLLERS = ALL.filter(({ role }) => role === 'controller');
/** In the private range, and reachable only within the sandbox. */
const ROUTER = '10.77.0.1';

const ip = async (words: string): Promise<string> => (await promisify(execFile)('ip', words.split(' '))).stdout;

/** The third byte of a node's address is its datacenter. */
export function addressOf(name: string): string {
  const id = ALL.find((node) => node.name === name)?.id;
  return id === undefined ? '10.77.0.2' : `10.77.${id % 10}.${id}`;
}

export async function makeNetwork(): Promise<void> {
  await ip(`address add ${ROUTER}/32 dev lo`);
  for (const name of [...NODES, CLIENTS]) {
    await ip(`netns add ${name}`);
    await ip(`link add ${name} up type veth peer name eth0 netns ${name}`);
    await ip(`route add ${addressOf(name)} dev ${name} src ${ROUTER}`);
    for (const words of ['link set lo up', 'link set eth0 up', `address add ${addressOf(name)}/32 dev eth0`])
      await ip(`-n ${name} ${words}`);
    await ip(`-n ${name} route add default via ${ROUTER} dev eth0 onlink`);
  }
}

/** `command` is the file of the version that `start` runs. */
export function namespaceNodes(directory: string, command: string = path.join(ROOT, 'lib/moldau.js')): Nodes {
  const pidsOf = async (name: string): Promise<number[]> =>
    (await ip(`netns pids ${name}`)).split('\n').filter(Boolean).map(Number);
  const send = (signal: NodeJS.Signals) => async (name: string) => {
    for (const pid of await pidsOf(name)) process.kill(pid, signal);
  };
  const end = (signal: NodeJS.Signals) => async (name: string) => {
    await send(signal)(name);
    await until(`${name} has ended`, async () => (await pidsOf(name)).length === 0);
  };
  const rules: string[] = [];
  return {
    all: ALL,
    whereIs: (name) => addressOf(name),
    kill: end('SIGKILL'),
    stop: end('SIGTERM'),
    start: async (name) => start(name, { directory, command }),
    untilReady: (name) => until(`${name} is ready`, () => isReady(name)),
    freeze: send('SIGSTOP'),
    thaw: send('SIGCONT'),
    wipe: async (name) => rmSync(path.join(directory, name), { recursive: true }),
    disconnect: async (names) => {
      for (const one of names.map(addressOf)) {
        for (const other of [...NODES, CLIENTS].filter((name) => !names.includes(name)).map(addressOf)) {
          for (const rule of [`from ${one} to ${other} blackhole`, `from ${other} to ${one} blackhole`]) {
            await ip(`rule add ${rule}`);
            rules.push(rule);
          }
        }
      }
    },
    reconnect: async () => {
      for (const rule of rules.splice(0)) await ip(`rule delete ${rule}`);
    },
  };
}

function start(name: string, { directory, command }: { readonly directory: string; readonly command: string }): void {
  const [node, address, data] = [ALL.find((each) => each.name === name), addressOf(name), path.join(directory, name)];
  mkdirSync(data, { recursive: true });
  const env = {
    PATH: process.env['PATH'],
    MOLDAU_NODE_ID: String(node?.id),
    MOLDAU_PROCESS_ROLES: node?.role,
    MOLDAU_CONTROLLER_QUORUM_VOTERS: CONTROLLERS.map((each) => `${each.id}@${addressOf(each.name)}:19090`).join(),
    MOLDAU_METADATA_LOG_DIR: data,
    MOLDAU_ADMIN_LISTENER: `${address}:19644`,
    MOLDAU_INSECURE_LISTENERS: 'true',
    MOLDAU_LISTENERS: `CONTROLLER://${address}:19090`,
    ...(node?.role === 'broker' && {
      MOLDAU_LISTENERS: `GRPC://${address}:19100,KAFKA://${address}:9092`,
      MOLDAU_LOG_DIRS: path.join(data, 'log'),
      MOLDAU_BROKER_RACK: node.zone,
    }),
  };
  const log = openSync(`${data}.log`, 'a');
  const argv = ['netns', 'exec', name, process.execPath, command, 'server'];
  // The node outlives this process, and ends with the sandbox.
  spawn('ip', argv, { env, detached: true, stdio: ['ignore', log, log] }).unref();
  closeSync(log);
}

async function isReady(name: string): Promise<boolean> {
  try {
    const response = await fetch(`http://${addressOf(name)}:19644/readyz?in-sync`);
    await response.text();
    return response.ok;
  } catch (error) {
    // The node does not listen yet.
    if (error instanceof TypeError) return false;
    throw error;
  }
}
