// The deleted topics that the bucket keeps.
import { purgeLossText } from '@moldau/admin-plans';
import { bytesText, counted, printable } from '@moldau/base';
import type { DeletedTopic } from '@moldau/client';
import { CliError, EXIT, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { prompt } from '../../input/prompt.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';

const COLUMNS: readonly Column<DeletedTopic>[] = [
  { header: 'NAME', value: (topic) => topic.name },
  { header: 'PARTITIONS', value: (topic) => topic.partitions, right: true },
  { header: 'SIZE', value: (topic) => bytesText(topic.bytes), right: true },
  { header: 'DELETED', value: (topic) => timeText(topic.deletedMs) },
  { header: 'KEPT-UNTIL', value: (topic) => timeText(topic.expiresMs) },
  { header: 'ID', value: (topic) => topic.topicId },
];

export async function listDeletedTopics(context: Context): Promise<number> {
  const items = await (await context.admin()).listDeletedTopics(context.call);
  return await context.show({ kind: 'KeptTopicList', items, columns: COLUMNS });
}

export async function purgeTopics(context: Context, names: readonly string[], id: string | undefined): Promise<number> {
  const admin = await context.admin();
  const kept = (await admin.listDeletedTopics(context.call)).filter(
    ({ name, topicId }) => names.includes(name) && topicId === (id ?? topicId),
  );
  const errors: JsonError[] = names
    .filter((name) => !kept.some((each) => each.name === name))
    .map((name) => {
      const { code, message, hint } = notKept(name, id);
      return { name, code, message, hint };
    });
  const items: DeletedTopic[] = [];
  const what = purgeLossText(kept);
  if (kept.length > 0 && context.options.dryRun === true) context.note(what);
  for (const topic of kept.length > 0 && (await context.mayChange(what)) ? kept : []) {
    try {
      await admin.purgeDeletedTopic(topic, context.call);
      items.push(topic);
    } catch (error) {
      const explained = explain(error);
      if (explained === undefined || explained.exitCode === EXIT.interrupted) throw error;
      errors.push({ name: topic.name, code: explained.code, message: explained.message, hint: explained.hint });
    }
  }
  const columns = COLUMNS.filter(({ header }) => header !== 'KEPT-UNTIL');
  return await context.show({ kind: 'PurgedTopicList', items, columns, errors });
}

/** Returns the deleted topic that the user means; undefined if none is listed. Among several, only the user can choose. */
export async function chooseDeleted(
  context: Context,
  name: string,
  id: string | undefined,
): Promise<DeletedTopic | undefined> {
  const all = await (await context.admin()).listDeletedTopics(context.call);
  const found = all.filter((each) => each.name === name && each.topicId === (id ?? each.topicId));
  if (found.length <= 1) return found[0];
  const lines = found.map(
    ({ deletedMs, partitions, bytes, topicId }, index) =>
      `${index + 1}: deleted ${timeText(deletedMs)}, ${counted(partitions, 'partition')}, ${bytesText(bytes)}, id ${topicId}`,
  );
  const several = [`${found.length} deleted topics have the name ${name}`, ...lines];
  if (context.io.stdin.isTTY !== true || context.options.yes === true)
    throw usageError(several.join('\n'), 'choose one with --id');
  context.io.stderr.write(`${several.map(printable).join('\n  ')}\n`);
  const response = (await prompt(context.io, `Which one comes back? [1-${found.length}] `)).trim();
  const chosen = found.find((_, index) => response === String(index + 1));
  if (chosen === undefined) throw usageError('nothing was changed');
  return chosen;
}

export function notKept(name: string, id: string | undefined): CliError {
  const message = `no deleted topic ${name}${id === undefined ? '' : ` with the id ${id}`} is kept; only tiered topics are`;
  return new CliError('UNKNOWN_TOPIC_OR_PARTITION', message, {
    exitCode: EXIT.someFailed,
    hint: 'moldau topic list --deleted',
  });
}
