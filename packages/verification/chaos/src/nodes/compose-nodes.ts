/**
 * The containers of a Compose project, through the `docker` command. No container is created again, because that would
 * need the files and variables with which the project was started.
 */
import path from 'node:path';
import { assert } from '@moldau/base';
import { DevError } from '@moldau/local-cluster';
import { runCommand, untilPasses } from './command.ts';
import { type ClusterNode, controllersFirst, type Nodes } from './nodes.ts';

/** The fields of `docker inspect` that are used here. */
interface DockerInspection {
  readonly Id: string;
  readonly Name: string;
  readonly Image: string;
  readonly State: { readonly Status: string };
  readonly Config: {
    readonly User: string;
    readonly Env: readonly string[] | null;
    readonly Labels: Readonly<Record<string, string>>;
    readonly Healthcheck?: { readonly Test?: readonly string[] };
  };
  readonly NetworkSettings: { readonly Networks: Readonly<Record<string, Endpoint>> };
}

interface Endpoint {
  readonly Aliases: readonly string[] | null;
  /** Addresses that the Compose file has fixed. */
  readonly IPAMConfig: { readonly IPv4Address?: string; readonly IPv6Address?: string } | null;
}

interface ContainerNode extends ClusterNode {
  readonly container: DockerInspection;
  /** What a lost disk takes with it. Undefined if the environment does not name the directories. */
  readonly directories: readonly string[] | undefined;
}

/** Controllers have no `broker.rack`. */
const ZONE_LABEL = 'moldau.zone';

const docker = (...argv: readonly string[]): Promise<string> => runCommand('docker', argv);

/** Finds the nodes of a running project. @throws DevError if it has none, or one of them does not run */
export async function composeNodes(project: string, signal: AbortSignal): Promise<Nodes> {
  const all = await findNodes(project);
  const node = (name: string): ContainerNode => {
    const found = all.find((each) => each.name === name);
    assert(found !== undefined, 'a fault must name a node of the project', { name });
    return found;
  };
  const command = (verb: string) => async (name: string) => void (await docker(verb, node(name).container.Id));
  /** Arguments of the commands that revert what `disconnect` has done. */
  const reconnections: (readonly string[])[] = [];
  const canWipe = all.every(({ role, directories }) => role === 'controller' || directories !== undefined);
  return {
    all,
    whereIs: (name) => `container ${node(name).container.Name.slice(1)}`,
    kill: command('kill'),
    stop: command('stop'),
    start: command('start'),
    freeze: command('pause'),
    thaw: command('unpause'),
    // The engine would run the same check, but only every few seconds.
    untilReady: (name) =>
      untilPasses(`${name} to be ready`, () => docker('exec', ...healthCheck(node(name).container)), signal),
    wipe: canWipe ? (name) => wipe(node(name)) : undefined,
    disconnect: async (names) => {
      const others = all.filter(({ name }) => !names.includes(name));
      const shared = new Set(others.flatMap(({ container }) => Object.keys(container.NetworkSettings.Networks)));
      for (const { Id, NetworkSettings } of names.map((name) => node(name).container)) {
        for (const [network, endpoint] of Object.entries(NetworkSettings.Networks)) {
          if (!shared.has(network)) continue;
          await docker('network', 'disconnect', network, Id);
          reconnections.push(['network', 'connect', ...endpointOptions(endpoint), network, Id]);
        }
      }
    },
    reconnect: async () => {
      for (const argv of reconnections.splice(0)) await docker(...argv);
    },
  };
}

async function findNodes(project: string): Promise<readonly ContainerNode[]> {
  const labels = [`com.docker.compose.project=${project}`, 'com.docker.compose.oneoff=False'];
  const listed = await docker('ps', '--all', '--quiet', ...labels.map((label) => `--filter=label=${label}`));
  const ids = listed.split('\n').filter((id) => id !== '');
  const containers: readonly DockerInspection[] = ids.length === 0 ? [] : JSON.parse(await docker('inspect', ...ids));
  const nodes = containers.flatMap((container) => nodeOf(container) ?? []);
  if (nodes.length === 0) {
    throw new DevError(`the Compose project ${project} has no container with MOLDAU_NODE_ID and MOLDAU_PROCESS_ROLES`, {
      hint: 'docker compose ls lists the projects',
    });
  }
  for (const { name, container } of nodes) {
    if (container.State.Status !== 'running')
      throw new DevError(`${name} is ${container.State.Status}: a run needs a cluster whose nodes all run`);
    healthCheck(container);
  }
  return controllersFirst(nodes);
}

function nodeOf(container: DockerInspection): ContainerNode | undefined {
  const { Env, Labels } = container.Config;
  const setting = (name: string): string | undefined => {
    const prefix = `MOLDAU_${name}=`;
    return Env?.find((entry) => entry.startsWith(prefix))?.slice(prefix.length);
  };
  const [id, roles] = [setting('NODE_ID'), setting('PROCESS_ROLES')];
  if (id === undefined || roles === undefined) return undefined;
  const role = roles.includes('broker') ? 'broker' : 'controller';
  const [logs, own] = [setting('LOG_DIRS'), setting('METADATA_LOG_DIR')];
  return {
    name: `${role}-${Number(id)}`,
    role,
    id: Number(id),
    zone: setting('BROKER_RACK') ?? Labels[ZONE_LABEL],
    container,
    directories:
      logs && own
        ? [...logs.split(',').map((each) => each.trim()), path.posix.join(own.trim(), 'metadata')]
        : undefined,
  };
}

/** Returns the arguments of `docker exec` for the container's health check. @throws DevError if it has none */
function healthCheck({ Id, Name, Config }: DockerInspection): readonly string[] {
  const [kind, ...argv] = Config.Healthcheck?.Test ?? [];
  if (kind === 'CMD') return [Id, ...argv];
  if (kind === 'CMD-SHELL') return [Id, 'sh', '-c', ...argv];
  throw new DevError(`the container ${Name.slice(1)} has no health check, so a run cannot tell when it is ready`);
}

/** A stopped container runs no command, so another one borrows its volumes. The directories may be mount points. */
async function wipe({ container, directories = [] }: ContainerNode): Promise<void> {
  const { Id, Image, Config } = container;
  const options = ['--rm', '--network=none', `--volumes-from=${Id}`, `--user=${Config.User}`, '--entrypoint=find'];
  await docker('run', ...options, Image, ...directories, '-mindepth', '1', '-delete');
}

/** Returns the options that reconnect a container. Without its aliases, its service name would not resolve. */
function endpointOptions({ Aliases, IPAMConfig }: Endpoint): readonly string[] {
  return [
    ...(Aliases ?? []).map((alias) => `--alias=${alias}`),
    ...(IPAMConfig?.IPv4Address ? [`--ip=${IPAMConfig.IPv4Address}`] : []),
    ...(IPAMConfig?.IPv6Address ? [`--ip6=${IPAMConfig.IPv6Address}`] : []),
  ];
}
