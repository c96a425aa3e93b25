import type { Flow, FlowNode } from '@moldau/console';
import { useState } from 'preact/hooks';
import { Icon } from '../parts/icon.tsx';
import { toneOf } from '../problems/problem-words.ts';
import { navigate } from '../state/navigation.ts';
import { formatCount } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { flowLink } from './flow-link.tsx';
import { KINDS, wordsOf } from './flow-picture.tsx';
import type { Troubles } from './troubles.ts';

/** The most nodes that the page suggests for the centre of the picture. */
const SUGGESTIONS_MAX = 4;

/** Returns the nodes with errors, then those with warnings, then those with the most connections. */
export function byInterest({ nodes, edges }: Flow, troubles: Troubles): FlowNode[] {
  const counts = new Map<string, number>();
  for (const { from, to } of edges) for (const id of [from, to]) counts.set(id, (counts.get(id) ?? 0) + 1);
  const severity = ({ id }: FlowNode): number => ['warn', 'bad'].indexOf(toneOf(troubles.get(id)));
  const count = ({ id }: FlowNode): number => counts.get(id) ?? 0;
  return nodes.toSorted(
    (left, right) => severity(right) - severity(left) || count(right) - count(left) || (left.id < right.id ? -1 : 1),
  );
}

interface StartPickerProps {
  /** The nodes to choose from, the best suggestions first. */
  readonly nodes: readonly FlowNode[];
  readonly troubles: Troubles;
  readonly start: FlowNode | undefined;
  readonly offersAll: boolean;
}

/** A search field that chooses the node around which the picture is drawn. Enter selects the first match. */
export function StartPicker({ nodes, troubles, start, offersAll }: StartPickerProps) {
  const [text, setText] = useState('');
  const wanted = text.trim().toLowerCase();
  const isExact = ({ name }: FlowNode): number => Number(name.toLowerCase() === wanted);
  const found = nodes
    .filter(({ name }) => name.toLowerCase().includes(wanted))
    .sort((left, right) => isExact(right) - isExact(left));
  const submit = (event: Event): void => {
    event.preventDefault();
    if (found[0] !== undefined) navigate(flowLink(found[0].id));
  };
  return (
    <form class="flow-picker row" onSubmit={submit}>
      <input
        type="search"
        class="input filter"
        placeholder="Start from…"
        aria-label="Start from"
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
      />
      {offersAll && (
        <a class="flow-chip" href="#/flow">
          Show all
        </a>
      )}
      {found.slice(0, SUGGESTIONS_MAX).map(({ id, kind, name }) => (
        <a
          key={id}
          class={`flow-chip ${toneOf(troubles.get(id))}`}
          href={flowLink(id)}
          aria-current={id === start?.id || undefined}
        >
          <Icon name={KINDS[kind].icon} />
          <span class="unseen">{kind} </span>
          <bdi>{visible(name)}</bdi> {troubles.has(id) && <small>{wordsOf(troubles.get(id))}</small>}
        </a>
      ))}
      <span class="small muted" role="status">
        {wanted !== '' && `${formatCount(found.length)} found`}
      </span>
    </form>
  );
}
