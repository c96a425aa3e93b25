import { MoldauError } from '@moldau/client';
import type { TopicChange } from '@moldau/history';
import type { AdminSpec } from '../scenarios/scenario.ts';
import { pause } from '../waiting.ts';
import type { Workload, WorkloadContext } from './workload.ts';

/** Every other topic is deleted again. */
const KEPT_EVERY = 2;
/** Errors after which the outcome is unknown. The last two may answer a retry whose first attempt had succeeded. */
const UNKNOWN_OUTCOME: ReadonlySet<string> = new Set([
  'TIMED_OUT',
  'UNREACHABLE',
  'REQUEST_TIMED_OUT',
  'OUTCOME_UNKNOWN',
  'TOPIC_ALREADY_EXISTS',
  'UNKNOWN_TOPIC_OR_PARTITION',
]);

/** Creates topics, and deletes some of them again. */
export function administer({ intervalMs }: AdminSpec, context: WorkloadContext): Workload {
  const { client, history, load, topic: prefix, signal } = context;
  const admin = client.admin();
  let isOver = false;
  /** Returns whether the change was confirmed. */
  const change = async (topic: string, what: TopicChange['change']): Promise<boolean> => {
    const write = (outcome: TopicChange['outcome']): void =>
      history.write({ kind: 'topic', atMs: history.atMs, load, topic, change: what, outcome });
    try {
      if (what === 'create')
        await admin.createTopics([{ name: topic, partitions: 1, replicationFactor: 1 }], { signal });
      else await admin.deleteTopics([topic], { signal });
      write('acknowledged');
      return true;
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      const { code, message } = error;
      write(UNKNOWN_OUTCOME.has(code) ? 'unknown' : 'refused');
      history.write({ kind: 'error', atMs: history.atMs, load, code, message: `${what} of ${topic}: ${message}` });
      return false;
    }
  };
  const working = (async () => {
    for (let number = 1; !isOver && !signal.aborted; number++) {
      const isThere = await change(`${prefix}-${number}`, 'create');
      if (isThere && number % KEPT_EVERY !== 0) await change(`${prefix}-${number}`, 'delete');
      if (!isOver && !signal.aborted) await pause(intervalMs);
    }
  })();
  return {
    gaps: undefined,
    finish: async () => {
      isOver = true;
      await working;
    },
    readBack: async () => {
      for (const topic of await admin.listTopics({ signal })) {
        if (topic.startsWith(`${prefix}-`)) history.write({ kind: 'topic-found', load, topic });
      }
    },
  };
}
