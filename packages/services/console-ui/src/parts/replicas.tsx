import { link } from '../state/address.ts';
import { Badge, type Tone } from './badge.tsx';

/** Marks a replica that is in a special state, with a colour and a text that says the same. */
export type Mark = readonly [tone: Tone, meaning: string];

/** Ids of brokers, in the order of a partition's replicas. */
export function Replicas({
  ids,
  mark,
}: {
  readonly ids: readonly number[];
  readonly mark?: (id: number) => Mark | undefined;
}) {
  return (
    <span class="row tight">
      {ids.map((id) => {
        const [tone = 'plain', meaning] = mark?.(id) ?? [];
        const label = meaning === undefined ? `Broker ${id}` : `Broker ${id}, ${meaning}`;
        return (
          <a key={id} class={`badge replica ${tone}`} href={link`/brokers/${id}`} title={label} aria-label={label}>
            {id}
          </a>
        );
      })}
    </span>
  );
}

/**
 * Shows whether a topic or a partition is in sync. The normal state has no colour, so that the others stand out in a
 * long list.
 */
export function SyncState({ mark: [tone, text] }: { readonly mark: Mark }) {
  return tone === 'good' ? <span class="muted">{text}</span> : <Badge tone={tone}>{text}</Badge>;
}
