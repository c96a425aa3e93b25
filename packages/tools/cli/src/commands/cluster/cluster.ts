import { setTimeout as sleep } from 'node:timers/promises';
import { partitionFindings, silentVoters, unlessRejected, type ZoneFindings, zoneFindings } from '@moldau/admin-plans';
import type {
  BrokerDescription,
  Diagnosis,
  LogDirDescription,
  MoldauError,
  QuorumDescription,
  QuorumMember,
  TopicDescription,
} from '@moldau/client';
import { CliError, EXIT, explain, TIMEOUT_HINT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { write } from '../../io.ts';
import { hidesReplicas } from '../../partitions/hidden-replicas.ts';
import { hangs, nameOf, stallOf } from '../broker/replace-directory.ts';
import { type QuorumOutage, unlessQuorumOutage } from './quorum-outage.ts';

export async function clusterInfo(context: Context): Promise<number> {
  const admin = await context.admin();
  const cluster = await admin.describeCluster(context.call);
  const topics = await admin.describeTopics([], context.call);
  const item = {
    clusterId: cluster.clusterId,
    controllerId: cluster.controllerId,
    brokers: cluster.brokers.length,
    topics: topics.length,
    partitions: topics.reduce((sum, topic) => sum + topic.partitions.length, 0),
  };
  return await context.show({
    kind: 'ClusterInfo',
    items: [item],
    columns: [
      { header: 'CLUSTER-ID', value: (each) => each.clusterId },
      { header: 'CONTROLLER', value: (each) => (each.controllerId < 0 ? 'none' : each.controllerId), right: true },
      { header: 'BROKERS', value: (each) => each.brokers, right: true },
      { header: 'TOPICS', value: (each) => each.topics, right: true },
      { header: 'PARTITIONS', value: (each) => each.partitions, right: true },
    ],
  });
}

/** One condition of a healthy cluster. */
interface Check {
  readonly check: string;
  readonly ok: boolean;
  readonly detail: string;
  /** The cluster does not tell it, as managed services do. Such a check does not fail. */
  readonly unchecked?: true;
}

function unchecked(check: string): Check {
  return { check, ok: true, detail: 'not checked: the cluster does not tell', unchecked: true };
}

const WATCH_INTERVAL_MS = 2_000;

/** Returns exit code 3 if a check fails. With `watch` it prints the checks again after each change, until Ctrl-C. */
export async function clusterHealth(context: Context, options: { readonly watch?: boolean }): Promise<number> {
  if (options.watch !== true) {
    const waits = context.options.isTimeoutGiven === true;
    return await showHealth(context, await healthChecks(context, { waits }).catch(throwWithOwnHint));
  }
  if (context.options.output === 'json') {
    throw usageError('-o json prints one document, but --watch never ends', 'use -o jsonl');
  }
  const { signal } = context.call;
  context.io.endWithReader?.();
  let shown = '';
  while (!signal.aborted) {
    try {
      const checks = await watchedChecks(context);
      const seen = JSON.stringify(checks);
      if (seen !== shown) {
        if (context.options.output === 'table') await write(context.io.stdout, `${new Date().toISOString()}\n`);
        await showHealth(context, checks);
      }
      shown = seen;
      await sleep(WATCH_INTERVAL_MS, undefined, { signal });
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }
  return EXIT.interrupted;
}

/** The usual advice after a timeout is to run this very command. */
function throwWithOwnHint(error: unknown): never {
  const explained = explain(error);
  if (explained?.hint !== TIMEOUT_HINT) throw error;
  const hint = 'ask for the reason with npx moldau why, or allow more time: --timeout 60s';
  throw new CliError(explained.code, explained.message, { exitCode: explained.exitCode, hint });
}

/** With `--watch`, an unreachable cluster is a result and not an error. */
async function watchedChecks(context: Context): Promise<readonly Check[]> {
  try {
    return await healthChecks(context);
  } catch (error) {
    const explained = explain(error);
    if (explained?.exitCode !== EXIT.unreachable) throw error;
    return [{ check: 'reachable', ok: false, detail: explained.message }];
  }
}

async function showHealth(context: Context, items: readonly Check[]): Promise<number> {
  await context.show({
    kind: 'HealthCheckList',
    items,
    columns: [
      { header: 'CHECK', value: (each) => each.check },
      { header: 'DETAIL', value: (each) => each.detail },
      // Last column: the escape codes of the colors would count as width.
      {
        header: 'OK',
        value: (each) => (each.unchecked ? '?' : each.ok ? 'yes' : 'NO'),
        paint: (text, { ok }) => context.paint(ok, text),
      },
    ],
  });
  return items.every(({ ok }) => ok) ? EXIT.done : EXIT.no;
}

/** Runs the checks of `cluster health`. With `waits`, a controller has the whole timeout to become active. */
export async function healthChecks(
  context: Context,
  { waits = false }: { readonly waits?: boolean } = {},
): Promise<readonly Check[]> {
  const admin = await context.admin();
  const found = await unlessQuorumOutage(
    context,
    (call) =>
      Promise.all([
        admin.describeCluster(call),
        admin.describeTopics([], call),
        admin.describeQuorum(call).catch((error: unknown) => {
          if (explain(error)?.code !== 'UNSUPPORTED_VERSION') throw error;
        }),
      ]),
    { waits },
  );
  if ('outage' in found) return await outageChecks(context, found.outage);
  const [{ brokers }, topics, quorum] = found.result;
  const [directories, diagnosis] = await Promise.all([
    directoryCheck(context, brokers),
    unlessRejected(context.call, admin.diagnose({}, context.call)),
  ]);
  return [
    quorum ? quorumCheck(quorum) : unchecked('controllers'),
    brokerCheck(brokers, replacedBrokerIds(brokers, diagnosis instanceof Error ? [] : diagnosis.notes)),
    directories,
    ...stallChecks(diagnosis instanceof Error ? diagnosis : diagnosis.problems),
    ...partitionChecks(topics),
    ...zoneChecks(zoneFindings(brokers, topics)),
    ...(diagnosis instanceof Error ? [] : targetChecks(diagnosis)),
  ];
}

/** Without a controller nobody is fenced and no ISR shrinks, so the metadata cannot show that all is well. */
async function outageChecks(context: Context, { text, otherProblems }: QuorumOutage): Promise<readonly Check[]> {
  const admin = await context.admin();
  const controllers = { check: 'controllers', ok: false, detail: `${text}; see npx moldau why` };
  const call = { ...context.call, timeoutMs: Math.min(context.call.timeoutMs, BROKER_TIMEOUT_MS) };
  const metadata = await unlessRejected(
    call,
    Promise.all([admin.describeCluster(call), admin.describeTopics([], call)]),
  );
  if (metadata instanceof Error) return [controllers, { check: 'brokers', ok: false, detail: metadata.message }];
  const [{ brokers }, topics] = metadata;
  const lastKnown = (check: Check): Check => ({
    ...check,
    detail: `last known: ${check.detail}`,
    ...(check.ok && { unchecked: true }),
  });
  return [
    controllers,
    lastKnown(brokerCheck(brokers, [])),
    await directoryCheck(context, brokers),
    ...stallChecks(otherProblems),
    ...[...partitionChecks(topics), ...zoneChecks(zoneFindings(brokers, topics))].map(lastKnown),
  ];
}

/** Problems that fail the check also as warnings. The voters alone do not show a controller whose vote is vacant. */
const SICK_KINDS: readonly string[] = [
  'clock-wrong',
  'disk-stalled',
  'voter-stalled',
  'voter-unreachable',
  'voter-emptied',
  'voter-duplicated',
];
/** Errors with which reads or writes fail, although the metadata of the asked broker may look well. */
const OUTAGE_KINDS: readonly string[] = [
  'no-active-controller',
  'broker-out-of-touch',
  'stray-replicas',
  'coordinator-out-of-service',
  'memory-full',
  'catalog-unreadable',
  'disk-filling',
];

/** Returns a failed check if parts are sick that the metadata does not show. */
function stallChecks(problems: Diagnosis['problems'] | MoldauError): readonly Check[] {
  const check = 'sick-parts';
  if (problems instanceof Error) {
    if (problems.code === 'UNSUPPORTED_VERSION') return [];
    // A broker without current metadata answers the other checks from its old copy, and fails only here.
    const isDenied = problems.code.endsWith('AUTHORIZATION_FAILED');
    return [{ ...(isDenied ? unchecked(check) : { check, ok: false }), detail: problems.message }];
  }
  const details = problems.flatMap(({ kind, severity, summary, cause }) =>
    SICK_KINDS.includes(kind) || (severity === 'error' && OUTAGE_KINDS.includes(kind))
      ? [summary, cause].filter(Boolean).join(': ')
      : [],
  );
  return details.length === 0 ? [] : [{ check, ok: false, detail: details.join('; ') }];
}

/** Returns a failed check for each target of the controller that is not met, or that nobody has chosen. */
function targetChecks({ problems, notes }: Diagnosis): readonly Check[] {
  return [...problems, ...notes].flatMap(({ kind, summary, topics, nextStep }) => {
    if (kind !== 'too-few-replicas' && kind !== 'min-zones-unchosen') return [];
    const subject = [summary, topics.map(({ topic }) => topic).join(',')].filter(Boolean).join(': ');
    return { check: kind, ok: false, detail: `${subject}; ${nextStep}` };
  });
}

function quorumCheck(quorum: QuorumDescription): Check {
  const { leaderId, voters } = quorum;
  const silent = silentVoters(quorum);
  const names = silent.map(({ nodeId }) => nodeId).join(',');
  const leader = leaderId < 0 ? 'no leader' : `leader ${leaderId} of ${voters.length} voters`;
  return {
    check: 'controllers',
    ok: leaderId >= 0 && silent.length === 0,
    detail: names === '' ? leader : `${leader}, silent: ${names}`,
  };
}

/** Returns the fenced brokers that the repair has made needless. Without an answer, each one fails the check. */
function replacedBrokerIds(brokers: readonly BrokerDescription[], notes: Diagnosis['notes']): number[] {
  const ids = notes.flatMap(({ kind, nodeIds }) => (kind === 'broker-replaced' ? nodeIds : []));
  return brokers.filter(({ brokerId, fenced }) => fenced && ids.includes(brokerId)).map(({ brokerId }) => brokerId);
}

function brokerCheck(all: readonly BrokerDescription[], replacedIds: readonly number[]): Check {
  const brokers = all.filter(({ brokerId }) => !replacedIds.includes(brokerId));
  const replaced = replacedIds.map((id) => `broker ${id} is down, and has no replicas`);
  const fenced = brokers.filter((broker) => broker.fenced).map(({ brokerId }) => brokerId);
  const detail =
    fenced.length === 0
      ? `${brokers.length} active`
      : `${fenced.length} of ${brokers.length} fenced: ${fenced.join(',')}`;
  const demoted = brokers.flatMap(({ brokerId, fenced, demotedFor }) =>
    fenced || demotedFor === undefined ? [] : `broker ${brokerId} is demoted: ${demotedFor}`,
  );
  const ok = brokers.length > 0 && fenced.length === 0 && demoted.length === 0;
  return { check: 'brokers', ok, detail: [detail, ...demoted, ...replaced].join('; ') };
}

/** Time limit for what a broker knows by itself. It is short, because some brokers may be down. */
const BROKER_TIMEOUT_MS = 3_000;

/**
 * Checks the data directories of unfenced brokers. The replicas in an offline directory wait for it; only an operator
 * can give them up (`broker replace-directory`).
 */
async function directoryCheck(context: Context, brokers: readonly BrokerDescription[]): Promise<Check> {
  const admin = await context.admin();
  const timeoutMs = Math.min(context.call.timeoutMs, BROKER_TIMEOUT_MS);
  const living = brokers.filter(({ fenced }) => !fenced);
  let onlineCount = 0;
  const problems = await Promise.all(
    living.map(async ({ brokerId }): Promise<readonly string[]> => {
      try {
        const directories = await admin.describeLogDirs(brokerId, { ...context.call, timeoutMs });
        const unusable = directories.filter((each) => each.problem !== '' || hangs(each));
        onlineCount += directories.length - unusable.length;
        return unusable.map((each) => problemOf(brokerId, each, { isOnly: directories.length === 1 }));
      } catch (error) {
        const explained = explain(error);
        if (explained === undefined || explained.exitCode === EXIT.interrupted) throw error;
        // A managed Kafka may lack this call. Its offline replicas still appear in `offline-replicas`.
        return explained.code === 'UNSUPPORTED_VERSION'
          ? []
          : [`broker ${brokerId} did not report its directories: ${explained.message}`];
      }
    }),
  );
  const details = problems.flat();
  const isWell = details.length === 0;
  if (isWell && onlineCount === 0 && living.length > 0) return unchecked('data-directories');
  return { check: 'data-directories', ok: isWell, detail: isWell ? `${onlineCount} online` : details.join('; ') };
}

function problemOf(brokerId: number, directory: LogDirDescription, { isOnly }: { readonly isOnly: boolean }): string {
  const name = nameOf(directory);
  const step = isOnly
    ? 'stop the broker, and replace the disk'
    : `npx moldau broker replace-directory ${brokerId} ${name}`;
  return `broker ${brokerId} cannot use ${name} (${directory.problem || stallOf(directory)}); if it is lost for good: ${step}`;
}

function partitionChecks(topics: readonly TopicDescription[]): readonly Check[] {
  const { all, offline, waiting, lacking } = partitionFindings(topics);
  const leaders = { check: 'offline-partitions', ok: offline.length === 0, detail: listOf(offline, all.length) };
  if (topics.length > 0 && topics.every(hidesReplicas))
    return [leaders, unchecked('offline-replicas'), unchecked('under-replicated')];
  return [
    leaders,
    { check: 'offline-replicas', ok: waiting.length === 0, detail: listOf(waiting, all.length) },
    { check: 'under-replicated', ok: lacking.length === 0, detail: listOf(lacking, all.length) },
  ];
}

function zoneChecks({ total, underMinimum, narrow }: ZoneFindings): readonly Check[] {
  if (total === 0) return [];
  const advice = narrow.length === 0 ? '' : '; spread them: npx moldau reassign apply TOPIC';
  return [
    { check: 'under-min-zones', ok: underMinimum.length === 0, detail: listOf(underMinimum, total) },
    { check: 'in-too-few-zones', ok: narrow.length === 0, detail: `${listOf(narrow, total)}${advice}` },
  ];
}

const NAMES_SHOWN_MAX = 5;

function listOf(partitions: readonly { readonly name: string }[], total: number): string {
  const shown = partitions.slice(0, NAMES_SHOWN_MAX).map(({ name }) => name);
  const more = partitions.length > shown.length ? ',...' : '';
  return `${partitions.length} of ${total}${shown.length > 0 ? `: ${shown.join(',')}${more}` : ''}`;
}

/** Each row repeats the fields of the quorum, because `-o jsonl` prints only rows. */
interface QuorumRow extends QuorumMember {
  readonly role: 'leader' | 'voter' | 'observer';
  readonly clusterId: string;
  readonly leaderId: number;
  readonly epoch: number;
  readonly commitOffset: bigint;
}

/** Waits for an active controller, as scripts expect. Meanwhile it names the state of each controller. */
export async function describeQuorum(context: Context): Promise<number> {
  const asking = (await context.admin()).describeQuorum(context.call);
  await unlessQuorumOutage(context, () => asking, { waits: true });
  const quorum = await asking;
  const { clusterId, leaderId, epoch, commitOffset } = quorum;
  const row = (member: QuorumMember, role: QuorumRow['role']): QuorumRow => {
    return { ...member, role, clusterId, leaderId, epoch, commitOffset };
  };
  const items = [
    ...quorum.voters.map((member) => row(member, member.nodeId === leaderId ? 'leader' : 'voter')),
    ...quorum.observers.map((member) => row(member, 'observer')),
  ];
  context.note(`cluster ${clusterId}, term ${epoch}, committed to ${commitOffset}`);
  return await context.show({
    kind: 'QuorumMemberList',
    items,
    columns: [
      { header: 'ID', value: (member) => member.nodeId, right: true },
      { header: 'ROLE', value: (member) => member.role },
      { header: 'ADDRESS', value: (member) => member.address },
      { header: 'LOG-END', value: (member) => (member.logEndOffset < 0n ? '?' : member.logEndOffset), right: true },
      { header: 'CONTACT-MS', value: (member) => (member.lastContactMs < 0 ? '?' : member.lastContactMs), right: true },
      { header: 'DIRECTORY', value: (member) => member.directoryId },
    ],
  });
}

export interface VoterOptions {
  readonly id: number;
  readonly directory: string;
}

export async function addVoter(
  context: Context,
  options: VoterOptions & { readonly address: string },
): Promise<number> {
  const { id, directory, address } = options;
  if (context.options.dryRun === true) context.note(`nothing was changed: --dry-run; controller ${id} would vote`);
  else {
    await (await context.admin()).addVoter({ nodeId: id, directoryId: directory, address }, context.call);
    context.note(`controller ${id} is a voter now`);
  }
  return await describeQuorum(context);
}

export async function removeVoter(context: Context, options: VoterOptions): Promise<number> {
  const { id, directory } = options;
  const what = `this removes controller ${id} from the voters: the quorum may then survive one failure less`;
  if (await context.mayChange(`${what}. It can be undone with cluster quorum add`)) {
    await (await context.admin()).removeVoter({ nodeId: id, directoryId: directory }, context.call);
    context.note(`controller ${id} is no longer a voter`);
  }
  return await describeQuorum(context);
}
