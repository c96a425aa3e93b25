import type { TopicDetail } from '@moldau/gateway';
import { send } from '../api/request.ts';
import { topicPath } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { FormDialog } from '../parts/dialog.tsx';
import { navigate } from '../state/navigation.ts';
import { atMostRecords, formatDuration } from '../text/format.ts';

/** The dialog that deletes a topic. It also works when the size of the topic is not known. */
export function DeleteTopic({ topic, onClose }: { readonly topic: string; readonly onClose: () => void }) {
  const { data } = useGet<TopicDetail>(`${topicPath(topic)}/summary`, 0);
  const count = data?.records_count ?? null;
  const remove = async (): Promise<string> => {
    await send('DELETE', topicPath(topic));
    navigate('#/topics');
    return `Deleted the topic ${topic}.`;
  };
  return (
    <FormDialog
      title={`Delete the topic ${topic}?`}
      submit="Delete"
      danger
      confirmName={topic}
      onSubmit={remove}
      onClose={onClose}
    >
      <p>
        The topic is deleted with {count === null ? 'all its records' : atMostRecords(count)}, its configs, and the
        offsets that groups have committed in it. {undoText(data === undefined ? null : data.undelete_ms)}
      </p>
    </FormDialog>
  );
}

function undoText(undeleteMs: number | null = 0): string {
  if (undeleteMs === null)
    return 'There may be no way back: only a tiered topic is kept, for its undelete.retention.ms.';
  if (undeleteMs === 0) return 'This cannot be undone.';
  return `For ${formatDuration(undeleteMs)}, the page Backups can bring back its records and configs. They are kept that long, and longer in restore points and forks.`;
}
