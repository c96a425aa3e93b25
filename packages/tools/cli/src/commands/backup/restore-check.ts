import { bytesText, counted } from '@moldau/base';
import { type BackupVerification, MoldauError, type RestorePoint } from '@moldau/client';
import type { Context } from '../../context.ts';

/** `backup restore` reads a point of up to this size before it asks, which takes seconds. A larger one would delay the recovery. */
const CHECKED_BYTES_MAX = 1024 * 1024 * 1024;
const NAMED_DAMAGES_MAX = 5;

export type Verdict = 'sound' | 'damaged' | 'unchecked';

export interface Chosen {
  readonly storeId: string;
  readonly point: RestorePoint;
}

/** Returns undefined for a large point, which {@link checkLargePoint} reads when the cluster serves. */
export async function checkSmallPoint(context: Context, chosen: Chosen): Promise<Verdict | undefined> {
  return chosen.point.bytes > CHECKED_BYTES_MAX ? undefined : await checkPoint(context, chosen);
}

/** It may take hours, so a user who accepts losses does not wait for it. */
export async function checkLargePoint(
  context: Context,
  chosen: Chosen,
  { acceptLosses }: { readonly acceptLosses?: true },
): Promise<Verdict> {
  if (acceptLosses) return unchecked(context, chosen, `it has over ${bytesText(CHECKED_BYTES_MAX)}`);
  context.note(
    `clients can start now. This command goes on to check ${bytesText(chosen.point.bytes)} of records for damage; Ctrl-C ends only that check`,
  );
  const progress = context.progress('byte', { isDrawn: true });
  return await checkPoint(context, chosen, ({ bytes }) =>
    progress({ count: bytes, share: undefined, text: `${bytesText(bytes)} read` }),
  );
}

/** A restore itself reads few records. This reads all, and warns of the unreadable ones. */
async function checkPoint(
  context: Context,
  chosen: Chosen,
  onProgress?: (soFar: BackupVerification) => void,
): Promise<Verdict> {
  const { storeId, point } = chosen;
  try {
    const admin = await context.admin();
    const { damages, damageCount } = await admin.verifyBackup(
      { storeId, pointId: point.id },
      { ...context.call, onProgress },
    );
    if (damageCount === 0) return 'sound';
    const names = damages
      .slice(0, NAMED_DAMAGES_MAX)
      .map((each) => `${each.topic}-${each.partition} (offsets ${each.startOffset} to ${each.endOffset - 1n})`);
    context.warn(
      `point ${point.id} has ${counted(damageCount, 'damaged range')}, so these records are lost, and consumers get an error there: ${names.join(', ')}. For all of them, run ${verifyCommand(chosen)}`,
    );
    return 'damaged';
  } catch (error) {
    // The point may have expired since its restore. And no failed check may keep a cluster from its recovery.
    if (!(error instanceof MoldauError) || error.code === 'ABORTED') throw error;
    return unchecked(context, chosen, `the check has failed (${error.message})`);
  }
}

function unchecked(context: Context, chosen: Chosen, reason: string): Verdict {
  const { id, damaged } = chosen.point;
  context.warn(`the records of point ${id} were not checked for damage, as ${reason}. Run ${verifyCommand(chosen)}`);
  return damaged.length > 0 ? 'damaged' : 'unchecked';
}

function verifyCommand({ storeId, point }: Chosen): string {
  return `npx moldau backup verify ${point.id} --store=${storeId}`;
}
