import { formatWord } from '../text/format.ts';
import { Badge, type Tone } from './badge.tsx';

const TONES = new Map<string, Tone>([
  ...['Active', 'Stable', 'Running', 'Done'].map((state) => [state, 'good'] as const),
  ...['Fenced', 'Failed', 'Dead', 'Silent', 'Denied'].map((state) => [state, 'bad'] as const),
  ...['Empty', 'Stopped', 'Unknown', 'Failed over'].map((state) => [state, 'plain'] as const),
]);

/** The state of a broker, a group, a task, a mirror or a change. States between good and bad have the colour of a warning. */
export function StateBadge({ state }: { readonly state: string }) {
  const word = formatWord(state);
  return <Badge tone={TONES.get(word) ?? 'warn'}>{word}</Badge>;
}
