import { counted } from '@moldau/base';
import { checkMayDiscard, discard, Letters, openSender, readRanges } from '@moldau/gateway';
import type { Context } from '../../context.ts';
import { checkSameTopic, clearLetters, findLetters, type LetterOptions, reportWithoutHeaders } from './letters.ts';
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
