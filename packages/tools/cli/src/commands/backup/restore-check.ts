import { bytesText, counted } from '@moldau/base';
import { MoldauError, type RestorePoint } from '@moldau/client';
import type { Context } from '../../context.ts';

/** `backup restore` reads a point of up to this size whole, which takes seconds. A larger one would delay the recovery. */
const CHECKED_BYTES_MAX = 1024 * 1024 * 1024;
const NAMED_DAMAGES_MAX = 5;

/** A restore itself reads few records. Returns whether the point is known to have unreadable ones, and warns of them. */
export async function hasDamage(context: Context, storeId: string, point: RestorePoint): Promise<boolean> {
  const command = `npx moldau backup verify ${point.id} --store=${storeId}`;
  const unchecked = (reason: string): boolean => {
    context.warn(`the records of point ${point.id} were not checked for damage, as ${reason}. Run ${command}`);
    return point.damaged.length > 0;
  };
  if (point.bytes > CHECKED_BYTES_MAX) return unchecked(`it has over ${bytesText(CHECKED_BYTES_MAX)}`);
  try {
    const admin = await context.admin();
    const { damages, damageCount } = await admin.verifyBackup({ storeId, pointId: point.id }, context.call);
    if (damageCount === 0) return false;
    const names = damages
      .slice(0, NAMED_DAMAGES_MAX)
      .map((each) => `${each.topic}-${each.partition} (offsets ${each.startOffset} to ${each.endOffset - 1n})`);
    context.warn(
      `point ${point.id} has ${counted(damageCount, 'damaged range')}, so these records are lost, and consumers get an error there: ${names.join(', ')}. For all of them, run ${command}`,
    );
    return true;
  } catch (error) {
    // The point may have expired since its restore. And no failed check may keep a cluster from its recovery.
    if (!(error instanceof MoldauError) || error.code === 'ABORTED') throw error;
    return unchecked(`the check has failed (${error.message})`);
  }
}
