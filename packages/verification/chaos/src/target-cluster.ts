import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { present } from '@moldau/base';
import type { ClientSecurity } from '@moldau/client';
import { LocalCluster, type NodePlan, withLocalBucket } from '@moldau/local-cluster';
import { type ExitVerdict, judgeNodeExit } from './exits.ts';
import { mountSmallDisk, type SmallDisk } from './faults/small-disk.ts';
import { Links } from './links/links.ts';
import { localNodes, zoneOf } from './nodes/local-nodes.ts';
import { logDirectory, secondLogDirectory } from './nodes/log-directories.ts';
import type { Nodes } from './nodes/nodes.ts';
import { createLogins } from './own-cluster/lock.ts';
import type { CommandLine, OwnCluster } from './own-cluster/own-cluster.ts';
import { allFaults, type FaultSpec, losesZone, type Scenario, stallsDisk } from './scenarios/scenario.ts';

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
  readonly own: OwnCluster | undefined;
  /** Present if the scenario has link faults. */
  readonly links: Links | undefined;
}

/** Makes the scrubber find damage in unread records within the run instead of within a day. */
const SCRUB_OFTEN: readonly [string, string] = ['log.scrub.interval.ms', '5000'];

const TOPIC_PREFIX = 'chaos';

/** The default of `controlled.shutdown.timeout.ms`. */
const SHUTDOWN_MS = 10_000;
/** An overloaded node may take six times that limit. A kill fails the run, so it must come later. */
const SHUTDOWN_LIMITS_MAX = 7;

interface OwnOptions {
  readonly data: string;
  readonly note: (line: string) => void;
  readonly commandLine: CommandLine | undefined;
  /** The file that the nodes run until the upgrade. */
  readonly oldFile: string | undefined;
  readonly onExit: (verdict: ExitVerdict) => void;
}

/** Starts a cluster in this directory, and stops it after the work is done. @throws DevError */
export async function onOwnCluster(
  scenario: Scenario,
  { data, note, commandLine, oldFile, onExit }: OwnOptions,
  work: (target: TargetCluster) => Promise<void>,
): Promise<void> {
  const { brokers, controllers, settings, locked, zones, backups } = scenario.cluster;
  const faults = allFaults(scenario);
  const has = (...kinds: readonly FaultSpec['kind'][]): boolean => faults.some(({ kind }) => kinds.includes(kind));
  const authority = locked
    ? await present(commandLine, 'a locked cluster is run by the command line').createAuthority(
        path.join(data, 'security'),
      )
    : undefined;
  const thisVersion = {
    nodeArguments: [
      ...(has('clock-jump') ? [importOf('clock-offset')] : []),
      ...(faults.some(stallsDisk) ? [importOf('disk-delay')] : []),
    ],
  };
  const useThisVersion = (): void => {
    cluster?.useProgram(thisVersion);
  };
  const hasRack = ({ role }: NodePlan): boolean =>
    role === 'broker' ? zones || faults.some(losesZone) || has('distant-zones') : zones;
  const stopDeadlineMs =
    SHUTDOWN_LIMITS_MAX * Math.max(SHUTDOWN_MS, Number(settings['controlled.shutdown.timeout.ms'] ?? 0));
  let standby: LocalCluster | undefined;
  const disks: SmallDisk[] = [];
  let cluster: LocalCluster | undefined;
  let links: Links | undefined;
  try {
    for (const node of nodesToFill(faults)) {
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
        stopDeadlineMs,
        settings: new Map([
          ...(has('flip-bits') ? [SCRUB_OFTEN] : []),
          ...(authority?.nodeSettings ?? []),
          ...(backups ? withLocalBucket(data, new Map([['backup.enable', 'true']])) : []),
          ...Object.entries(settings),
        ]),
        settingsOf: (node, plan) =>
          new Map([
            ...(links?.settingsOf(node, plan) ?? []),
            ...(hasRack(node) ? [['broker.rack', zoneOf(node)] as const] : []),
            ...(has('missing-directory') && node.role === 'broker' ? [twoDirectories(node)] : []),
          ]),
        ...(oldFile === undefined ? thisVersion : { entryFile: oldFile }),
      },
      {
        onError: (node, message) => note(`  ${node}: ${message}`),
        onChange: (node, exit) => {
          links?.changed(node);
          if (exit) onExit(judgeNodeExit(node, exit));
        },
      },
    );
    await cluster.untilReady();
    if (scenario.workloads.some(({ kind }) => kind === 'mirror')) {
      standby = await LocalCluster.start(
        {
          data: path.join(data, 'standby'),
          brokers: 1,
          controllers: 1,
          port: 0,
          restart: false,
          stopDeadlineMs,
          settings: new Map(Object.entries(settings)),
        },
        {
          onError: (node, message) => note(`  standby ${node}: ${message}`),
          onChange: (node, exit) => exit && onExit(judgeNodeExit(node, exit, `standby ${node.plan.name}`)),
        },
      );
      await standby.untilReady();
    }
    const logins = authority && (await createLogins(authority, cluster.bootstrap, TOPIC_PREFIX));
    note(`cluster: kafka ${cluster.kafkaBootstrap.join(',')} grpc ${cluster.bootstrap.join(',')}`);
    if (scenario.durationMs > 0) note(`logs and data of the nodes, while they run: ${data}`);
    await work({
      bootstrap: cluster.bootstrap,
      security: logins?.user.security ?? {},
      topicPrefix: TOPIC_PREFIX,
      nodes: localNodes(cluster),
      own: { cluster, data, logins, standby, commandLine, useThisVersion },
      links,
    });
  } finally {
    await Promise.all([cluster?.close(), standby?.close()]);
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
