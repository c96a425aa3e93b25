import { setTimeout as delay } from 'node:timers/promises';
import { bytesText, counted, printable } from '@moldau/base';
import type { PointChoice, RestoreDescription, StoreDescription } from '@moldau/client';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { instantText } from '../../output/time-text.ts';
import { hasOmissions, noteLeftOut, POINT_COLUMNS, unreadableText } from './points.ts';
import { type Chosen, checkLargePoint, checkSmallPoint, type Verdict } from './restore-check.ts';

const POLL_MS = 200;
const LISTING = { kind: 'RestoreList', columns: POINT_COLUMNS };
const LOSS = {
  code: 'CORRUPT_MESSAGE',
  message: 'the restore is done, but has lost damaged records; the output above names them',
  hint: 'restore another point into a new cluster, or accept the loss with --accept-losses',
};
const UNCHECKED = {
  code: 'FAILED',
  message: 'the restore is done, but its records could not be checked for damage',
  hint: 'run the command again, or do without the check with --accept-losses',
};

interface RestoreFlags {
  readonly partial?: true;
  readonly acceptLosses?: true;
  readonly ignoreAcls?: true;
}

/** Begins a restore, or finds the one that has begun, and waits for its end. */
export async function restore(context: Context, choice: PointChoice, flags: RestoreFlags): Promise<number> {
  const admin = await context.admin();
  const begun = await admin.describeRestore(context.call);
  if (begun !== undefined) {
    const { storeId = begun.storeId, pointId = begun.point.id } = choice;
    const fact = `this cluster ${begun.isDone ? 'was' : 'is being'} restored from point ${begun.point.id}`;
    if (storeId !== begun.storeId || pointId !== begun.point.id)
      throw usageError(fact, 'restore into a new cluster, or take single topics with npx moldau topic fork');
    context.note(`${fact} already; nothing was changed`);
    const verdict = await checkSmallPoint(context, begun);
    return await follow(context, begun, { ...flags, verdict });
  }
  const stores = await admin.listBackups({ ...context.call, allStores: true, storeId: choice.storeId });
  const { storeId, point } = choosePoint(stores, choice);
  const store = stores.find((each) => each.storeId === storeId);
  if (store?.problem) context.note(unreadableText(store));
  const whole = store?.points.findLast((each) => !hasOmissions(each) && each.damaged.length === 0);
  const made = instantText(point.timeMs, Date.now());
  context.note(`restore point ${point.id} is a backup of cluster ${point.clusterId}, made at ${made}`);
  noteLeftOut(context, point);
  if (point.damaged.length > 0 && whole !== undefined)
    context.note(`the newest complete point is ${whole.id} of ${instantText(whole.timeMs, Date.now())}`);
  if (hasOmissions(point) && flags.partial !== true)
    throw usageError(
      `${counted(point.leftOutCount, 'topic')} would come back empty, which may split transactions`,
      `accept that with --partial${whole === undefined ? '' : `, or restore the newest complete point, ${whole.id} of ${instantText(whole.timeMs, Date.now())}`}`,
    );
  const verdict = await checkSmallPoint(context, { storeId, point });
  const what = `this restores ${counted(point.topicCount, 'topic')} (${bytesText(point.bytes)}), with the users and ACLs of that time. It cannot be undone: a cluster is restored only once. The restore point and its cluster folder stay as they are`;
  if (!(await context.mayChange(what))) return await context.show({ ...LISTING, items: [{ storeId, ...point }] });
  const spec = { storeId, pointId: point.id, partial: point.leftOutCount > 0, keepsProtection: !flags.ignoreAcls };
  return await follow(context, await admin.restoreBackup(spec, context.call), { ...flags, verdict });
}

/**
 * Chooses the restore point, and never guesses among clusters. A cluster folder that cannot be read may be the one that
 * the user means.
 *
 * @throws CliError
 */
function choosePoint(stores: readonly StoreDescription[], { storeId, pointId }: PointChoice): Chosen {
  const named = stores.filter((store) => (storeId === undefined ? !store.isOwn : store.storeId === storeId));
  const unreadable = named.filter(({ problem, points }) => problem !== '' && points.length === 0);
  const [first, ...others] = named.flatMap((store) => {
    const point = store.points.findLast(({ id }) => id === (pointId ?? id));
    return point === undefined ? [] : [{ storeId: store.storeId, point }];
  });
  if (first === undefined) {
    const place =
      storeId === undefined ? 'no other cluster in the bucket has' : `the bucket has no cluster folder ${storeId} with`;
    const lack = `${place} ${pointId === undefined ? 'a restore point' : `the point ${pointId}`}`;
    throw new CliError('RESOURCE_NOT_FOUND', [lack, ...unreadable.map(unreadableText)].join('\n'), {
      exitCode: EXIT.someFailed,
      hint: "see npx moldau backup list --all. A restore needs a new cluster, with the old one's remote.log.storage.url and secrets",
    });
  }
  if (others.length === 0 && (pointId !== undefined || unreadable.length === 0)) return first;
  const ids = [first, ...others, ...unreadable].map((each) => each.storeId);
  throw usageError(
    `the bucket has the folders of several clusters: ${ids.join(', ')}`,
    'name a point or a --store of npx moldau backup list --all',
  );
}

async function follow(
  context: Context,
  first: RestoreDescription,
  terms: RestoreFlags & { readonly verdict: Verdict | undefined },
): Promise<number> {
  const admin = await context.admin();
  if (!first.isDone)
    context.note('the restore goes on if this command ends. If it stands still, npx moldau why tells the cause');
  const progress = context.progress('step', { isDrawn: true });
  let state = first;
  for (let told = ''; !state.isDone; ) {
    const { step, problem } = state;
    if (problem !== '' && problem !== told) context.note(`${step} is delayed: ${problem}`);
    told = problem;
    progress({ count: 0, share: undefined, text: printable(step) });
    await delay(POLL_MS);
    const next = await admin.describeRestore(context.call);
    if (next === undefined)
      throw new CliError('FAILED', 'the cluster has given up the restore', {
        exitCode: EXIT.someFailed,
        hint: 'run the command again',
      });
    state = next;
  }
  const { storeId, point, warnings } = state;
  for (const warning of warnings) context.warn(warning);
  context.note(
    `the cluster is ready for clients. It reads its older records from the cluster folder ${storeId}: do not delete that folder`,
  );
  context.note(
    'new records get the offsets of the lost ones: restart all clients, and set back offsets that other programs store',
  );
  const verdict = terms.verdict ?? (await checkLargePoint(context, state, terms));
  const hasLostRecords = state.hasLostRecords || verdict === 'damaged';
  const isAccepted = terms.acceptLosses === true || (!hasLostRecords && verdict === 'sound');
  const errors = isAccepted ? [] : [hasLostRecords ? LOSS : UNCHECKED];
  await context.show({ ...LISTING, items: [{ storeId, ...point, warnings, hasLostRecords }], errors });
  return errors.length > 0 ? EXIT.incomplete : EXIT.done;
}
