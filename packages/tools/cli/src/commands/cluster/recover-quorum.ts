import { counted } from '@moldau/base';
import { type RecoveryPlan, recoverLostQuorum } from '@moldau/server';
import { ConfigError } from '@moldau/settings';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';

/** Time for brokers to find the new quorum, and to describe their logs. */
const WAIT_MS = 60_000;
const NAMED_PARTITIONS_MAX = 20;
/** The smallest quorum that keeps its majority without one voter. */
const TOLERANT_VOTERS_MIN = 3;

interface RecoverOptions {
  readonly config?: readonly string[];
  readonly set?: readonly string[];
  readonly node?: readonly string[];
  readonly folder?: readonly string[];
  readonly stopped?: readonly number[];
  readonly from?: number;
  readonly acceptLoss?: boolean;
}

type Partitions = readonly { readonly topic: string; readonly partition: number; readonly reason: string }[];

/** Founds a quorum from the newest surviving metadata. It acts as a node, not as a client. */
export async function recoverQuorum(context: Context, options: RecoverOptions): Promise<number> {
  const outcome = await recoverLostQuorum({
    configFiles: options.config ?? [],
    sets: options.set ?? [],
    env: context.io.env,
    addresses: options.node ?? [],
    folders: options.folder ?? [],
    from: options.from,
    waitMs: WAIT_MS,
    logger: await context.logger(),
    approve: (plan, atRisk) => approve(context, plan, atRisk, options),
    acceptLoss: async (partitions) => {
      notePartitions(context, 'offline', partitions);
      const what = `the best remaining logs lead ${counted(partitions.length, 'partition')}; acknowledged records that they lack are LOST`;
      return options.acceptLoss === true && (await context.mayChange(`${what}. This cannot be undone`));
    },
  }).catch((error: unknown) => {
    if (!(error instanceof ConfigError)) throw error;
    const hint = 'name the properties file of a node on this machine with --config';
    throw new CliError('FAILED', error.message, {
      exitCode: EXIT.someFailed,
      ...(options.config === undefined && { hint }),
    });
  });
  if (outcome.kind === 'declined') return EXIT.done;
  if (outcome.kind === 'installed') {
    context.note('the quorum is installed: start the controllers and the brokers, then check with moldau why');
    if (options.acceptLoss !== true) return EXIT.done;
    throw failure('--accept-loss had no effect', 'repeat the command when the nodes run');
  }
  context.note(`the quorum is active, with the voters ${outcome.voterIds.join(', ')}`);
  if (outcome.unjoinedIds !== undefined) {
    notePartitions(context, 'offline', outcome.offline);
    const unaccepted = options.acceptLoss === true ? '. So --accept-loss had no effect' : '';
    throw failure(
      `these brokers run, but have not joined the quorum: ${outcome.unjoinedIds.join(', ')}${unaccepted}`,
      'check their logs, their controller.quorum.voters and their network, or stop them. Then repeat the command',
    );
  }
  if (outcome.offline.length === 0) {
    context.note('every partition has got a leader');
    return EXIT.done;
  }
  if (options.acceptLoss === true) notePartitions(context, 'still offline', outcome.offline);
  throw failure(
    `${counted(outcome.offline.length, 'partition')} without a leader`,
    'start the missing brokers, with empty disks if theirs are lost. If records are gone for good, repeat this with --accept-loss',
  );
}

function failure(message: string, hint: string): CliError {
  return new CliError('FAILED', message, { exitCode: EXIT.someFailed, hint });
}

async function approve(
  context: Context,
  plan: RecoveryPlan,
  atRisk: Partitions,
  { stopped = [] }: RecoverOptions,
): Promise<boolean> {
  await showNodes(context, plan);
  notePartitions(context, 'will stay offline', atRisk);
  const { kind, source, controllers, silent } = plan;
  const voters = `the ${controllers.length === 1 ? 'voter' : 'voters'} ${controllers.map(({ nodeId }) => nodeId).join(', ')}`;
  if (kind !== 'found') {
    context.note('the quorum was already recovered; this run does only what is left');
    return await context.mayChange(`it will have ${voters}; files of another quorum move to quorum-before/`);
  }
  context.note(
    `this would create a quorum with ${voters}, from the metadata of node ${source.nodeId} at offset ${source.history.offset}`,
  );
  if (controllers.length < TOLERANT_VOTERS_MIN)
    context.note(
      `a quorum of ${counted(controllers.length, 'voter')} survives no failure. For more voters, start further controllers, and repeat this command`,
    );
  context.note(
    'later changes, if there were any, would be lost: topics, configs, users and rights may be stale, so a revoked right may return',
  );
  context.note('an older retention or cleanup.policy may apply again, and delete records that a later one kept');
  context.note('in-sync lists may be stale too, so all partitions would pause until their logs have been compared');
  const silentIds = [...new Set(silent.map(({ nodeId }) => nodeId))];
  if (silentIds.some((id) => !stopped.includes(id))) {
    const message = 'some nodes do not answer. They may have newer metadata, or still serve clients';
    const hint = `start them; or make sure that they are stopped, and confirm it with --stopped ${silentIds.join()}`;
    if (context.options.dryRun !== true) throw failure(message, hint);
    context.note(`${message}: ${hint}`);
  }
  return await context.mayChange(
    'the old quorum is replaced, and its files move to quorum-before/. This cannot be undone',
  );
}

async function showNodes(context: Context, plan: RecoveryPlan): Promise<void> {
  const { nodes, silent, source } = plan;
  const roleOf = ({ isController }: { readonly isController: boolean }) => (isController ? 'controller' : 'broker');
  const items = [
    ...nodes.map((node) => {
      const { clusterId, epoch: term, offset } = node.history;
      return {
        nodeId: node.nodeId,
        role: roleOf(node),
        place: node.survivor.place,
        state: node.survivor.isRunning ? 'running' : 'folder',
        metadata: clusterId === '' ? undefined : { clusterId, term, offset, topics: node.topicCount },
        note: noteOf(node, plan),
      };
    }),
    ...silent.map((node) => ({
      nodeId: node.nodeId,
      role: roleOf(node),
      place: node.address,
      state: 'silent',
      metadata: undefined,
      note: node.reason,
    })),
  ];
  await context.show({
    kind: 'SurvivorList',
    items,
    columns: [
      { header: 'NODE', value: (each) => each.nodeId, right: true },
      { header: 'ROLE', value: (each) => each.role },
      { header: 'AT', value: (each) => each.place },
      { header: 'STATE', value: (each) => each.state },
      { header: 'CLUSTER', value: (each) => each.metadata?.clusterId ?? '-' },
      { header: 'TERM', value: (each) => each.metadata?.term ?? '-', right: true },
      { header: 'OFFSET', value: (each) => each.metadata?.offset ?? '-', right: true },
      { header: 'TOPICS', value: (each) => each.metadata?.topics ?? '-', right: true },
      { header: 'NOTE', value: (each) => each.note },
    ],
  });
  for (const { nodeId, isController, history } of nodes) {
    if (isController || ['', source.history.clusterId].includes(history.clusterId)) continue;
    context.note(
      `broker ${nodeId} has joined another cluster, and will refuse this one: restart it on new directories, and keep the old ones`,
    );
  }
}

function noteOf(node: RecoveryPlan['source'], { source, controllers }: RecoveryPlan): string {
  const { clusterId } = node.history;
  if (node === source) return 'source';
  if (clusterId === '') return 'empty';
  if (clusterId === source.history.clusterId) return '';
  return controllers.includes(node) ? 'another cluster, would be replaced' : 'another cluster';
}

function notePartitions(context: Context, state: string, partitions: Partitions): void {
  for (const [reason, all] of Map.groupBy(partitions, (each) => each.reason || 'its logs are not compared yet')) {
    const more = all.length > NAMED_PARTITIONS_MAX ? ` and ${all.length - NAMED_PARTITIONS_MAX} more` : '';
    context.note(`${state}: ${all.slice(0, NAMED_PARTITIONS_MAX).map(keyOf).join(', ')}${more} (${reason})`);
  }
}
