import { counted } from '@moldau/base';
import { checkMayDiscard, discard, Letters, openSender, readRanges } from '@moldau/gateway';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import {
  checkOnlyLetters,
  checkSameTopic,
  clearLetters,
  findLetters,
  type LetterOptions,
  reportWithoutHeaders,
} from './letters.ts';
import { printLetters } from './list.ts';

/** Shows the letters, asks, and deletes them. Letters that arrive meanwhile stay. */
export async function discardLetters(context: Context, topic: string, options: LetterOptions): Promise<number> {
  const { found, topicId } = await findLetters(context, topic, options);
  const { count } = await printLetters(context, topic, found);
  const code = reportWithoutHeaders(context, found, topic);
  if (found.origins.size === 0) {
    context.note('there are no letters to discard');
    return code;
  }
  await checkOnlyLetters(context, topic, options);
  // Letters that were settled before count as selected, so that a repetition finishes an interrupted run.
  if (count === 0 && found.settledCount === 0) {
    const message = `this had no effect: the options select no letter of ${topic}`;
    context.tellError({ code: 'FAILED', message, hint: `npx moldau dead-letter list ${topic} shows all` });
    return EXIT.someFailed;
  }
  const what = `this deletes ${counted(count, 'letter')} of ${topic}, and those that were sent back or discarded before. This cannot be undone`;
  if (!(await context.mayChange(what))) return code;
  const client = await context.client();
  await checkSameTopic(context, { topic, topicId });
  await checkMayDiscard(client, found.selection.places, context.call);
  await using sender = await openSender(client, topic, context.call.signal);
  // Somebody else may have sent some back since the list.
  const resent = await readRanges(client, topic, found.selection.places, context.call);
  let discarded = 0;
  for await (const step of discard(new Letters(client, { ...found.selection, resent }), sender)) discarded += step;
  context.note(`discarded ${counted(discarded, 'letter')}`);
  await clearLetters(context, sender, found, topic);
  return code;
}
