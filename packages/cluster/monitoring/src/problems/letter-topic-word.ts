import { topicNameProblem } from '@moldau/base';

/** Returns the only dead-letter topic, or a placeholder. Clients report these names, and people paste the advice into a shell. */
export function letterTopicWord([topic = '', ...others]: readonly string[]): string {
  const isUsable = others.length === 0 && topicNameProblem(topic) === undefined && !topic.startsWith('-');
  return isUsable ? topic : 'DEAD_LETTER_TOPIC';
}
