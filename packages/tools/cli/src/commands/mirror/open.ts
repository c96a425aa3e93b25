import { counted } from '@moldau/base';
import { openSource } from '@moldau/mirror';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';
import { openTarget } from './source.ts';

const COLUMNS: readonly Column<{ readonly topic: string }>[] = [{ header: 'TOPIC', value: (each) => each.topic }];

export async function openMirror(
  context: Context,
  name: string,
  { topics, peer }: { readonly topics?: readonly string[]; readonly peer?: string },
): Promise<number> {
  if (topics?.length === 0) throw usageError('--topics names no topic', 'leave it out to open all topics');
  const client = await openTarget(context);
  let opened = await openSource(client, { name, topics, peerClusterId: peer, validateOnly: true }, context.call);
  const { peerClusterId, copies } = opened;
  if (copies.length > 0)
    context.warn(
      `this gives up a failback. It may have moved records of ${counted(copies.length, 'topic')} into topics named __failback.*`,
    );
  const what = `this makes ${counted(opened.topics.length + copies.length, 'topic')} writable here. If cluster ${peerClusterId} still runs, both clusters may accept records, and clients with a standby go on following its takeover`;
  if (context.options.dryRun === true) context.note(`${what}: --dry-run, nothing was changed`);
  else {
    await context.confirm(`${what}. Only a failback undoes it`, { text: name, what: 'the name of the mirror' });
    opened = await openSource(client, { name, topics, peerClusterId }, context.call);
  }
  for (const warning of opened.warnings) context.warn(warning);
  const items = [...opened.topics, ...opened.copies].sort().map((topic) => ({ topic }));
  return await context.show({ kind: 'OpenedTopicList', items, columns: COLUMNS });
}
