import { counted } from '@moldau/base';
import {
  addresseeOf,
  declaredQueues,
  findReaders,
  Gaps,
  hasRecord,
  Letters,
  type OtherReaders,
  openSender,
  queuesOfLetters,
  readRanges,
  resend,
} from '@moldau/gateway';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import { clearLetters, findLetters, type LetterOptions, noteSkipped, shownError } from './letters.ts';
import { rejectQueueName } from './queue-name.ts';

export interface ResendOptions extends LetterOptions {
  readonly to?: string;
}

/** The letters with one target, group and error. */
interface Pile {
  readonly topic: string;
  readonly group: string;
  /** The only share group that gets them; null for all. */
  readonly addressee: string | null;
  readonly error: string;
  letters: number;
  /** Unix ms. */
  firstTimestamp: number;
  lastTimestamp: number;
}

const KIND = 'DeadLetterResendList';

const PILE: readonly Column<Pile>[] = [
  { header: 'TO-TOPIC', value: (pile) => pile.topic },
  { header: 'GROUP', value: (pile) => pile.group },
  { header: 'LETTERS', value: (pile) => pile.letters, right: true },
  { header: 'FIRST-TIME', value: (pile) => timeText(pile.firstTimestamp) },
  { header: 'LAST-TIME', value: (pile) => timeText(pile.lastTimestamp) },
  { header: 'ERROR', value: (pile) => pile.error },
];

/** Errors that the preview tells apart. Many errors name their record, so that each letter has its own. */
const ERRORS_SHOWN_MAX = 20;
/** How the client names a record that it cannot read. Without that, the letters of one cause have one error. */
const RECORD_PLACE = /(?<=\bthe (?:record|key|value)) at offset \d+(?: of [\w.-]+\/\d+)?/g;

/** Shows the letters by error, asks, and sends them as new records. Letters that arrive meanwhile stay. */
export async function resendLetters(context: Context, topic: string, options: ResendOptions): Promise<number> {
  if (options.to === topic) throw usageError('--to names the dead-letter topic itself');
  const found = await findLetters(context, topic, options);
  const { piles, emptyCount, declared } = await preview(context, found, options);
  if (found.origins.size === 0) await rejectQueueName(context, topic);
  const client = await context.client();
  const { keepsFailed: deletes, hidden, deleted } = await queuesOfLetters(client, topic, found.origins, context.call);
  // A client of 0.2 can list a deleted queue again.
  const gone = deleted.filter((queue) => declared.get(queue.topic)?.includes(queue.group) === false);
  const orphan = piles.find((pile) => gone.some((queue) => queue.topic === pile.topic && queue.group === pile.group));
  if (orphan !== undefined && options.to === undefined)
    throw usageError(
      `queue ${orphan.group} was deleted, so its jobs would run in other queues or in none: declare it again, discard its letters, or choose with --group or --to`,
    );
  if (piles.length === 0) await context.show({ kind: KIND, items: [], columns: PILE });
  else await showWithReaders(context, piles);
  noteSkipped(context, found);
  if (emptyCount > 0) {
    const message = `${counted(emptyCount, 'letter')} without the record cannot be sent back`;
    const hint = `npx moldau dead-letter list ${topic} shows their origins; a group needs errors.deadletterqueue.copy.record.enable=true`;
    context.tellError({ code: 'FAILED', message, hint });
  }
  const code = emptyCount > 0 ? EXIT.someFailed : EXIT.done;
  const total = piles.reduce((sum, { letters }) => sum + letters, 0);
  // The Kafka protocol shows that a queue is declared, but not whether it counts its failed jobs.
  const clears = deletes || hidden.length > 0 || piles.some((pile) => declared.get(pile.topic)?.includes(pile.group));
  if (!deletes && hidden.length > 0)
    context.note(
      `the letters stay in ${topic}: deleting those of a queue needs DescribeConfigs on ${hidden.join(', ')}`,
    );
  if (total === 0) {
    context.note('there are no letters to send back');
    // An earlier run may have ended before it deleted its letters.
    if (!clears || context.options.dryRun === true) return code;
    await using cleaner = await openSender(client, topic, context.call.signal);
    await clearLetters(context, cleaner, found, { topic, deletes });
    return code;
  }
  const targets = [...new Set(piles.map((pile) => pile.topic))];
  // A missing topic shows before anything is sent.
  const described = await (await context.admin()).describeTopics(targets, context.call);
  const reach = piles.every(({ addressee }) => addressee === null) ? ', where every group gets them' : '';
  const after = deletes ? `are then deleted from ${topic}` : `also stay in ${topic} for its retention`;
  const what = `this sends ${counted(total, 'letter')} to ${targets.join(', ')}${reach}. This cannot be undone; the letters ${after}`;
  if (!(await context.mayChange(what))) return code;
  const partitionCounts = new Map(described.map(({ name, partitions }) => [name, partitions.length]));
  await using sender = await openSender(client, topic, context.call.signal);
  if (!sender.isTransactional) context.note('no transaction can be used, so a failure may double the last letters');
  // Somebody else may have sent some since the preview.
  const resent = await readRanges(client, topic, found.selection.places, context.call);
  const left = new Letters(client, { ...found.selection, resent });
  const advance = context.progress('letter', { isDrawn: true });
  let sent = 0;
  for await (const count of resend(left, sender, { to: options.to, partitionCounts, declared })) {
    sent += count;
    advance({ count: sent, share: Math.min(sent / total, 1) });
  }
  context.note(`sent ${counted(sent, 'letter')} back`);
  if (clears) await clearLetters(context, sender, found, { topic, deletes });
  return code;
}

/** Prints the piles, and says on stderr who gets them. */
async function showWithReaders(context: Context, piles: readonly Pile[]): Promise<void> {
  const gaps = new Gaps(context.call);
  const readersOf = await findReaders(await context.admin(), gaps);
  const isComplete = gaps.all.length === 0;
  const items = piles.map((pile) => ({ ...pile, otherReaders: { ...readersOf([pile]), isComplete } }));
  await context.show({ kind: KIND, items, columns: PILE });
  const lines = items.flatMap(({ topic, group, addressee, otherReaders }) => {
    const letters = `the letters${group && ` of ${group}`} in ${topic}`;
    const others = namesOf(otherReaders);
    const spared = addressee === group ? readersOf([{ topic, group, addressee: null }]).queues : [];
    return [
      ...(spared.length === 0 ? [] : [`${letters} do not go to the topic's other queues: ${spared.join(', ')}`]),
      ...(others === '' ? [] : [`${letters} also go to: ${others}`]),
    ];
  });
  for (const line of new Set(lines)) context.note(line);
  for (const { part, message } of gaps.all)
    context.warn(`the ${part} cannot all be listed, so more may get the letters: ${message}`);
}

function namesOf({ consumerGroups, queues }: OtherReaders): string {
  return [...queues.map((name) => `queue ${name}`), ...consumerGroups.map((name) => `consumer group ${name}`)].join(
    ', ',
  );
}

async function preview(context: Context, found: Letters, { to }: ResendOptions) {
  const admin = await context.admin();
  const declared = new Map<string, readonly string[]>();
  const piles = new Map<string, Pile>();
  let emptyCount = 0;
  for await (const { letters } of found.read()) {
    for (const letter of letters) {
      if (!hasRecord(letter)) {
        emptyCount++;
        continue;
      }
      const {
        facts,
        message: { timestamp },
      } = letter;
      const topic = to ?? facts.topic;
      const queues = declared.get(topic) ?? (await declaredQueues(admin, topic, context.call));
      declared.set(topic, queues);
      const addressee = addresseeOf(letter, topic, queues);
      const own = {
        topic,
        group: facts.group ?? '',
        addressee,
        error: shownError(facts.message?.replace(RECORD_PLACE, '') ?? ''),
      };
      const isShown = piles.size < ERRORS_SHOWN_MAX || piles.has(JSON.stringify(own));
      const of = isShown ? own : { ...own, error: '(other errors)' };
      const pile = piles.get(JSON.stringify(of)) ?? {
        ...of,
        letters: 0,
        firstTimestamp: timestamp,
        lastTimestamp: timestamp,
      };
      pile.letters++;
      pile.firstTimestamp = Math.min(pile.firstTimestamp, timestamp);
      pile.lastTimestamp = Math.max(pile.lastTimestamp, timestamp);
      piles.set(JSON.stringify(of), pile);
    }
  }
  return { piles: [...piles.values()].sort((left, right) => right.letters - left.letters), emptyCount, declared };
}
