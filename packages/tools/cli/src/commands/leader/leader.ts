import { counted } from '@moldau/base';
import type { Admin, PartitionName, TopicDescription } from '@moldau/client';
import { EXIT, usageError } from '../../cli-error.ts';
import { type Context, itemErrors } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import { confirmLoss, isWholeTopic, keyOf, partitionsOf, topicOf } from '../../partitions/partition-arguments.ts';
import { planOf } from '../../partitions/plan-file.ts';
import { skipWarnings } from '../../partitions/skipped-leaders.ts';

export interface ElectOptions {
  readonly all?: boolean;
  readonly file?: string;
  readonly unclean?: boolean;
}

interface ElectionRow extends PartitionName {
  readonly leaderBefore: number;
  readonly leaderId: number;
}

/** Elects the preferred leaders of partitions, or with `unclean` any live replica if no in-sync one is left. */
export async function electLeaders(context: Context, given: readonly string[], options: ElectOptions): Promise<number> {
  const { all = false, unclean = false } = options;
  const { names } = await planOf(context, given, options.file);
  if (all === names.length > 0) throw usageError('give partitions as TOPIC/PARTITION, or use --all');
  const admin = await context.admin();
  const before = await admin.describeTopics([...new Set(names.map(topicOf))], context.call);
  const named = names.flatMap((name) => {
    if (unclean && isWholeTopic(name))
      throw usageError(`${name} is not a partition`, 'with --unclean write TOPIC/PARTITION');
    return partitionsOf(name, before);
  });
  if (unclean) await confirmLoss(context, named);
  const errors = await elect(context, admin, { partitions: all ? 'all' : named, unclean });
  const after = await admin.describeTopics([...new Set(names.map(topicOf))], context.call);
  const leaders = leadersOf(after);
  const rows = [...leadersOf(before)].map(([name, { topic, partition, leaderId }]): ElectionRow => {
    return { topic, partition, leaderBefore: leaderId, leaderId: leaders.get(name)?.leaderId ?? -1 };
  });
  const items = all
    ? rows.filter(({ leaderBefore, leaderId }) => leaderBefore !== leaderId)
    : rows.filter((row) => named.some((each) => keyOf(each) === keyOf(row)));
  context.note(`${counted(rows.filter((row) => row.leaderBefore !== row.leaderId).length, 'leader')} changed`);
  const skipped = all ? skipWarnings(context, { ...(await admin.describeCluster(context.call)), topics: after }) : [];
  for (const warning of skipped) context.warn(warning);
  const code = await context.show({
    kind: 'LeaderElectionList',
    items,
    columns: [
      { header: 'TOPIC', value: (row) => row.topic },
      { header: 'PARTITION', value: (row) => row.partition, right: true },
      { header: 'BEFORE', value: (row) => leaderText(row.leaderBefore), right: true },
      { header: 'LEADER', value: (row) => leaderText(row.leaderId), right: true },
    ],
    errors,
  });
  return code === EXIT.done && skipped.length > 0 ? EXIT.incomplete : code;
}

async function elect(
  context: Context,
  admin: Admin,
  { partitions, unclean }: { readonly partitions: readonly PartitionName[] | 'all'; readonly unclean: boolean },
): Promise<readonly JsonError[]> {
  if (context.options.dryRun === true) {
    context.note('nothing was changed: --dry-run');
    return [];
  }
  try {
    await admin.electLeaders(partitions, { ...context.call, unclean });
    return [];
  } catch (error) {
    const partial = itemErrors(error);
    if (partial === undefined) throw error;
    // The wanted replica is the leader already, so the request is fulfilled.
    return partial.errors.filter(({ code }) => code !== 'ELECTION_NOT_NEEDED');
  }
}

function leadersOf(
  topics: readonly TopicDescription[],
): ReadonlyMap<string, PartitionName & { readonly leaderId: number }> {
  const all = topics.flatMap(({ name, partitions }) => partitions.map((each) => ({ topic: name, ...each })));
  return new Map(all.map((each) => [keyOf(each), each]));
}

function leaderText(leaderId: number): string {
  return leaderId < 0 ? 'none' : String(leaderId);
}
