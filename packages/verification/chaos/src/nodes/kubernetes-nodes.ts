/**
 * The pods of a Helm release, through the `kubectl` command. Kubernetes starts a node again by itself, so a node stays
 * down only as long as that takes. Networks and volumes belong to plugins, and are left alone.
 */
import { assert } from '@moldau/base';
import { DevError } from '@moldau/local-cluster';
import { runCommand, untilPasses } from './command.ts';
import { type ClusterNode, controllersFirst, type Nodes } from './nodes.ts';

/** Nothing is taken from kubectl's current context, which may be a cluster in real use. */
export interface Release {
  readonly context: string;
  readonly namespace: string;
  readonly name: string;
}

/** The fields of a pod that are used here. */
interface Pod {
  readonly metadata: { readonly name: string; readonly ownerReferences?: readonly { readonly kind: string }[] };
  readonly spec: { readonly nodeName?: string; readonly containers: readonly { readonly name: string }[] };
  readonly status: { readonly containerStatuses?: readonly ContainerStatus[] };
}

interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly containerID?: string;
  readonly state: { readonly running?: object };
}

interface Machine {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
}

/** The fields of a node's `node.json` that are used here. */
interface NodeFile {
  readonly role: 'broker' | 'controller' | 'combined';
  readonly id: number;
  readonly pid: number;
}

interface PodNode extends ClusterNode {
  readonly pod: Pod;
}

type Kubectl = (...argv: readonly string[]) => Promise<string>;

const ZONE_LABEL = 'topology.kubernetes.io/zone';
// biome-ignore lint/suspicious/noTemplateCurlyInString: the shell in the pod expands it
const READ_NODE_FILE = 'cat "${MOLDAU_METADATA_LOG_DIR:-/var/lib/moldau}/node.json"';
/** In the background, because `kubectl exec` fails if the container ends before the command. */
const KILL_SOON = '(sleep 1; kill -KILL "$0") >/dev/null 2>&1 &';

/**
 * Finds the nodes of a running release. `withZones` needs the permission to list the machines of the cluster.
 *
 * @throws DevError if it has none, or one of them is not ready
 */
export async function kubernetesNodes(
  release: Release,
  { withZones, signal }: { readonly withZones: boolean; readonly signal: AbortSignal },
): Promise<Nodes> {
  const kubectl: Kubectl = (...argv) =>
    runCommand('kubectl', [`--context=${release.context}`, `--namespace=${release.namespace}`, ...argv]);
  const all = await findNodes(kubectl, release, withZones ? await zonesOfMachines(kubectl) : new Map());
  const podOf = (name: string): Pod => {
    const found = all.find((each) => each.name === name);
    assert(found !== undefined, 'a fault must name a node of the release', { name });
    return found.pod;
  };
  const statusNow = async (name: string): Promise<ContainerStatus | undefined> =>
    statusOf(JSON.parse(await kubectl('get', 'pod', podOf(name).metadata.name, '--output=json')));
  const withPid = async (name: string, script: string): Promise<void> => {
    const { pid } = await nodeFileOf(kubectl, podOf(name));
    await inPod(kubectl, podOf(name), [script, String(pid)]);
  };
  return {
    all,
    whereIs: (name) => `pod ${podOf(name).metadata.name}`,
    // A forced deletion would send SIGTERM first, and could let two pods with the same id run at once.
    kill: async (name) => {
      const before = await statusNow(name);
      await withPid(name, KILL_SOON);
      const hasEnded = async (): Promise<void> => {
        const now = await statusNow(name);
        if (now?.state.running && now.containerID === before?.containerID) throw new DevError('it still runs');
      };
      await untilPasses(`${name} to end`, hasEnded, signal);
    },
    stop: async (name) => void (await kubectl('delete', 'pod', podOf(name).metadata.name)),
    start: () => Promise.resolve(),
    untilReady: (name) =>
      untilPasses(`${name} to be ready`, async () => requireReady(name, await statusNow(name)), signal),
    freeze: (name) => withPid(name, 'kill -STOP "$0"'),
    thaw: (name) => withPid(name, 'kill -CONT "$0"'),
  };
}

async function findNodes(
  kubectl: Kubectl,
  { name: release, namespace }: Release,
  zones: ReadonlyMap<string | undefined, string | undefined>,
): Promise<readonly PodNode[]> {
  const selector = `--selector=app.kubernetes.io/instance=${release}`;
  const { items }: { items: readonly Pod[] } = JSON.parse(await kubectl('get', 'pods', selector, '--output=json'));
  // The other pods of a release are those of jobs and tests.
  const pods = items.filter(({ metadata }) => metadata.ownerReferences?.some(({ kind }) => kind === 'StatefulSet'));
  if (pods.length === 0) {
    throw new DevError(`the release ${release} has no pods of a StatefulSet in the namespace ${namespace}`, {
      hint: 'helm list --all-namespaces lists the releases',
    });
  }
  const nodes: PodNode[] = [];
  for (const pod of pods) {
    requireReady(pod.metadata.name, statusOf(pod));
    const { id, role: roles } = await nodeFileOf(kubectl, pod);
    const role = roles === 'controller' ? roles : 'broker';
    nodes.push({ name: `${role}-${id}`, role, id, zone: zones.get(pod.spec.nodeName), pod });
  }
  return controllersFirst(nodes);
}

async function zonesOfMachines(kubectl: Kubectl): Promise<ReadonlyMap<string, string | undefined>> {
  const { items }: { items: readonly Machine[] } = JSON.parse(await kubectl('get', 'nodes', '--output=json'));
  return new Map(items.map(({ metadata }) => [metadata.name, metadata.labels?.[ZONE_LABEL]]));
}

async function nodeFileOf(kubectl: Kubectl, pod: Pod): Promise<NodeFile> {
  return JSON.parse(await inPod(kubectl, pod, [READ_NODE_FILE]));
}

/** Runs a script, with its argument `$0`, beside the node. The node is the first container of its pod. */
function inPod(kubectl: Kubectl, { metadata, spec }: Pod, script: readonly string[]): Promise<string> {
  return kubectl('exec', metadata.name, `--container=${spec.containers[0]?.name}`, '--', 'sh', '-c', ...script);
}

/** Statuses are sorted by name, unlike containers. */
function statusOf({ spec, status }: Pod): ContainerStatus | undefined {
  return status.containerStatuses?.find(({ name }) => name === spec.containers[0]?.name);
}

function requireReady(name: string, status: ContainerStatus | undefined): void {
  if (!(status?.ready && status.state.running)) throw new DevError(`${name} is not ready`);
}
