import type { DeletedRecords, DeleteRecordsRequest } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { topicPath } from '../api/topic-paths.ts';
import { SelectField, TextField } from '../parts/fields.tsx';
import { PreviewDialog } from '../parts/preview-dialog.tsx';
import { Table } from '../parts/table.tsx';
import { wholeOf } from '../text/form-values.ts';
import { atMostRecords } from '../text/format.ts';

/** The dialog that deletes the oldest records of partitions. Records that arrive after the preview are kept. */
export function DeleteRecords({ topic, onClose }: { readonly topic: string; readonly onClose: () => void }) {
  const [scope, setScope] = useState<'all' | 'one'>('all');
  const [partition, setPartition] = useState('0');
  const [offset, setOffset] = useState('');
  const call = (request: DeleteRecordsRequest): Promise<DeletedRecords> =>
    send('POST', `${topicPath(topic)}/records:delete`, request);
  const preview = (): Promise<DeletedRecords> =>
    call({
      partitions:
        scope === 'all'
          ? 'all'
          : [{ partition_id: wholeOf('Partition', partition), before_offset: wholeOf('Before offset', offset) }],
      validate_only: true,
    });
  const apply = async ({ data }: DeletedRecords): Promise<string> => {
    const partitions = data.map(({ partition_id, earliest_offset }) => ({
      partition_id,
      before_offset: earliest_offset,
    }));
    return `Deleted ${atMostRecords(total(await call({ partitions })))}.`;
  };
  return (
    <PreviewDialog
      title={`Delete records of ${topic}`}
      submit="Delete"
      danger
      confirmName={topic}
      inputs={[scope, partition, offset]}
      preview={preview}
      canApply={(plan) => total(plan) > 0}
      apply={apply}
      onClose={onClose}
      show={(plan) => (
        <Table
          title={`This deletes ${atMostRecords(total(plan))}`}
          rows={plan.data}
          rowKey={(row) => row.partition_id}
          columns={[
            { title: 'Partition', value: (row) => row.partition_id },
            { title: 'Deleted offsets', kind: 'number', value: (row) => row.records_count },
            { title: 'New start offset', kind: 'number', value: (row) => row.earliest_offset },
          ]}
        />
      )}
    >
      <p>Consumers can no longer read the deleted records. This cannot be undone.</p>
      <div class="fields">
        <SelectField
          label="Records"
          options={[
            ['all', 'All records'],
            ['one', 'The start of one partition'],
          ]}
          value={scope}
          onChange={setScope}
        />
        {scope === 'one' && (
          <>
            <TextField label="Partition" type="whole" value={partition} onChange={setPartition} />
            <TextField label="Before offset" type="whole" value={offset} onChange={setOffset} />
          </>
        )}
      </div>
    </PreviewDialog>
  );
}

function total({ data }: DeletedRecords): number {
  return data.reduce((sum, { records_count }) => sum + records_count, 0);
}
