import type { GroupDetail, ResetOffsetsRequest, ResetOffsetsResult } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { countDone } from '../api/outcomes.ts';
import { send } from '../api/request.ts';
import { Badge } from '../parts/badge.tsx';
import { SelectField, TextField } from '../parts/fields.tsx';
import { Name } from '../parts/name.tsx';
import { PreviewDialog } from '../parts/preview-dialog.tsx';
import { Note } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { timeOf, wholeOf, wholesOf } from '../text/form-values.ts';
import { atMostRecords } from '../text/format.ts';
import { sentence } from '../text/visible.ts';
import { groupPath } from './group-path.ts';

const TARGETS = [
  ['EARLIEST', 'The start'],
  ['LATEST', 'The end'],
  ['TIME', 'A time'],
  ['OFFSET', 'An offset'],
  ['SHIFT', 'Some offsets back or ahead'],
  ['GROUP', 'The offsets of another group'],
] as const;
type Target = (typeof TARGETS)[number][0];

/** The dialog that moves the offsets of a group. It commits exactly the offsets of the preview. */
export function ResetOffsets({ group, onClose }: { readonly group: GroupDetail; readonly onClose: () => void }) {
  const [target, setTarget] = useState<Target>('EARLIEST');
  const [value, setValue] = useState('');
  const [topic, setTopic] = useState('');
  const [partitions, setPartitions] = useState('');
  const call = (request: ResetOffsetsRequest): Promise<ResetOffsetsResult> =>
    send('POST', groupPath(group.consumer_group_id, '/offsets:reset'), request);
  const preview = (): Promise<ResetOffsetsResult> => {
    const only = partitions.trim() !== '' && { partition_ids: wholesOf('Partitions', partitions) };
    return call({
      to: destinationOf(target, value),
      ...(topic !== '' && { topics: [{ topic_name: topic, ...only }] }),
      validate_only: true,
    });
  };
  const apply = async ({ data }: ResetOffsetsResult): Promise<string> => {
    const offsets = data.map(({ topic_name, topic_id, partition_id, current_offset, new_offset }) => ({
      topic_name,
      partition_id,
      expected_topic_id: topic_id,
      expected_offset: current_offset,
      offset: new_offset,
    }));
    return `Reset the offsets in ${countDone(await call({ to: { type: 'OFFSETS', offsets } }))}.`;
  };
  const field = { value, onChange: setValue };
  return (
    <PreviewDialog
      title={`Reset the offsets of ${group.consumer_group_id}`}
      submit="Reset"
      danger
      inputs={[target, value, topic, partitions]}
      preview={preview}
      show={(plan) => <Plan plan={plan} />}
      canApply={({ obstacle, data }) => obstacle === null && data.length > 0}
      apply={apply}
      onClose={onClose}
    >
      <div class="fields">
        <SelectField
          label="Move to"
          options={TARGETS}
          value={target}
          onChange={(chosen) => {
            setTarget(chosen);
            setValue('');
          }}
        />
        {target === 'TIME' && <TextField label="Time" type="datetime-local" hint="In your time zone." {...field} />}
        {target === 'OFFSET' && <TextField label="Offset" type="whole" {...field} />}
        {target === 'SHIFT' && <TextField label="Offsets" hint="-100 goes back." {...field} />}
        {target === 'GROUP' && <TextField label="Other group" {...field} />}
        <SelectField label="Topic" options={[['', 'All'], ...group.topics]} value={topic} onChange={setTopic} />
        {topic !== '' && (
          <TextField
            label="Partitions"
            placeholder="All"
            hint="Such as 0, 2."
            value={partitions}
            onChange={setPartitions}
          />
        )}
      </div>
    </PreviewDialog>
  );
}

function destinationOf(type: Target, value: string): ResetOffsetsRequest['to'] {
  switch (type) {
    case 'EARLIEST':
    case 'LATEST':
      return { type };
    case 'TIME':
      return { type, time_ms: timeOf('Time', value) };
    case 'OFFSET':
      return { type, offset: wholeOf('Offset', value, 0) };
    case 'SHIFT':
      return { type, by: wholeOf('Offsets', value) };
    case 'GROUP':
      return { type, consumer_group_id: value };
  }
}

function Plan({ plan: { obstacle, data } }: { readonly plan: ResetOffsetsResult }) {
  const nameOf = (row: ResetOffsetsResult['data'][number]): string => `${row.topic_name}/${row.partition_id}`;
  return (
    <>
      {obstacle !== null && <Note tone="warn">{sentence(obstacle)}</Note>}
      <Table
        title="Preview"
        rows={data}
        rowKey={nameOf}
        columns={[
          { title: 'Partition', value: nameOf, cell: (row) => <Name>{nameOf(row)}</Name> },
          { title: 'Effect', kind: 'prose', cell: (row) => <Effect row={row} /> },
          { title: 'Committed', kind: 'number', value: (row) => row.current_offset },
          { title: 'New offset', kind: 'number', value: (row) => row.new_offset },
        ]}
      />
    </>
  );
}

function Effect({
  row: { current_offset, new_offset, is_clamped },
}: {
  readonly row: ResetOffsetsResult['data'][number];
}) {
  // Compute with bigints, because a client can commit an offset beyond 2^53.
  const moved = current_offset === null ? undefined : BigInt(new_offset) - BigInt(current_offset);
  return (
    <span class="names">
      {moved === undefined && 'First commit'}
      {moved === 0n && <span class="muted">No change</span>}
      {moved !== undefined && moved < 0 && `Reads ${atMostRecords(-moved)} again`}
      {moved !== undefined && moved > 0 && <span class="bad">Skips {atMostRecords(moved)}</span>}
      {is_clamped && <Badge tone="warn">Limited to the log</Badge>}
    </span>
  );
}
