import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ClientSecurity } from '@moldau/client';
import { LocalCluster, type NodePlan } from '@moldau/local-cluster';
import { mountSmallDisk, type SmallDisk } from './faults/small-disk.ts';
import { Links } from './links/links.ts';
import { localNodes, zoneOf } from './nodes/local-nodes.ts';
import { logDirectory, secondLogDirectory } from './nodes/log-directories.ts';
import type { Nodes } from './nodes/nodes.ts';
import { type FaultSpec, losesZone, type Scenario, stallsDisk } from './scenarios/scenario.ts';

/** The cluster on which a scenario runs. */
export interface TargetCluster {
  /** gRPC addresses of brokers. */
  readonly bootstrap: readonly string[];
  readonly security: ClientSecurity;
  /** Prefix of all topics that the run creates. */
  readonly topicPrefix: string;
  /** Undefined if the run does only what a client can do. */
  readonly nodes: Nodes | undefined;
  /** The run's own cluster. Undefined for an existing one. */
  readonly cluster: LocalCluster | undefined;
  /** Present if the scenario has link faults. */
  readonly links: Links | undefined;
}

/** Makes the scrubber find damage in unread records within the run instead of within a day. */
const SCRUB_OFTEN: readonly [string, string] = ['log.scrub.interval.ms', '5000'];

/** Starts a cluster in this directory, and stops it after the work is done. @throws DevError */
export async function onOwnCluster(
  scenario: Scenario,
  { data, note }: { readonly data: string; readonly note: (line: string) => void },
  work: (target: TargetCluster) => Promise<void>,
): Promise<void> {
  const { brokers, controllers, settings } = scenario.cluster;
  const has = (...kinds: readonly FaultSpec['kind'][]): boolean =>
    scenario.faults.some(({ kind }) => kinds.includes(kind));
  const disks: SmallDisk[] = [];
  let cluster: LocalCluster | undefined;
  let links: Links | undefined;
  try {
    for (const node of nodesToFill(scenario.faults)) {
      disks.push(await mountSmallDisk(logDirectory({ directory: path.join(data, node) })));
    }
    links = has('cut', 'slow', 'distant-zones') ? await Links.open(brokers + controllers) : undefined;
    cluster = await LocalCluster.start(
      {
        data,
        brokers,
        controllers,
        port: 0,
        restart: false,
        settings: new Map([...(has('flip-bits') ? [SCRUB_OFTEN] : []), ...Object.entries(settings)]),
        settingsOf: (node, plan) =>
          new Map([
            ...(links?.settingsOf(node, plan) ?? []),
            ...((scenario.faults.some(losesZone) || has('distant-zones')) && node.role === 'broker'
              ? [['broker.rack', zoneOf(node)] as const]
              : []),
            ...(has('missing-directory') && node.role === 'broker' ? [twoDirectories(node)] : []),
          ]),
        nodeArguments: [
          ...(has('clock-jump') ? [importOf('clock-offset')] : []),
          ...(scenario.faults.some(stallsDisk) ? [importOf('disk-delay')] : []),
        ],
      },
      {
        onError: (node, message) => note(`  ${node}: ${message}`),
        onChange: (node) => links?.changed(node),
      },
    );
    await cluster.untilReady();
    note(`cluster: kafka ${cluster.kafkaBootstrap.join(',')} grpc ${cluster.bootstrap.join(',')}`);
    await work({
      bootstrap: cluster.bootstrap,
      security: {},
      topicPrefix: 'chaos',
      nodes: localNodes(cluster),
      cluster,
      links,
    });
  } finally {
    await cluster?.close();
    links?.close();
    for (const disk of disks) await disk.unmount();
  }
}

/** Returns the argument of Node that loads the module in this folder into a node. */
function importOf(folder: 'clock-offset' | 'disk-delay'): string {
  // TypeScript in a checkout, JavaScript in a built package.
  const file = path.join(import.meta.dirname, folder, `main${path.extname(import.meta.filename)}`);
  return `--import=${pathToFileURL(file).href}`;
}

function twoDirectories(node: NodePlan): readonly [string, string] {
  return ['log.dirs', [logDirectory(node), secondLogDirectory(node)].join(',')];
}

function nodesToFill(faults: readonly FaultSpec[]): ReadonlySet<string> {
  return new Set(faults.flatMap((fault) => (fault.kind === 'disk-full' ? [fault.node] : [])));
}
