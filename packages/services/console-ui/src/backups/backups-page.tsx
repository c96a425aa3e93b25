import type { BackupList, RestorePointData } from '@moldau/gateway';
import { CLUSTER, send } from '../api/request.ts';
import { onCluster } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { Empty, Loaded, Note } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Table } from '../parts/table.tsx';
import { Ago } from '../parts/time.tsx';
import { Problems } from '../problems/problems.tsx';
import { useProblems } from '../problems/use-problems.ts';
import { link } from '../state/address.ts';
import { formatBytes, formatCount, formatDuration, formatTime, NONE, pluralize } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';
import { DeletedTopics } from './deleted-topics.tsx';

/** The page of backups: the cluster's restore points, and the deleted topics that can be brought back. */
export function BackupsPage() {
  const load = useGet<BackupList>(`${CLUSTER}/backups`);
  const { data: checked } = useProblems();
  const problems = checked?.data.filter(({ kind }) => kind === 'backup-behind' || kind === 'backup-damaged') ?? [];
  const isOff = load.data?.schedule?.is_enabled === false;
  return (
    <Page title="Backups" actions={load.data && (isOff ? <SwitchOn /> : <CreatePoint />)}>
      <p class="muted">
        A restore point is a backup of the whole cluster at one moment. <code>moldau backup restore</code> fills a new
        cluster from it. To get an earlier state of one topic, fork it on its page.
      </p>
      {checked && <Problems problems={problems} nowMs={checked.time_ms} />}
      <Loaded load={load}>
        {(list) => (
          <>
            {list.restore && <Restore restore={list.restore} />}
            <Summary list={list} />
            <Damage points={list.data} />
            {list.data[0] && list.data[0].left_out_count > 0 && <LeftOut point={list.data[0]} />}
            <Gaps gaps={list.gaps} />
          </>
        )}
      </Loaded>
      <DeletedTopics />
      {load.data && <Points list={load.data} />}
    </Page>
  );
}

function Summary({ list: { schedule, data, now_ms } }: { readonly list: BackupList }) {
  const [newest, oldest] = [data[0], data.at(-1)];
  return (
    <Stats>
      <Stat
        label="Backups"
        tone={schedule?.is_enabled === false ? 'warn' : undefined}
        detail={schedule?.is_enabled ? `a point every ${formatDuration(schedule.interval_ms)}` : undefined}
      >
        {schedule === null ? NONE : schedule.is_enabled ? 'On' : 'Off'}
      </Stat>
      <Stat label="Newest point" detail={newest && 'a restore loses later records'}>
        {newest ? <Ago timeMs={newest.time_ms} nowMs={now_ms} /> : NONE}
      </Stat>
      <Stat
        label="Oldest point"
        detail={oldest && schedule ? `points stay for up to ${formatDuration(schedule.retention_ms)}` : undefined}
      >
        {oldest ? <Ago timeMs={oldest.time_ms} nowMs={now_ms} /> : NONE}
      </Stat>
      <Stat label="Size" detail={newest && 'points share their records'}>
        {formatBytes(newest?.size_bytes)}
      </Stat>
    </Stats>
  );
}

function Points({ list: { data } }: { readonly list: BackupList }) {
  return (
    <Table
      title="Restore points"
      rows={data}
      rowKey={(point) => point.id}
      empty={<Empty title="No restore points">If all disks are lost, this cluster cannot be restored.</Empty>}
      columns={[
        { title: 'Point', value: (point) => point.id, cell: (point) => <Name>{point.id}</Name> },
        { title: 'Time', value: (point) => formatTime(point.time_ms) },
        { title: 'Content', cell: (point) => <Content point={point} /> },
        { title: 'Topics', kind: 'number', value: (point) => point.topics_count },
        { title: 'Partitions', kind: 'number', value: (point) => point.partitions_count },
        {
          title: 'Size',
          kind: 'number',
          value: (point) => point.size_bytes,
          cell: (point) => formatBytes(point.size_bytes),
        },
      ]}
    />
  );
}

function Content({ point: { damaged, left_out, left_out_count } }: { readonly point: RestorePointData }) {
  if (damaged.length === 0 && left_out_count === 0) return <>All topics</>;
  return (
    <span class="names">
      {damaged.length > 0 && <Badge tone="bad">Damaged</Badge>}
      {damaged.map(({ topic_name }) => topic_name !== null && <Name key={topic_name}>{topic_name}</Name>)}
      {left_out_count > 0 && <Badge tone="warn">{formatCount(left_out_count)} left out</Badge>}
      {left_out.map(({ topic_name }) => (
        <Name key={topic_name}>{topic_name}</Name>
      ))}
    </span>
  );
}

/** A notice about damaged restore points. It says which point to restore instead, and how to repair them. */
function Damage({ points }: { readonly points: readonly RestorePointData[] }) {
  const damaged = points.filter((point) => point.damaged.length > 0);
  const [newest] = damaged;
  if (newest === undefined) return null;
  const other = points.find((point) => point.damaged.length === 0);
  return (
    <Note tone="bad">
      <strong>
        {pluralize(damaged.length, 'restore point is', 'restore points are')} damaged, so a restore would lose records.
      </strong>
      <p>
        {other === undefined ? (
          'All restore points are damaged. Make a new one.'
        ) : (
          <>
            The newest point without known damage is <Name>{other.id}</Name>.
          </>
        )}{' '}
        <code>moldau backup verify {newest.id}</code> names the damaged objects. To repair the point, put back their
        earlier versions in the bucket.
      </p>
    </Note>
  );
}

function LeftOut({ point: { left_out, left_out_count } }: { readonly point: RestorePointData }) {
  return (
    <Note tone="warn">
      <strong>After a restore of the newest point, {pluralize(left_out_count, 'topic')} would be empty.</strong>
      {left_out.map(({ topic_name, reason }) => (
        <p key={topic_name}>
          <Name href={link`/topics/${topic_name}/configs`}>{topic_name}</Name>: {visible(reason)}.
        </p>
      ))}
      {left_out_count > left_out.length && <p>And {formatCount(left_out_count - left_out.length)} more.</p>}
    </Note>
  );
}

function Restore({ restore }: { readonly restore: NonNullable<BackupList['restore']> }) {
  const { is_done, point, step, problem, warnings } = restore;
  return (
    <Note tone={problem === null ? 'info' : 'bad'}>
      <strong>
        This cluster {is_done ? 'was' : 'is being'} restored from a point of {formatTime(point.time_ms)}.
      </strong>
      {(is_done ? warnings : [step, problem]).map((text) => text && <p key={text}>{sentence(text)}</p>)}
    </Note>
  );
}

function SwitchOn() {
  const switchOn = async (): Promise<string> => {
    await send('POST', `${CLUSTER}/broker-configs:alter`, { data: [{ name: 'backup.enable', value: 'true' }] });
    return 'Switched backups on.';
  };
  return (
    <ConfirmButton
      needs={onCluster('ALTER_CONFIGS')}
      look="primary"
      text="Switch on"
      question="Switch backups on?"
      onConfirm={switchOn}
    >
      The brokers copy all records to their bucket, except those of topics with <code>remote.storage.enable=false</code>
      . From then on they make restore points.
    </ConfirmButton>
  );
}

function CreatePoint() {
  const create = async (): Promise<string> =>
    `Made the restore point ${(await send<RestorePointData>('POST', `${CLUSTER}/backups`)).id}.`;
  return (
    <ConfirmButton
      look="primary"
      icon="plus"
      text="Make a point"
      question="Make a restore point now?"
      onConfirm={create}
    >
      The brokers upload the records that are not in the bucket yet. Producers and consumers keep running.
    </ConfirmButton>
  );
}
