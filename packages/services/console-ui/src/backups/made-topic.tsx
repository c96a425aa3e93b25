import type { MadeTopicData } from '@moldau/gateway';
import { useEffect } from 'preact/hooks';
import { topicLink } from '../api/topic-paths.ts';
import { Note } from '../parts/states.tsx';
import { navigate } from '../state/navigation.ts';
import { Store, useStore } from '../state/store.ts';
import { sentence } from '../text/visible.ts';

const newest = new Store<MadeTopicData | undefined>(undefined);

/** Opens the page of a topic that was forked or undeleted. */
export function showMadeTopic(made: MadeTopicData): void {
  newest.set(made);
  navigate(topicLink(made.topic_name));
}

/**
 * A notice that says how a forked or undeleted topic differs from its source. It stays until the page is left, because
 * a toast would disappear too soon.
 */
export function MadeTopicWarnings({ topic }: { readonly topic: string }) {
  const made = useStore(newest);
  const warnings = made?.topic_name === topic ? made.warnings : [];
  useEffect(
    () => () => {
      if (newest.value?.topic_name === topic) newest.set(undefined);
    },
    [topic],
  );
  if (warnings.length === 0) return null;
  return (
    <Note tone="warn" alert>
      {warnings.map((text) => (
        <p key={text}>{sentence(text)}</p>
      ))}
    </Note>
  );
}
