import type { Listing, Mirror } from '@moldau/console';
import { send } from '../api/request.ts';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { SeriesCharts } from '../charts/series-charts.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded, Note } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemsOf } from '../problems/problems-of.tsx';
import { encoded } from '../state/address.ts';
import { formatByteRate, formatCount, formatRecordCount, formatSeconds } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';

const PROBLEMS_SHOWN = 5;

/** The page of the mirrors, which copy other clusters into this one. */
export function MirrorsPage() {
  const load = useGet<Listing<Mirror>>('/mirrors');
  return (
    <Page title="Mirrors">
      <Loaded load={load}>
        {({ data, gaps }) => (
          <>
            {data.length === 0 && (
              <div class="card">
                <Empty title="No mirrors">
                  A mirror copies the topics of another cluster into this one. Create one with{' '}
                  <code>moldau mirror create</code>.
                </Empty>
              </div>
            )}
            {data.map((mirror) => (
              <MirrorSection key={mirror.name} mirror={mirror} />
            ))}
            <Gaps gaps={gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function MirrorSection({ mirror }: { readonly mirror: Mirror }) {
  const { name, state, source, problems, skipped_records } = mirror;
  const bounded = (lag: number, text: string): string =>
    mirror.is_lag_known ? text : lag === 0 ? 'Unknown' : `≥ ${text}`;
  const change = (verb: string, done: string) => () =>
    send('POST', encoded`/mirrors/${name}/${verb}`).then(() => `${done} the mirror ${name}.`);
  return (
    <section class="stack">
      <div class="row apart">
        <div class="row">
          <h2>
            <Name>{name}</Name>
          </h2>
          <StateBadge state={state} />
          <span class="muted">
            from <Name>{source.join(', ')}</Name>
          </span>
        </div>
        {state === 'active' && (
          <ConfirmButton text="Pause" question={`Pause the mirror ${name}?`} onConfirm={change('pause', 'Paused')}>
            The copy falls behind until you resume it. Records that the source deletes meanwhile are never copied.
          </ConfirmButton>
        )}
        {state === 'paused' && (
          <ConfirmButton text="Resume" question={`Resume the mirror ${name}?`} onConfirm={change('resume', 'Resumed')}>
            The mirror continues where it stopped.
          </ConfirmButton>
        )}
      </div>
      {state === 'active' && !mirror.is_copier_running && (
        <Note tone="bad">
          No copier runs, so nothing is copied. Start one with <code>moldau mirror run</code>.
        </Note>
      )}
      {problems.slice(0, PROBLEMS_SHOWN).map(({ topic_name, message }) => (
        <Note key={`${topic_name} ${message}`} tone="warn">
          {topic_name === null ? sentence(message) : `${topic_name}: ${visible(message)}`}
        </Note>
      ))}
      <ProblemsOf kind="mirror" name={name} />
      <Stats>
        <Stat label="Lag in offsets">{bounded(mirror.lag, formatCount(mirror.lag))}</Stat>
        <Stat label="Lag in time">{bounded(mirror.lag_seconds, formatSeconds(mirror.lag_seconds))}</Stat>
        <Stat label="Skipped records" tone={skipped_records > 0 ? 'bad' : undefined}>
          {formatRecordCount(skipped_records, { isExact: false })}
        </Stat>
        <Stat label="Problems" tone={problems.length > 0 ? 'warn' : undefined}>
          {formatCount(problems.length)}
        </Stat>
        <Stat label="Limit">{mirror.bytes_per_second === null ? 'None' : formatByteRate(mirror.bytes_per_second)}</Stat>
      </Stats>
      <SeriesCharts scope="mirror" name={name} />
      <Table
        title={`Topics of ${visible(name)}`}
        rows={mirror.topics}
        rowKey={(topic) => topic.topic_name}
        sortBy="Topic"
        empty={<Empty title="No topic is copied yet" />}
        columns={[
          {
            title: 'Topic',
            value: (topic) => topic.topic_name,
            cell: ({ topic_name }) => <Name href={topicLink(topic_name)}>{topic_name}</Name>,
          },
          { title: 'Partitions', kind: 'number', value: (topic) => topic.partitions_count },
          {
            title: 'Lag in offsets',
            kind: 'number',
            value: (topic) => topic.lag,
            cell: ({ lag }) => bounded(lag, formatCount(lag)),
          },
          {
            title: 'Lag in time',
            kind: 'number',
            value: (topic) => topic.lag_seconds,
            cell: (topic) => formatSeconds(topic.lag_seconds),
          },
          {
            title: 'Skipped records',
            kind: 'number',
            value: (topic) => topic.skipped_records,
            cell: (topic) => formatRecordCount(topic.skipped_records, { isExact: false }),
          },
        ]}
      />
    </section>
  );
}
