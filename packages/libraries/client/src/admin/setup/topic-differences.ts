/** Compares a topic with its declaration. Nothing is applied: more partitions move keys, and configs can delete records. */

import type { Logger } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';
import type { Admin } from '../admin.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import type { TopicDescription } from '../calls/admin-types.ts';
import { isSameConfigValue } from './internal-topics.ts';

/** The fields of a warning. `reason` says how to apply the declared value. */
type Difference = {
  readonly setting: string;
  readonly declared: string;
  readonly actual: string | number | undefined;
  readonly reason: string;
};

/** Logs each difference, or that the cluster does not tell. @throws MoldauError ABORTED, CLOSED */
export async function warnOfDifferences(
  { admin, logger }: { readonly admin: Admin; readonly logger: Logger },
  topic: DeclaredTopic,
  { signal, timeoutMs }: AdminOptions,
): Promise<void> {
  const { name, partitions, replicationFactor, configs = {} } = topic;
  // Whoever may create a topic may lack the right to describe it.
  const unchecked = (error: unknown): [] => {
    if (!(error instanceof MoldauError) || error.code === 'ABORTED' || error.code === 'CLOSED') throw error;
    const reason = `the topic exists, and may differ from its declaration: ${error.message}`;
    logger.warn('client.topic_unchecked', { topic: name, reason });
    return [];
  };
  const call = { signal, timeoutMs };
  const [[found], [described]] = await Promise.all([
    (partitions ?? replicationFactor) === undefined ? [] : admin.describeTopics([name], call).catch(unchecked),
    Object.keys(configs).length === 0 ? [] : admin.describeConfigs([{ type: 'topic', name }], call).catch(unchecked),
  ]);
  const actual = described && Object.fromEntries(described.entries.map((entry) => [entry.name, entry.value]));
  for (const difference of topicDifferences(topic, found, actual))
    logger.warn('client.topic_differs', { topic: name, ...difference });
}

/** Returns the differences in what is both declared and known. */
export function topicDifferences(
  { name, partitions = -1, replicationFactor = -1, configs: declaredConfigs = {} }: DeclaredTopic,
  found: TopicDescription | undefined,
  configs: Readonly<Record<string, string>> | undefined,
): Difference[] {
  const differences: Difference[] = [];
  const add = (setting: string, declared: string | number, actual: Difference['actual'], advice: string): void => {
    const reason = `topic ${name} exists and stays as it is: change the declaration, or ${advice}`;
    differences.push({ setting, declared: String(declared), actual, reason });
  };
  const count = found?.partitions.length ?? partitions;
  if (count < partitions)
    add(
      'partitions',
      partitions,
      count,
      `run moldau topic add-partitions ${name} --to ${partitions}, which moves keys to other partitions`,
    );
  else if (count > partitions && partitions > 0)
    add('partitions', partitions, count, 'copy the records to a new topic, because partitions cannot be removed');
  // A managed cluster may show no replicas.
  const replicas = found?.partitions
    .map((each) => each.replicas.length - each.removingReplicas.length)
    .find((each) => each > 0 && each !== replicationFactor);
  if (replicas !== undefined && replicationFactor > 0)
    add(
      'replicationFactor',
      replicationFactor,
      replicas,
      `run moldau reassign apply ${name}/PARTITION --replicas IDS for each partition`,
    );
  for (const [setting, value] of Object.entries(declaredConfigs)) {
    if (
      configs !== undefined &&
      value !== undefined &&
      !isSameConfigValue({ name: setting, value: String(value) }, configs[setting])
    )
      add(
        setting,
        value,
        configs[setting],
        setting === 'key.index'
          ? 'copy the records to a new topic, because key.index cannot change'
          : `run moldau topic config set ${name} "${setting}=${value}"`,
      );
  }
  return differences;
}
