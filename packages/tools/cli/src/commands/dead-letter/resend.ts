import { counted, present, shortened } from '@moldau/base';
import {
  type Destination,
  deletedQueues,
  describeTarget,
  Gaps,
  hasRecord,
  type Letter,
  LetterReaders,
  Letters,
  type LetterTarget,
  openSender,
  partitionIn,
  ReusedIds,
  readerNames,
  readRanges,
  resend,
} from '@moldau/gateway';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import {
  checkOnlyLetters,
  checkSameTopic,
  clearLetters,
  findLetters,
  type LetterOptions,
  noteSkipped,
  reportWithoutHeaders,
  shownError,
} from './letters.ts';
import { rejectQueueName } from './queue-name.ts';

export interface ResendOptions extends LetterOptions {
  readonly to?: string;
  readonly toGroup?: string;
  readonly reusedIds?: 'discard' | 'send';
}

/** The letters with one target, group and error. */
interface Pile extends Destination {
  readonly group: string;
  /** Where they go; undefined if their keys decide. */
  partitions?: number[] | undefined;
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
const IDS_SHOWN_MAX = 5;
/** How the client names a record that it cannot read. Without that, the letters of one cause have one error. */
const RECORD_PLACE = /(?<=\bthe (?:record|key|value)) at offset \d+(?: of [\w.-]+\/\d+)?/g;

/** Shows the letters by error, asks, and sends them as new records. Letters that arrive meanwhile stay. */
export async function resendLetters(context: Context, topic: string, options: ResendOptions): Promise<number> {
  if (options.to === topic) throw usageError('--to names the dead-letter topic itself');
  // Only --to tells where a letter without headers goes.
  const { found, topicId } = await findLetters(
    context,
    topic,
    options.to === undefined ? { ...options, withoutHeaders: false } : options,
  );
  const { piles, emptyCount, targets } = await preview(context, found, options);
  if (found.origins.size === 0) await rejectQueueName(context, topic);
  else await checkOnlyLetters(context, topic, options);
  const client = await context.client();
  // A missing topic shows before anything is sent.
  const described = targets.size === 0 ? [] : await client.admin().describeTopics([...targets.keys()], context.call);
  if (piles.length === 0) await context.show({ kind: KIND, items: [], columns: PILE });
  else await showAndCheck(context, piles, targets, options);
  noteSkipped(context, found);
  if (emptyCount > 0) {
    const message = `${counted(emptyCount, 'letter')} without the record cannot be sent back`;
    const hint = `npx moldau dead-letter list ${topic} shows their origins; a share group needs errors.deadletterqueue.copy.record.enable=true`;
    context.tellError({ code: 'FAILED', message, hint });
  }
  const code = Math.max(reportWithoutHeaders(context, found, topic), emptyCount > 0 ? EXIT.someFailed : EXIT.done);
  if (piles.length === 0) {
    context.note('there are no letters to send back');
    // An earlier run may have ended before it deleted its letters.
    if (found.origins.size === 0 || context.options.dryRun === true) return code;
    await using cleaner = await openSender(client, topic, context.call.signal);
    await clearLetters(context, cleaner, found, topic);
    return code;
  }
  let dropped = await checkIds(context, found, targets, options);
  const total = piles.reduce((sum, { letters }) => sum + letters, 0) - (dropped?.count ?? 0);
  const drops = dropped === undefined ? '' : `, and discards ${dropped.count} whose ids were sent again`;
  const reach = piles.every(({ addressee }) => addressee === null) ? ', where every group gets them' : '';
  const keyed = [...targets].flatMap(([name, { hasKeyIndex }]) => (hasKeyIndex ? name : []));
  const risk =
    keyed.length === 0 ? '' : `. With key.index, ${keyed.join(', ')} may get letters twice if this is interrupted`;
  const what = `this sends ${counted(total, 'letter')} to ${[...targets.keys()].join(', ')}${reach}${drops}${risk}. This cannot be undone; the letters are then deleted from ${topic}`;
  if (!(await context.mayChange(what))) return code;
  await checkSameTopic(context, { topic, topicId });
  const partitionCounts = new Map(described.map(({ name, partitions }) => [name, partitions.length]));
  await using sender = await openSender(client, topic, context.call.signal, keyed);
  if (!sender.isTransactional) context.note('no transaction can be used, so a failure may double the last letters');
  // Somebody else may have sent some since the preview.
  const resent = await readRanges(client, topic, found.selection.places, context.call);
  const left = new Letters(client, { ...found.selection, resent });
  // The question may have been open for long.
  if (context.options.yes !== true) dropped = await checkIds(context, left, targets, options);
  const advance = context.progress('letter', { isDrawn: true });
  let sent = 0;
  const route = {
    destinationOf: (letter: Letter) => destinationOf(letter, targets, options),
    partitionCounts,
    dropped,
  };
  for await (const count of resend(left, sender, route)) {
    sent += count;
    advance({ count: sent, share: sent < total ? sent / total : 1 });
  }
  context.note(`sent ${counted(sent, 'letter')} back`);
  if (dropped !== undefined) context.note(`discarded ${counted(dropped.count, 'letter')} whose ids were sent again`);
  await clearLetters(context, sender, found, topic);
  return code;
}

/** Returns the letters to discard because their ids were sent again, if any. @throws CliError if that was not chosen */
async function checkIds(
  context: Context,
  found: Letters,
  targets: ReadonlyMap<string, LetterTarget>,
  options: ResendOptions,
): Promise<ReusedIds | undefined> {
  if (options.reusedIds === 'send' || [...targets.values()].every(({ queues }) => queues.length === 0))
    return undefined;
  const returnsToQueue = (letter: Letter): boolean => {
    const { topic, addressee } = destinationOf(letter, targets, options);
    const { topic: origin, group = '' } = letter.facts;
    return topic === origin && addressee === group && targets.get(topic)?.queues.includes(group) === true;
  };
  const reused = await ReusedIds.find(await context.client(), found, returnsToQueue, context.call);
  const objection = reused.objection();
  if (objection === undefined) return undefined;
  if (options.reusedIds === 'discard') return reused;
  const { ids } = reused;
  const shown = ids.slice(0, IDS_SHOWN_MAX).map((id) => shortened(id));
  throw usageError(
    `${objection}: ${shown.join(', ')}${ids.length > shown.length ? ' and others' : ''}`,
    '--reused-ids discard sends only the other letters; --reused-ids send runs these jobs too',
  );
}

/** A letter is addressed to its group in the topic where that has failed, and in one that has a queue of that name. */
function destinationOf(
  { facts }: Letter,
  targets: ReadonlyMap<string, LetterTarget>,
  { to, toGroup }: ResendOptions,
): Destination {
  const topic = to ?? facts.topic;
  const { queues = [], compaction = 'none' } = targets.get(topic) ?? {};
  const { group = null } = facts;
  const own = topic === facts.topic || (group !== null && queues.includes(group)) ? group : null;
  // After a compaction the letter is the only value of its key, and a group that passed over it would have none.
  return { topic, addressee: compaction === 'none' ? (toGroup ?? own) : null };
}

/** Prints the piles, and says on stderr who else gets them. @throws CliError if that was not chosen with `--to` */
async function showAndCheck(
  context: Context,
  piles: readonly Pile[],
  targets: ReadonlyMap<string, LetterTarget>,
  { to, toGroup }: ResendOptions,
): Promise<void> {
  const client = await context.client();
  const gaps = new Gaps(context.call);
  const readers = await LetterReaders.find(client.admin(), piles, gaps);
  const isComplete = gaps.all.length === 0;
  const items = piles.map(({ partitions, ...pile }) => ({
    ...pile,
    otherReaders: { ...readers.others([{ ...pile, partitions }]), isComplete },
  }));
  await context.show({ kind: KIND, items, columns: PILE });
  const deleted =
    to === undefined && toGroup === undefined ? await deletedQueues(client, targets.keys(), context.call) : [];
  for (const pile of piles) {
    const { topic, group, addressee } = pile;
    const target = present(targets.get(topic), 'the target of a pile');
    // An operator can list a deleted queue again in `queue.groups`.
    if (!target.queues.includes(group) && deleted.some((queue) => queue.topic === topic && queue.group === group))
      throw usageError(
        `queue ${group} was deleted, so its jobs would run in other queues or in none: declare it again, discard its letters, or choose with --group, --to or --to-group`,
      );
    if (readers.isUnread(pile, target))
      throw usageError(
        `group ${addressee} does not read ${topic}, or you may not describe it, so nobody might get its letters: name another with --to-group, or discard them`,
      );
    const objection = to === undefined ? readers.objection(pile, target) : undefined;
    if (objection === undefined) continue;
    const orGroup = (target.compaction ?? 'none') === 'none' ? ' or a group with --to-group' : '';
    throw usageError(`${objection}. Choose another topic with --to${orGroup}; --to ${topic} sends them all the same`);
  }
  const lines = items.flatMap(({ topic, group, otherReaders }) => {
    const others = readerNames(otherReaders);
    return others === '' ? [] : `the letters${group && ` of ${group}`} in ${topic} also go to: ${others}`;
  });
  for (const line of new Set(lines)) context.note(line);
  for (const { part, message } of gaps.all)
    context.warn(`the ${part} cannot all be listed, so more may get the letters: ${message}`);
}

/** @throws CliError if the topic would refuse the letter, or hold its record twice for good */
function checkKey({ facts, message }: Letter, topic: string, { compaction = 'none' }: LetterTarget): void {
  if (compaction === 'history' && topic === facts.topic)
    throw usageError(
      `${topic} keeps the history of each key, so a letter would be in it twice: send the letters to another topic with --to, or discard them`,
    );
  if (compaction !== 'none' && message.key === null)
    throw usageError(
      `${topic} takes only records with a key, and the letter at offset ${message.offset} of partition ${message.partition} has none: choose another topic with --to, or other letters with --filter`,
    );
}

async function preview(context: Context, found: Letters, options: ResendOptions) {
  const admin = await context.admin();
  const targets = new Map<string, LetterTarget>();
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
      const topic = options.to ?? facts.topic;
      if (topic === '')
        throw usageError(
          `the letters${facts.group ? ` of ${facts.group}` : ''} are the input of a source connector, and come from no topic: name one with --to, discard them, or choose others with --group`,
        );
      if (facts.dropped !== undefined && options.to === undefined)
        throw usageError(
          `${facts.group} has processed these records, and only its step ${facts.step} has dropped them (${facts.dropped}). Its other steps would count them twice, and a closed window stays closed: send them elsewhere with --to, discard them, or choose others with --search`,
        );
      if (!targets.has(topic)) targets.set(topic, await describeTarget(admin, topic, context.call));
      checkKey(letter, topic, present(targets.get(topic), 'the target of a letter'));
      const own = {
        ...destinationOf(letter, targets, options),
        group: facts.group ?? '',
        error: shownError(facts.message?.replace(RECORD_PLACE, '') ?? ''),
      };
      const isShown = piles.size < ERRORS_SHOWN_MAX || piles.has(JSON.stringify(own));
      const of = isShown ? own : { ...own, error: '(other errors)' };
      const pile: Pile = piles.get(JSON.stringify(of)) ?? {
        ...of,
        partitions: [],
        letters: 0,
        firstTimestamp: timestamp,
        lastTimestamp: timestamp,
      };
      const partition = partitionIn(topic, letter);
      if (partition === undefined) pile.partitions = undefined;
      else if (pile.partitions?.includes(partition) === false) pile.partitions.push(partition);
      pile.letters++;
      pile.firstTimestamp = Math.min(pile.firstTimestamp, timestamp);
      pile.lastTimestamp = Math.max(pile.lastTimestamp, timestamp);
      piles.set(JSON.stringify(of), pile);
    }
  }
  return { piles: [...piles.values()].sort((left, right) => right.letters - left.letters), emptyCount, targets };
}
