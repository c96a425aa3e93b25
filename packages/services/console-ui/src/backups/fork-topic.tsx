import type { BackupList, ForkTopicRequest, MadeTopicData } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { CLUSTER, send } from '../api/request.ts';
import { topicPath } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { FormDialog } from '../parts/dialog.tsx';
import { SelectField, TextField } from '../parts/fields.tsx';
import { messageOf } from '../parts/states.tsx';
import { timeOf } from '../text/form-values.ts';
import { formatTime } from '../text/format.ts';
import { showMadeTopic } from './made-topic.tsx';

/** The dialog that forks a topic. */
export function ForkTopic({ topic, onClose }: { readonly topic: string; readonly onClose: () => void }) {
  const { data: backups, error } = useGet<BackupList>(`${CLUSTER}/backups`, 0);
  const [name, setName] = useState(`${topic}-fork`);
  /** Up to where the fork gets the records: `now`, `time`, or the id of a restore point. */
  const [end, setEnd] = useState('now');
  const [time, setTime] = useState('');
  const fork = async (): Promise<string> => {
    const at = end === 'time' ? { time_ms: timeOf('Time', time) } : end !== 'now' && { point_id: end };
    const request: ForkTopicRequest = { topic_name: name, ...at };
    showMadeTopic(await send<MadeTopicData>('POST', `${topicPath(topic)}/fork`, request));
    return `Forked ${topic} as ${name}.`;
  };
  const points = backups?.data.map(({ id, time_ms, damaged }) => {
    const isDamaged = damaged.some(({ topic_name }) => topic_name === null || topic_name === topic);
    return [id, `The restore point of ${formatTime(time_ms)}${isDamaged ? ' (damaged)' : ''}`] as const;
  });
  return (
    <FormDialog title={`Fork the topic ${topic}`} submit="Fork" onSubmit={fork} onClose={onClose}>
      <p>
        A fork is a new, writable topic that starts with the records of this one, and shares them in the bucket. This
        topic must be tiered.
      </p>
      <TextField label="Name" required value={name} onChange={setName} />
      <SelectField
        label="Records until"
        hint={
          error === undefined
            ? 'Only a restore point keeps transactions whole across partitions.'
            : `The restore points are not known. ${messageOf(error)}`
        }
        options={[['now', 'Now'], ['time', 'A time'], ...(points ?? [])]}
        value={end}
        onChange={setEnd}
      />
      {end === 'time' && (
        <TextField
          label="Time"
          type="datetime-local"
          hint={`In the zone ${Intl.DateTimeFormat().resolvedOptions().timeZone}.`}
          required
          value={time}
          onChange={setTime}
        />
      )}
    </FormDialog>
  );
}
