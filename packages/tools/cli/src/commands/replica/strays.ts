import { bytesText, counted } from '@moldau/base';
import type { StrayList, StrayReplica } from '@moldau/client';
import { CliError, EXIT, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';

const COLUMNS: readonly Column<StrayReplica>[] = [
  { header: 'TOPIC', value: (each) => each.topic || '(unknown)' },
  { header: 'PARTITION', value: (each) => each.partition, right: true },
  { header: 'SIZE', value: (each) => bytesText(each.sizeBytes), right: true },
  { header: 'PATH', value: (each) => each.path },
];

/** Without an id it asks all brokers, and reports each one that does not answer. */
export async function listStrays(context: Context, only: number | undefined): Promise<number> {
  if (only !== undefined) return await show(context, (await straysOf(context, only)).strays);
  const { brokers } = await (await context.admin()).describeCluster(context.call);
  const errors: JsonError[] = [];
  const lists = await Promise.all(
    brokers.map(async ({ brokerId }) => {
      try {
        return (await straysOf(context, brokerId)).strays.map((each) => ({ brokerId, ...each }));
      } catch (error) {
        const cause = explain(error);
        if (cause === undefined || cause.exitCode === EXIT.interrupted) throw error;
        errors.push({ name: `broker ${brokerId}`, code: cause.code, message: cause.message, hint: cause.hint });
        return [];
      }
    }),
  );
  return await context.show<StrayReplica & { readonly brokerId: number }>({
    kind: 'StrayReplicaList',
    items: lists.flat(),
    errors,
    columns: [{ header: 'BROKER', value: (each) => each.brokerId, right: true }, ...COLUMNS],
  });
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
  if (count > strays.length)
    context.warn(`this covers only the first ${strays.length} of ${count} stray replicas of broker ${brokerId}`);
  return { strays, count };
}

function show(context: Context, items: readonly StrayReplica[]): Promise<number> {
  return context.show({
    kind: 'StrayReplicaList',
    items,
    columns: COLUMNS,
  });
}
