import { createInternalTopics, LetterTopic } from '@moldau/client';
import type { Settings } from './options.ts';
import type { Plan, TopicNames } from './plan.ts';

const DAY_MS = 86_400_000;
/** Time bounds the default topic. With a budget, one device that keeps sending late records would stop the application. */
const KEEPING = { 'retention.ms': [`${30 * DAY_MS}`, `${7 * DAY_MS}`], 'cleanup.policy': ['delete'] };
/** An operator may delete the topic while the application runs. */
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
  let existsUntilMs = Number.NEGATIVE_INFINITY;
  return {
    name,
    async admit() {
      if (clock.nowMs() < existsUntilMs) return;
      if (!(await client.admin().listTopics()).includes(name))
        await createInternalTopics(client, [{ name, partitions: 1, replicationFactor, preferredConfigs: KEEPING }]);
      existsUntilMs = clock.nowMs() + EXISTS_MS;
    },
  };
}
