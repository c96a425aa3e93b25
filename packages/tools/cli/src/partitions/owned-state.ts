import { refuseAnyOwned } from '@moldau/admin-plans';
import type { Context } from '../context.ts';
import type { InternalOptions } from '../input/allow-internal.ts';

/** @throws MoldauError POLICY_VIOLATION if one of the groups or topics has an owner, and the options do not allow that */
export async function checkNotOwned(
  context: Context,
  type: 'group' | 'topic',
  names: readonly string[],
  { allowInternal = false }: InternalOptions,
): Promise<void> {
  if (!allowInternal) await refuseAnyOwned(await context.admin(), type, names, context.call);
}
