import { bytesText, counted } from '@moldau/base';
import type { StrayList, StrayReplica } from '@moldau/client';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

export async function listStrays(context: Context, brokerId: number): Promise<number> {
  return await show(context, (await straysOf(context, brokerId)).strays);
}

/** Deletes exactly the replicas that it has shown. */
export async function discardStrays(
  context: Context,
  brokerId: number,
  paths: readonly string[],
  { all = false }: { readonly all?: boolean },
): Promise<number> {
  const hint = `list them with npx moldau replica strays ${brokerId}`;
  if (all !== (paths.length === 0)) throw usageError('give either the paths of stray replicas or --all', hint);
  const { strays, count } = await straysOf(context, brokerId);
  const unknown = paths.find((path) => !strays.some((each) => each.path === path));
  if (unknown !== undefined) throw usageError(`broker ${brokerId} has no stray replica at ${unknown}`, hint);
  const chosen = strays.filter(({ path }) => all || paths.includes(path));
  await show(context, chosen);
  const what = counted(chosen.length, 'stray replica');
  const question = `broker ${brokerId} deletes ${what}, whose records may exist nowhere else. This cannot be undone`;
  if (chosen.length > 0 && (await context.mayChange(question))) {
    await (await context.admin()).discardStrays(
      brokerId,
      chosen.map(({ path }) => path),
      context.call,
    );
    context.note(`broker ${brokerId} has deleted ${what}`);
    if (all && count > chosen.length) {
      const left = counted(count - chosen.length, 'stray replica');
      throw new CliError('FAILED', `broker ${brokerId} still has ${left}`, {
        exitCode: EXIT.someFailed,
        hint: 'run the command again',
      });
    }
  }
  return EXIT.done;
}

async function straysOf(context: Context, brokerId: number): Promise<StrayList> {
  const { strays, count } = await (await context.admin()).describeStrays(brokerId, context.call);
  if (count > strays.length) context.warn(`this covers only the first ${strays.length} of ${count} stray replicas`);
  return { strays, count };
}

function show(context: Context, items: readonly StrayReplica[]): Promise<number> {
  return context.show({
    kind: 'StrayReplicaList',
    items,
    columns: [
      { header: 'TOPIC', value: (each) => each.topic || '(unknown)' },
      { header: 'PARTITION', value: (each) => each.partition, right: true },
      { header: 'SIZE', value: (each) => bytesText(each.sizeBytes), right: true },
      { header: 'PATH', value: (each) => each.path },
    ],
  });
}
