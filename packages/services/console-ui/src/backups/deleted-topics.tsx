import type { DeletedTopicData, MadeTopicData, ResourceList, UndeleteTopicRequest } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { CLUSTER, send } from '../api/request.ts';
import { onTopic } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { ChangeButton, FormDialog } from '../parts/dialog.tsx';
import { TextField } from '../parts/fields.tsx';
import { Name } from '../parts/name.tsx';
import { Empty, Loaded, Note } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { formatBytes, formatTime } from '../text/format.ts';
import { sentence } from '../text/visible.ts';
import { showMadeTopic } from './made-topic.tsx';

/** The table of deleted topics that can still be undeleted. */
export function DeletedTopics() {
  const load = useGet<ResourceList<DeletedTopicData>>(`${CLUSTER}/deleted-topics`);
  return (
    <Loaded load={load}>
      {({ data }) => (
        <Table
          title="Deleted topics"
          rows={data}
          rowKey={(topic) => topic.topic_id}
          empty={<Empty title="None to bring back">Only tiered topics are kept after their deletion.</Empty>}
          columns={[
            { title: 'Name', value: (topic) => topic.topic_name, cell: (topic) => <Name>{topic.topic_name}</Name> },
            { title: 'Deleted', value: (topic) => formatTime(topic.deleted_ms) },
            { title: 'Kept until', value: (topic) => formatTime(topic.expires_ms) },
            { title: 'Partitions', kind: 'number', value: (topic) => topic.partitions_count },
            {
              title: 'Size',
              kind: 'number',
              value: (topic) => topic.size_bytes,
              cell: (topic) => formatBytes(topic.size_bytes),
            },
            {
              title: 'Actions',
              kind: 'actions',
              cell: (topic) => (
                <>
                  <ChangeButton
                    needs={onTopic('CREATE')}
                    look="quiet"
                    label={`Undelete ${topic.topic_name}`}
                    dialog={(close) => <Undelete topic={topic} onClose={close} />}
                  >
                    Undelete
                  </ChangeButton>
                  <ChangeButton
                    needs={onTopic('DELETE', topic.topic_name)}
                    look="quiet"
                    danger
                    label={`Purge ${topic.topic_name}`}
                    dialog={(close) => <Purge topic={topic} onClose={close} />}
                  >
                    Purge
                  </ChangeButton>
                </>
              ),
            },
          ]}
        />
      )}
    </Loaded>
  );
}

/** On the pages of a topic that does not exist: says that it was deleted, and offers the undelete while it is kept. */
export function KeptTopicNote({ name }: { readonly name: string }) {
  const { data } = useGet<ResourceList<DeletedTopicData>>(`${CLUSTER}/deleted-topics`);
  const topic = data?.data.find(({ topic_name }) => topic_name === name);
  if (topic === undefined) return null;
  return (
    <Note>
      This topic was deleted at {formatTime(topic.deleted_ms)}. Until {formatTime(topic.expires_ms)} you can{' '}
      <a href="#/backups">undelete it on the page Backups</a>.
    </Note>
  );
}

function Undelete({ topic, onClose }: { readonly topic: DeletedTopicData; readonly onClose: () => void }) {
  const [name, setName] = useState(topic.topic_name);
  const undelete = async (): Promise<string> => {
    const request: UndeleteTopicRequest = { topic_id: topic.topic_id, topic_name: name };
    const path = `${CLUSTER}/deleted-topics/${encodeURIComponent(topic.topic_name)}/undelete`;
    showMadeTopic(await send<MadeTopicData>('POST', path, request));
    return `Brought back the topic ${name}.`;
  };
  return (
    <FormDialog
      title={`Bring back the topic ${topic.topic_name}?`}
      submit="Undelete"
      onSubmit={undelete}
      onClose={onClose}
    >
      <p>
        {topic.omissions.length === 0
          ? 'Its records and configs come back.'
          : 'Its configs come back, but not all its records.'}{' '}
        {topic.has_group_offsets && name === topic.topic_name
          ? 'Groups continue at the offsets that they had.'
          : 'The offsets of groups do not come back, so a running consumer may read all records again.'}
      </p>
      {topic.omissions.length > 0 && <Note tone="warn">{topic.omissions.join(' ')}</Note>}
      <TextField label="Name" required value={name} onChange={setName} />
    </FormDialog>
  );
}

function Purge({ topic, onClose }: { readonly topic: DeletedTopicData; readonly onClose: () => void }) {
  const { topic_name: name, topic_id: id } = topic;
  const purge = async (): Promise<string> => {
    await send('DELETE', `${CLUSTER}/deleted-topics/${encodeURIComponent(name)}?topic_id=${encodeURIComponent(id)}`);
    return `Purged the deleted topic ${name}.`;
  };
  return (
    <FormDialog
      title={`Purge the deleted topic ${name}?`}
      submit="Purge"
      danger
      confirmName={name}
      onSubmit={purge}
      onClose={onClose}
    >
      <p>It was deleted at {formatTime(topic.deleted_ms)}.</p>
      <Note tone="warn">{sentence(topic.purge_loss)}.</Note>
    </FormDialog>
  );
}
