import { type ClusterImage, imageToBatches, isHistoryNote } from '@moldau/metadata';

/** A part of the metadata that a restore must bring back. */
export interface Setting {
  /** Empty unless it belongs to a topic. */
  readonly topic: string;
  readonly name: string;
  readonly value: string;
}

/** Returns topics, configs, quotas, users and ACLs. */
export function settingsOf(image: ClusterImage): Setting[] {
  const settings = [...image.topics.values()].flatMap(({ name: topic, topicId, partitions }) => [
    { topic, name: 'id', value: topicId },
    { topic, name: 'partitions', value: String(partitions.length) },
  ]);
  for (const { type, name: owner, values } of image.configs.values()) {
    // A restored cluster has its own brokers, and its own history of the metadata.
    if (type === 'broker' || isHistoryNote({ type, name: owner })) continue;
    // A drain is maintenance of the old cluster.
    for (const [name, value] of [...values].filter(([each]) => each !== 'leader.drained.zones'))
      settings.push(
        type === 'topic' ? { topic: owner, name, value } : { topic: '', name: `${type} ${owner} ${name}`, value },
      );
  }
  for (const { record } of [...imageToBatches(image)].flatMap(({ records }) => records)) {
    if (record?.kind !== 'acl' && record?.kind !== 'clientQuota' && record?.kind !== 'scramCredential') continue;
    const fields = Object.entries(record.value).map(([name, value]) => [
      name,
      value instanceof Uint8Array ? value.join() : value,
    ]);
    settings.push({ topic: '', name: record.kind, value: JSON.stringify(fields.sort()) });
  }
  return settings;
}

/** Describes the settings that only one of the lists has. */
export function differences({ found, expected }: Readonly<Record<'found' | 'expected', readonly Setting[]>>): string[] {
  const linesOf = (settings: readonly Setting[]): string[] =>
    settings.map(({ topic, name, value }) => `${topic} ${name}=${value}`.trim());
  const [has, needs] = [linesOf(found), linesOf(expected)];
  return [
    ...needs.filter((line) => !has.includes(line)).map((line) => `lacks ${line}`),
    ...has.filter((line) => !needs.includes(line)).map((line) => `has ${line}`),
  ];
}
