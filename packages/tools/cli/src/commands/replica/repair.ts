/** `replica repair`. It keeps no state: each run compares the replicas, and does what is left. */
import { ranksOf } from '@moldau/admin-plans';
import { present } from '@moldau/base';
import type { ReplicaComparison, ReplicaRepair } from '@moldau/client';
import { brokersText, inLeaderOrder } from '@moldau/metadata';
import { CliError, EXIT, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { isWholeTopic, keyOf, partitionsOf, topicOf } from '../../partitions/partition-arguments.ts';
import { detailsOf, showComparisons } from './comparison-output.ts';

interface RepairFlags {
  readonly from: number;
  readonly allowWritePause?: boolean;
}

/** Replaces the replicas that differ from the chosen one, one at a time, and compares all again. */
export async function repairReplicas(
  context: Context,
  name: string,
  { from, allowWritePause }: RepairFlags,
): Promise<number> {
  if (isWholeTopic(name)) throw usageError(`${name} is not a partition`, 'write TOPIC/PARTITION');
  const admin = await context.admin();
  const topics = await admin.describeTopics([topicOf(name)], context.call);
  const partition = present(partitionsOf(name, topics)[0], 'the named partition');
  const replicas = topics[0]?.partitions[partition.partition]?.replicas ?? [];
  if (!replicas.includes(from))
    throw usageError(`broker ${from} has no replica of ${name}`, `choose one of ${brokersText(replicas)}`);
  const before = await admin.compareReplicas(partition, context.call);
  const { brokers } = await admin.describeCluster(context.call);
  const wrong = wrongReplicas(before, inLeaderOrder(replicas, ranksOf(brokers, topics[0])), from);
  if (wrong.length === 0) return await finish(context, before);
  const repairOf = (brokerId: number): ReplicaRepair => ({
    ...partition,
    brokerId,
    sourceId: from,
    expectedTopicId: topics[0]?.topicId,
  });
  const options = { ...context.call, allowWritePause };
  // While a copy runs, the ISR is smaller than it will be for the later ones.
  const checked = before.unknown.some(({ isCopying }) => isCopying) ? wrong.slice(0, 1) : wrong;
  for (const id of checked)
    await admin.repairReplica(repairOf(id), { ...options, validateOnly: true }).catch(throwWithHint);
  const plan = `broker ${from} leads ${name}, and its replica replaces that of ${brokersText(wrong)}`;
  if (context.options.dryRun === true) await showComparisons(context, [before]);
  else for (const line of detailsOf(before)) context.note(line);
  context.note(plan);
  if (
    !(await context.mayChange(
      `this deletes the records of ${name} that broker ${from} does not have. This cannot be undone`,
    ))
  )
    return EXIT.done;
  for (const id of wrong) {
    const progress = context.progress('offset', { isDrawn: true });
    const onProgress = (offset: bigint): void => {
      const count = Math.max(0, Number(offset - before.startOffset));
      const share = count / Math.max(1, count, Number(before.endOffset - before.startOffset));
      progress({ count, share, text: `broker ${id} has copied up to offset ${offset}` });
    };
    await admin.repairReplica(repairOf(id), { ...options, onProgress }).catch(throwWithHint);
    context.note(`broker ${id} is in sync again`);
  }
  return await finish(context, await admin.compareReplicas(partition, context.call));
}

/**
 * Returns the replicas to repair: first those whose copy has begun, then the others in the order of election. So the
 * preferred leader is right before the controller can elect it again.
 */
function wrongReplicas(comparison: ReplicaComparison, replicas: readonly number[], from: number): number[] {
  const { groups, unknown } = comparison;
  const unread = unknown.find(({ brokerId }) => brokerId === from);
  if (unread !== undefined)
    throw new CliError('FAILED', `${keyOf(comparison)} cannot be repaired from broker ${from}: ${unread.reason}`, {
      exitCode: EXIT.someFailed,
    });
  const differing = groups.filter((group) => !group.includes(from)).flat();
  return [
    ...unknown.filter(({ isCopying }) => isCopying).map(({ brokerId }) => brokerId),
    ...replicas.filter((id) => differing.includes(id)),
  ];
}

async function finish(context: Context, comparison: ReplicaComparison): Promise<number> {
  await showComparisons(context, [comparison]);
  if (comparison.result === 'same' || comparison.result === 'evicted') return EXIT.done;
  context.warn(whatIsLeft(comparison));
  return comparison.result === 'different' ? EXIT.no : EXIT.incomplete;
}

function whatIsLeft({ result, groups, unknown }: ReplicaComparison): string {
  if (result === 'different')
    return groups.length > 1
      ? 'the replicas still differ, as after a change of leader during a copy: run this command again'
      : 'the replicas agree, but a repair does not change the bucket: upload the topic again';
  return unknown.length > 0
    ? 'not all replicas were compared: run this command again when they are in sync'
    : 'the bucket was not compared: run this command again when it can be read';
}

function throwWithHint(error: unknown): never {
  const known = explain(error);
  if (known?.code !== 'POLICY_VIOLATION') throw error;
  const hint = 'wait until the other replicas are in sync, or add --allow-write-pause';
  throw new CliError(known.code, known.message, { exitCode: EXIT.someFailed, hint });
}
