import { counted } from '@moldau/base';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { instantText } from '../../output/time-text.ts';
import { POINT_COLUMNS, unreadableText } from './points.ts';

/** Retires the folder of another cluster, and shows the restore points that it had. */
export async function retire(context: Context, storeId: string, { force }: { readonly force?: true }): Promise<number> {
  const admin = await context.admin();
  const stores = await admin.listBackups({ ...context.call, storeId });
  const store = stores.find((each) => each.storeId === storeId && !each.isOwn);
  if (store === undefined)
    throw usageError(`no other cluster in the bucket has the folder ${storeId}`, 'npx moldau backup list --all');
  const newest = store.points.at(-1);
  if (newest !== undefined)
    context.note(`its newest restore point was made at ${instantText(newest.timeMs, Date.now())}`);
  if (store.problem !== '') context.note(unreadableText(store));
  if (context.options.dryRun === true) context.note('nothing was changed: --dry-run');
  else {
    const points = store.problem === '' ? counted(store.points.length, 'restore point') : 'all restore points';
    const kept =
      store.usedBy.length === 0
        ? ''
        : `, except for those that the clusters with the folders ${store.usedBy.join(', ')} use`;
    const loss = `this deletes ${points} of the cluster folder ${storeId} for good, and cannot be undone. The deletion of its objects begins at once${kept}. If its cluster still runs, that loses its evicted records`;
    await context.confirm(loss, { text: storeId, what: 'the id of the cluster folder' });
    await admin.retireStore(storeId, { ...context.call, force });
    context.note(
      'the cluster folder is retired; garbage collection now deletes its objects, except those that other clusters use',
    );
  }
  return await context.show({ kind: 'RestorePointList', items: store.points, columns: POINT_COLUMNS });
}
