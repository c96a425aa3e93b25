import type { ProducerRecord } from '@moldau/client';
import { DELIVER_AFTER, DELIVER_AT, withDeadLetterFacts } from '@moldau/records';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { counted } from '../../output/counted.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import type { Place } from '../../partitions/record-places.ts';
import { hasRecord, type Letter, type LetterOptions, Letters, shownError } from './letters.ts';
import { withRange, writeRanges } from './resent-ranges.ts';

export interface ResendOptions extends LetterOptions {
  readonly to?: string;
}

/** The letters with one target, group and error. */
interface Pile {
  readonly topic: string;
  readonly group: string;
  readonly error: string;
  letters: number;
  /** Unix ms. */
  firstTimestamp: number;
  lastTimestamp: number;
}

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
/** Letters and bytes that are sent before the progress is stored. At most these are doubled after a failure. */
const STEP_LETTERS_MAX = 1_000;
const STEP_BYTES_MAX = 8 * 1024 * 1024;

/** Shows the letters by error, asks, and sends them as new records. Letters that arrive meanwhile stay. */
export async function resendLetters(context: Context, topic: string, options: ResendOptions): Promise<number> {
  if (options.to === topic) throw usageError('--to names the dead-letter topic itself');
  const found = await Letters.find(context, topic, options);
  const { piles, emptyCount } = await preview(found, options);
  await context.show({ kind: 'DeadLetterResendList', items: piles, columns: PILE });
  found.noteSkipped();
  if (emptyCount > 0) {
    const message = `${counted(emptyCount, 'letter')} without the record cannot be sent back`;
    const hint = `npx moldau dead-letter list ${topic} shows their origins; a group needs errors.deadletterqueue.copy.record.enable=true`;
    context.tellError({ code: 'FAILED', message, hint });
  }
  const code = emptyCount > 0 ? EXIT.someFailed : EXIT.done;
  const total = piles.reduce((sum, { letters }) => sum + letters, 0);
  if (total === 0) {
    context.note('there are no letters to send back');
    return code;
  }
  const targets = [...new Set(piles.map((pile) => pile.topic))];
  // A missing topic shows before anything is sent.
  const described = await (await context.admin()).describeTopics(targets, context.call);
  const what = `this sends ${counted(total, 'letter')} to ${targets.join(', ')}, where every group gets them`;
  if (!(await context.mayChange(what))) return code;
  const partitionCounts = new Map(described.map(({ name, partitions }) => [name, partitions.length]));
  const sent = await send(context, found, { ...options, total, partitionCounts });
  context.note(`sent ${counted(sent, 'letter')} back`);
  return code;
}

async function preview(found: Letters, { to }: ResendOptions): Promise<{ piles: Pile[]; emptyCount: number }> {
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
      const own = { topic: to ?? facts.topic, group: facts.group ?? '', error: shownError(facts.message ?? '') };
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
  return { piles: [...piles.values()].sort((left, right) => right.letters - left.letters), emptyCount };
}

/** Sends in steps, and stores after each one how far it has come. Returns the number of letters that it has sent. */
async function send(
  context: Context,
  found: Letters,
  {
    to,
    group,
    search,
    filter,
    total,
    partitionCounts,
  }: ResendOptions & { readonly total: number; readonly partitionCounts: ReadonlyMap<string, number> },
): Promise<number> {
  const client = await context.client();
  const store = (place: Place, end: bigint): Promise<void> => {
    const range = { start: Number(place.start), end: Number(end), of: { group, search, filter } };
    const ranges = withRange(found.resent.get(place.partition) ?? [], range, Number(place.first));
    return writeRanges(client.admin(), place, ranges);
  };
  await using producer = client.producer();
  const advance = context.progress('letter', { isDrawn: true });
  let sent = 0;
  let step: { place: Place; end: bigint; letters: Letter[]; bytes: number } | undefined;
  const finishStep = async (): Promise<void> => {
    if (step === undefined) return;
    const { place, end, letters } = step;
    const sends = letters.map((letter) => {
      const topic = to ?? letter.facts.topic;
      return producer.send(topic, recordOf(letter, to === undefined ? (partitionCounts.get(topic) ?? 0) : 0));
    });
    await Promise.all(sends);
    await store(place, end);
    sent += letters.length;
    advance({ count: sent, share: Math.min(sent / total, 1) });
    step = { place, end, letters: [], bytes: 0 };
  };
  for await (const { place, letters, end } of found.read()) {
    if (step?.place !== place) {
      await finishStep();
      // A missing right or a filter that is too long shows before a letter is sent.
      await store(place, place.start);
      step = { place, end, letters: [], bytes: 0 };
    }
    step.end = end;
    for (const letter of letters.filter(hasRecord)) {
      step.letters.push(letter);
      step.bytes += letter.message.value?.length ?? 0;
    }
    if (step.letters.length >= STEP_LETTERS_MAX || step.bytes >= STEP_BYTES_MAX) await finishStep();
  }
  await finishStep();
  return sent;
}

/** Returns the record as it was sent, but without its delay, which has passed. It keeps a partition below `partitionCount`. */
function recordOf({ message: { key, value, headers }, facts }: Letter, partitionCount: number): ProducerRecord {
  const own = withDeadLetterFacts(headers, {}).filter(({ name }) => name !== DELIVER_AT && name !== DELIVER_AFTER);
  const partition = /^\d+$/.test(facts.partition ?? '') ? Number(facts.partition) : partitionCount;
  return { key, value, headers: own, partition: partition < partitionCount ? partition : undefined };
}
