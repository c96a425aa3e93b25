import type { EventList } from '@moldau/gateway';
import { useLayoutEffect, useState } from 'preact/hooks';
import { useGet } from '../api/use-load.ts';
import { Badge, type Tone } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Card } from '../parts/card.tsx';
import { SelectField, TextField } from '../parts/fields.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Page } from '../parts/page.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { queryOf } from '../state/address.ts';
import { setQuery } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { formatTime, formatWord } from '../text/format.ts';
import { eventsPath } from './events-path.ts';
import { Finding } from './finding.tsx';

const PAGE_EVENTS = 100;

/** The choices of the timeline's filter, each with the kinds of events that it shows. */
const KINDS = new Map([
  ['Elections', 'leader-elected,leader-lost,controller-elected'],
  ['ISR changes', 'isr-shrunk,isr-expanded,replica-copy-needed'],
  [
    'Brokers',
    'broker-registered,broker-unfenced,broker-fenced,broker-demoted,broker-reinstated,broker-stopping,broker-stopped,broker-unregistered',
  ],
  ['Disks', 'disk-failed,disk-move-failed,replica-damaged'],
  ['Overload', 'node-overloaded'],
  ['Reassignments', 'reassignment-started,reassignment-ended,repair-held'],
  ['Topics', 'topic-deleted,topic-restored'],
  ['Rebalances', 'group-rebalanced'],
  ['Throttles', 'client-throttled,replication-throttled'],
]);

type Filter = Readonly<Record<'kind' | 'topic' | 'group' | 'node', string>>;

/** What happened in the cluster and why, the newest first. The address holds the filter and the page. */
export function TimelinePage({ query }: PageProps) {
  const text = (name: string): string => query.get(name) ?? '';
  const filter = { kind: text('kind'), topic: text('topic'), group: text('group'), node: text('node') };
  const after = text('after');
  const load = useGet<EventList>(eventsPath(filter, { kind: KINDS.get(filter.kind), after, limit: PAGE_EVENTS }));
  return (
    <Page title="Timeline">
      <FilterForm applied={filter} />
      <Loaded load={load}>
        {({ data, next, complete_since_ms, gaps }) => (
          <>
            <Gaps gaps={gaps} />
            <section class="card">
              <div class="card-head">
                <h2>Events</h2>
                {complete_since_ms > 0 && (
                  <span class="muted small">Complete since {formatTime(complete_since_ms)}</span>
                )}
              </div>
              {data.length === 0 && <Empty title="No events">Nothing has happened that matches the filter.</Empty>}
              <ol class="entries">
                {data.map((event) => (
                  <li key={event.id} class="entry event">
                    <time class="muted small nowrap">{formatTime(event.time_ms, { exact: true })}</time>
                    <span>
                      <Badge tone={toneOf(event.kind)}>{formatWord(event.kind)}</Badge>
                    </span>
                    <Finding finding={event} />
                  </li>
                ))}
              </ol>
              {(next !== null || after !== '') && (
                <div class="table-foot row apart">
                  <span>{after !== '' && <a href={`#/events${queryOf(filter)}`}>Newest events</a>}</span>
                  {next !== null && <a href={`#/events${queryOf({ ...filter, after: next })}`}>Older events</a>}
                </div>
              )}
            </section>
          </>
        )}
      </Loaded>
    </Page>
  );
}

function toneOf(kind: string): Tone {
  if (/-(fenced|lost|failed|damaged)$/.test(kind)) return 'bad';
  if (/-(shrunk|throttled)$/.test(kind)) return 'warn';
  if (/-(unfenced|expanded)$/.test(kind)) return 'good';
  return /-elected$/.test(kind) ? 'info' : 'plain';
}

function FilterForm({ applied }: { readonly applied: Filter }) {
  const [filter, setFilter] = useState(applied);
  useLayoutEffect(() => setFilter(applied), [JSON.stringify(applied)]);
  const field = (key: keyof Filter) => ({
    value: filter[key],
    onChange: (value: string) => setFilter({ ...filter, [key]: value }),
  });
  return (
    <Card>
      <form
        class="fields bottom"
        onSubmit={(event) => {
          event.preventDefault();
          setQuery({ ...filter, after: undefined });
        }}
      >
        <SelectField label="Kind" options={[['', 'All'], ...KINDS.keys()]} {...field('kind')} />
        <TextField label="Topic" {...field('topic')} />
        <TextField label="Group" {...field('group')} />
        <TextField label="Node" type="whole" {...field('node')} />
        <Button>Filter</Button>
      </form>
    </Card>
  );
}
