import type { ReassignRequest, ReassignResult } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { countDone } from '../api/outcomes.ts';
import { CLUSTER, send } from '../api/request.ts';
import { SelectField, TextField } from '../parts/fields.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { PreviewDialog } from '../parts/preview-dialog.tsx';
import { Empty, Note } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { navigate } from '../state/navigation.ts';
import { amountOf, wholeOf, wholesOf } from '../text/form-values.ts';
import { formatBytes } from '../text/format.ts';
import { sentence } from '../text/visible.ts';

const PLANS = [
  ['BALANCE', 'Balance all brokers'],
  ['SPREAD', 'Spread a topic, or change its replicas'],
  ['DRAIN', 'Empty a broker'],
  ['DRAIN_UNIT', 'Empty all shards of a unit'],
  ['MOVES', 'Move one partition'],
] as const;

interface Form {
  readonly plan: (typeof PLANS)[number][0];
  readonly topic: string;
  readonly partition: string;
  readonly broker: string;
  readonly brokers: string;
  readonly replicas: string;
}

type ReassignProps = Pick<Form, 'plan'> & Partial<Pick<Form, 'topic' | 'broker'>> & { readonly onClose: () => void };

/** The dialog that plans a reassignment, and starts exactly the moves of the preview. */
export function Reassign({ onClose, ...given }: ReassignProps) {
  const [form, setForm] = useState<Form>({
    topic: '',
    partition: '0',
    broker: '',
    brokers: '',
    replicas: '',
    ...given,
  });
  const [limit, setLimit] = useState('');
  const field = <Key extends keyof Form>(key: Key) => ({
    value: form[key],
    onChange: (value: Form[Key]) => setForm({ ...form, [key]: value }),
  });
  const call = (request: ReassignRequest): Promise<ReassignResult> => send('POST', `${CLUSTER}/reassignments`, request);
  const apply = async ({ data }: ReassignResult): Promise<string> => {
    const moves = data.map(({ topic_name, topic_id, partition_id, current_replicas, target_replicas }) => ({
      topic_name,
      partition_id,
      expected_topic_id: topic_id,
      expected_replicas: current_replicas,
      replicas: target_replicas,
    }));
    const throttle = limit !== '' && { bytes_per_second: Math.ceil(amountOf('Limit', limit) * 2 ** 20) };
    const count = countDone(await call({ plan: { type: 'MOVES', moves }, ...throttle }));
    navigate('#/reassignments');
    return `Started to move ${count}.`;
  };
  const { plan } = form;
  return (
    <PreviewDialog
      title="Plan a reassignment"
      submit="Start"
      inputs={Object.values(form)}
      preview={() => call({ plan: planOf(form), validate_only: true })}
      show={(result) => (
        <>
          {result.warnings.map((text) => (
            <Note key={text} tone="warn" alert>
              {sentence(text)}
            </Note>
          ))}
          <Gaps gaps={result.gaps} />
          <Moves result={result} />
        </>
      )}
      canApply={({ data }) => data.length > 0}
      apply={apply}
      onClose={onClose}
    >
      <div class="fields">
        <SelectField label="Goal" options={PLANS} {...field('plan')} />
        <TextField
          label="Limit in MiB/s"
          placeholder="The cluster's limit"
          hint="For all moves, until they end."
          value={limit}
          onChange={setLimit}
        />
      </div>
      {plan !== 'BALANCE' && (
        <div class="fields">
          {plan === 'DRAIN' || plan === 'DRAIN_UNIT' ? (
            <TextField label="Broker" type="whole" {...field('broker')} />
          ) : (
            <TextField label="Topic" {...field('topic')} />
          )}
          {plan === 'MOVES' && <TextField label="Partition" type="whole" {...field('partition')} />}
          {plan === 'MOVES' && (
            <TextField label="Brokers" hint="Such as 2, 3. The first is the preferred leader." {...field('brokers')} />
          )}
          {plan === 'SPREAD' && (
            <TextField label="Brokers" placeholder="All" hint="Such as 1, 2, 3." {...field('brokers')} />
          )}
          {plan === 'SPREAD' && <TextField label="Replicas" type="whole" placeholder="As now" {...field('replicas')} />}
        </div>
      )}
    </PreviewDialog>
  );
}

function planOf({
  plan: type,
  topic: topic_name,
  partition,
  broker,
  brokers,
  replicas,
}: Form): ReassignRequest['plan'] {
  switch (type) {
    case 'BALANCE':
      return { type };
    case 'DRAIN':
      return { type, broker_id: wholeOf('Broker', broker, 0) };
    case 'DRAIN_UNIT':
      return { type: 'DRAIN', broker_id: wholeOf('Broker', broker, 0), whole_unit: true };
    case 'MOVES':
      return {
        type,
        moves: [
          { topic_name, partition_id: wholeOf('Partition', partition, 0), replicas: wholesOf('Brokers', brokers) },
        ],
      };
    case 'SPREAD':
      return {
        type,
        topics: [{ topic_name }],
        ...(brokers.trim() !== '' && { broker_ids: wholesOf('Brokers', brokers) }),
        ...(replicas !== '' && { replication_factor: wholeOf('Replicas', replicas, 1) }),
      };
  }
}

function Moves({ result: { data } }: { readonly result: ReassignResult }) {
  const copied = ({ size_bytes, adding_replicas }: ReassignResult['data'][number]): number | null =>
    size_bytes === null ? null : size_bytes * adding_replicas.length;
  return (
    <Table
      title="Preview"
      rows={data}
      rowKey={(move) => `${move.topic_name}/${move.partition_id}`}
      empty={<Empty title="Nothing needs to move">The replicas are already where this goal puts them.</Empty>}
      columns={[
        { title: 'Topic', value: (move) => move.topic_name, cell: (move) => <Name>{move.topic_name}</Name> },
        { title: 'Partition', kind: 'number', value: (move) => move.partition_id },
        { title: 'Replicas now', cell: (move) => move.current_replicas.join(', ') },
        { title: 'Replicas after', cell: (move) => move.target_replicas.join(', ') },
        { title: 'To copy', kind: 'number', value: copied, cell: (move) => formatBytes(copied(move)) },
      ]}
    />
  );
}
