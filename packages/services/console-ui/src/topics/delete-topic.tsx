import type { TopicDeletionData } from '@moldau/gateway';
import { send } from '../api/request.ts';
import { topicPath } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { FormDialog } from '../parts/dialog.tsx';
import { Loaded, Note } from '../parts/states.tsx';
import { queryOf } from '../state/address.ts';
import { navigate } from '../state/navigation.ts';
import { sentence } from '../text/visible.ts';

/** The dialog that shows the plan of a topic's deletion, and deletes the topic as long as that plan holds. */
export function DeleteTopic({ topic, onClose }: { readonly topic: string; readonly onClose: () => void }) {
  const load = useGet<TopicDeletionData>(`${topicPath(topic)}/deletion`, 0);
  const remove = async (): Promise<string> => {
    if (load.data === undefined) throw new Error('Wait for the plan.');
    const expected = queryOf({ expected_topic_id: load.data.topic_id, expected_keeps: load.data.keeps });
    await send('DELETE', topicPath(topic) + expected);
    navigate('#/topics');
    return `Deleted the topic ${topic}.`;
  };
  return (
    <FormDialog
      title={`Delete the topic ${topic}?`}
      submit="Delete"
      danger
      confirmName={topic}
      disabled={load.data === undefined}
      onSubmit={remove}
      onClose={onClose}
    >
      <Loaded load={load}>
        {({ keeps, loss, undoing }) => (
          <>
            <p>{sentence(loss)}</p>
            <Note tone={keeps === 'all' ? 'info' : 'warn'}>{undoing.map(sentence).join(' ')}</Note>
          </>
        )}
      </Loaded>
    </FormDialog>
  );
}
