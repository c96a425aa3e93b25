import { LetterTopic } from '@moldau/client';
import type { Settings } from './options.ts';
import type { Plan, TopicNames } from './plan.ts';

/** An operator may delete the default topic while the application runs. */
const EXISTS_MS = 10_000;

/**
 * Returns the topic for dead letters. The default one is created for its first letter, because most applications never
 * have any. Like an output, it is not in the manifest, and survives a reset.
 *
 * @throws MoldauError
 */
export async function openLetterTopic(settings: Settings, names: TopicNames): Promise<Plan['letterTopic']> {
  const { client, deadLetterTopic, replicationFactor } = settings;
  if (deadLetterTopic !== undefined)
    return await LetterTopic.open(client, { name: deadLetterTopic, replicationFactor });
  const { clock } = client.ports;
  const name = names.letters;
  let opened: { readonly topic: LetterTopic; readonly untilMs: number } | undefined;
  return {
    name,
    async admit(count) {
      if (opened === undefined || clock.nowMs() >= opened.untilMs) {
        const topic = await LetterTopic.open(client, { name, partitions: 1, replicationFactor });
        opened = { topic, untilMs: clock.nowMs() + EXISTS_MS };
      }
      await opened.topic.admit(count);
    },
  };
}
