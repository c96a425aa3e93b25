import { MIRROR_CONFIGS, type MirrorState, mirrorStateOf } from '@moldau/settings';
import { isInternalTopic } from '../topic-name.ts';

/**
 * Returns why the topic cannot get this value; undefined when it can, and for other configs.
 *
 * @param state that of the topic before the change
 */
export function mirrorConfigProblem(
  topic: { readonly name: string; readonly state: MirrorState },
  { name, value }: { readonly name: string; readonly value?: string | undefined },
): string | undefined {
  if (!MIRROR_CONFIGS.some((definition) => definition.name === name)) return undefined;
  if (isInternalTopic(topic.name)) return `${topic.name} holds internal state of the brokers. Mirror another topic.`;
  if (name !== 'mirror.state' || topic.state !== 'mirroring' || mirrorStateOf(value) !== 'none') return undefined;
  return `Topic ${topic.name} still has the producers and transactions of its source. Use moldau mirror failover to make it writable.`;
}
