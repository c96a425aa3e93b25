import { HOUR_MS } from '@moldau/base';
import type { CreateTopicRequest, TopicData } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { CLUSTER, send } from '../api/request.ts';
import { FormDialog } from '../parts/dialog.tsx';
import { SelectField, TextArea, TextField } from '../parts/fields.tsx';
import { link } from '../state/address.ts';
import { navigate } from '../state/navigation.ts';
import { amountOf, settingsOf, wholeOf } from '../text/form-values.ts';

/** The dialog that creates a topic. Empty fields leave the choice to the cluster. */
export function CreateTopic({ onClose }: { readonly onClose: () => void }) {
  const [name, setName] = useState('');
  const [partitions, setPartitions] = useState('');
  const [replicas, setReplicas] = useState('');
  const [policy, setPolicy] = useState('');
  const [hours, setHours] = useState('');
  const [keyIndex, setKeyIndex] = useState('');
  const [others, setOthers] = useState('');
  const create = async (): Promise<string> => {
    const configs = settingsOf('Other configs', others);
    if (keyIndex !== '') configs.push({ name: 'key.index', value: keyIndex });
    if (keyIndex === '' && policy !== '') configs.push({ name: 'cleanup.policy', value: policy });
    if (keyIndex === '' && hours !== '')
      configs.push({ name: 'retention.ms', value: String(Math.round(amountOf('Retention', hours) * HOUR_MS)) });
    const request: CreateTopicRequest = {
      topic_name: name,
      ...(partitions !== '' && { partitions_count: wholeOf('Partitions', partitions, 1) }),
      ...(replicas !== '' && { replication_factor: wholeOf('Replicas', replicas, 1) }),
      configs,
    };
    const { warnings = [] } = await send<TopicData>('POST', `${CLUSTER}/topics`, request);
    // If there are warnings, open the topic's configs, because that page keeps showing them.
    if (warnings.length > 0) navigate(link`/topics/${name}/configs`);
    return `Created the topic ${name}.`;
  };
  return (
    <FormDialog title="Create a topic" submit="Create" onSubmit={create} onClose={onClose}>
      <TextField
        label="Name"
        hint="Letters, digits, dots, hyphens and underscores."
        required
        value={name}
        onChange={setName}
      />
      <div class="fields">
        <TextField label="Partitions" type="whole" placeholder="Default" value={partitions} onChange={setPartitions} />
        <TextField label="Replicas" type="whole" placeholder="Default" value={replicas} onChange={setReplicas} />
      </div>
      <SelectField
        label="Index of keys"
        hint="It allows reads by key and conditional appends. Nothing expires then, and the choice is final."
        options={[
          ['', 'None'],
          ['last', 'The last record of each key'],
          ['history', 'The history of each key'],
        ]}
        value={keyIndex}
        onChange={setKeyIndex}
      />
      {keyIndex === '' && (
        <div class="fields">
          <SelectField
            label="Cleanup"
            options={[
              ['', 'Default'],
              ['delete', 'Delete old records'],
              ['compact', 'Compact by key'],
              ['compact,delete', 'Compact and delete'],
            ]}
            value={policy}
            onChange={setPolicy}
          />
          <TextField label="Retention in hours" placeholder="Default" value={hours} onChange={setHours} />
        </div>
      )}
      <TextArea
        label="Other configs"
        rows={3}
        hint="One name=value a line."
        placeholder="min.insync.replicas=2"
        value={others}
        onChange={setOthers}
      />
    </FormDialog>
  );
}
