/** The plan of a change of configs. What can lose the records of an owned topic, or its mark, is refused like a deletion. */
import { plumbingOwner } from '@moldau/base';
import { type Admin, type ConfigTarget, MoldauError } from '@moldau/client';
import { scheduleTopicOf } from '@moldau/schedules';
import { type Call, unlessRejected } from './call.ts';
import {
  type ConfigChange,
  type ConfigLoss,
  configLosses,
  lossesOf,
  type Transition,
  transitionOf,
} from './config-losses.ts';
import { refuseOwned } from './state-owners.ts';

interface WantedConfigs {
  readonly target: ConfigTarget;
  readonly changes: readonly ConfigChange[];
  readonly allowInternal?: boolean | undefined;
}

/**
 * Returns the sentences on what will be lost. Where the values in force cannot be read, it expects the worst.
 *
 * @throws MoldauError POLICY_VIOLATION
 */
export async function planConfigChange(
  admin: Admin,
  { target, changes, allowInternal = false }: WantedConfigs,
  call: Call,
): Promise<string[]> {
  const { type, name } = target;
  if (type !== 'topic' && configLosses([], changes).length === 0) return [];
  const described = await unlessRejected(call, admin.describeConfigs([target], call));
  const entries = described instanceof MoldauError ? undefined : described[0]?.entries;
  const maySet = (config: string): boolean =>
    entries?.some((each) => each.name === config && each.source === type) ?? true;
  const effective = changes.filter(([config, value]) => value !== undefined || maySet(config));
  const transition = transitionOf(entries ?? [], effective);
  const losses = lossesOf(transition, effective);
  if (type === 'topic' && !allowInternal) {
    const ways = losses.flatMap(({ by }) => by);
    const isHarmful =
      removesMark(name, transition) ||
      ways.some((by) => losesState(name, by, transition)) ||
      (ways.includes('bucket') && (await mayHaveEvicted(admin, name, call)));
    if (isHarmful) await refuseOwned(admin, { type, name }, call);
  }
  return losses.map(({ text }) => text);
}

function losesState(topic: string, by: ConfigLoss['by'][number], { after }: Transition): boolean {
  // Retention waits for the jobs of a declared queue.
  if (by === 'retention') return !after('queue.groups');
  // The topics that are known by their name alone are meant to be compacted, so this repairs them.
  if (by === 'compaction') return !plumbingOwner(topic, () => undefined) && !topic.endsWith(scheduleTopicOf(''));
  return by === 'tombstones' || by === 'default';
}

/** It assumes that the siblings have their marks, which {@link refuseOwned} then checks. */
function removesMark(topic: string, { before, after }: Transition): boolean {
  const ofSibling = (config: string) => (config === 'cleanup.policy' ? 'compact' : before(config));
  const isMarked = (own: Transition['after']): boolean =>
    plumbingOwner(topic, (name, config) => (name === topic ? own : ofSibling)(config)) !== undefined;
  return isMarked(before) && !isMarked(after);
}

async function mayHaveEvicted(admin: Admin, topic: string, call: Call): Promise<boolean> {
  const storage = await unlessRejected(call, admin.describeStorage([topic], call));
  if (storage instanceof MoldauError) return true;
  return storage.topics.some(
    ({ partitions, unknownPartitions }) =>
      unknownPartitions.length > 0 || partitions.some((each) => each.localStartOffset > each.startOffset),
  );
}
