import { counted } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import { elect, type FullerFollower, fullerFollowers, notUploaded, shorterFollowers } from './fuller-followers.ts';
import { TOPIC_COLUMNS, topicRow } from './status.ts';

const LINES_MAX = 20;

/** Gives up the cluster's folder in the bucket, and shows what it had. */
export async function reset(context: Context, { force = false }: { readonly force?: boolean }): Promise<number> {
  const admin = await context.admin();
  const { location, storeId, topics } = await admin.describeStorage([], context.call);
  if (storeId === '') throw new MoldauError('INVALID_REQUEST', 'there is nothing to reset: no topic was ever tiered');
  const shown = { kind: 'TopicStorageList', items: topics.map(topicRow), columns: TOPIC_COLUMNS };
  const { electable, stuck, uncompared } = await fullerFollowers(context);
  if (uncompared.length > 0)
    context.warn(
      `a broker is down or does not answer, so not all replicas of ${counted(uncompared.length, 'partition')} were compared, such as ${uncompared[0]}. With --force, older records that only some replicas have can be lost too`,
    );
  for (const each of electable.slice(0, LINES_MAX))
    context.note(`${surplusText(each)}, so it becomes the preferred leader first`);
  acceptLoss(context, stuck, force);
  if (context.options.dryRun === true) {
    context.note('nothing was changed: --dry-run');
    return await context.show(shown);
  }
  const loss = `this loses the evicted records of ${counted(topics.length, 'topic')} in the cluster folder ${storeId} for good, and its deleted topics. It cannot be undone. The old objects and restore points stay in the bucket until you retire that folder`;
  await context.confirm(loss, { text: storeId, what: 'the id of the cluster folder' });
  // Leaders may have changed while the question was open.
  const elected = (await fullerFollowers(context)).electable;
  await elect(context, elected);
  const send = (): Promise<string> => admin.resetStorage(storeId, { ...context.call, force });
  // The brokers refuse while the replicas of a partition start at different offsets.
  const next = await send().catch(async (error: unknown) => {
    if (!(error instanceof MoldauError) || error.code !== 'POLICY_VIOLATION') throw error;
    await copyToShorter(context);
    return await send();
  });
  context.note(
    `uploads now go to ${location}/${next}; npx moldau backup retire ${storeId} frees the old folder. Never do that if these disks are a copy: it is the folder of the original cluster`,
  );
  const errors = (await notUploaded(context, elected)).map((each) => ({
    code: 'FAILED',
    name: keyOf(each),
    message: `the reset is done, but the new cluster folder does not have offsets ${each.start} to ${each.endOffset - 1n} yet`,
    hint: `keep broker ${each.brokerId} the leader until npx moldau storage status --partitions shows them as uploaded`,
  }));
  return await context.show({ ...shown, errors });
}

/** Has the followers that lack older records copy their leader's log. The bucket may no longer have those records. */
async function copyToShorter(context: Context): Promise<void> {
  const admin = await context.admin();
  for (const each of await shorterFollowers(context)) {
    context.note(`broker ${each.brokerId} lacks older records of ${keyOf(each)}, so it copies the leader's log first`);
    await admin.repairReplica(each, context.call).catch((error: unknown) => {
      if (!(error instanceof MoldauError)) throw error;
      throw new CliError(error.code, `nothing was reset: ${error.message}`, {
        exitCode: EXIT.someFailed,
        hint: `reassign ${keyOf(each)} without broker ${each.brokerId}; or add --force, which loses those records if that broker is elected before they are uploaded`,
      });
    });
  }
}

/** @throws CliError if there is a loss, and no `--force` */
function acceptLoss(context: Context, followers: readonly FullerFollower[], force: boolean): void {
  for (const each of followers.slice(0, LINES_MAX)) context.warn(`${surplusText(each)}, but cannot be elected now`);
  if (force || followers.length === 0) return;
  throw new CliError(
    'FAILED',
    `nothing was reset: that would delete records of ${counted(followers.length, 'partition')} from the disks`,
    {
      exitCode: EXIT.someFailed,
      hint: 'wait until those replicas are in sync and no reassignment moves them, and let leader.preferred.zones and leader.drained.zones favour their zones; or give the records up with --force',
    },
  );
}

function surplusText(follower: FullerFollower): string {
  const { brokerId, start, leaderStart } = follower;
  return `broker ${brokerId} has offsets ${start} to ${leaderStart - 1n} of ${keyOf(follower)}, which the leader lacks`;
}
