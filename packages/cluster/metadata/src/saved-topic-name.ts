import { ORIGINAL_DELETED_CONFIG } from '@moldau/settings';
import { type ClusterImage, configResourceKey } from './image/cluster-image.ts';

/** The parts of the name of a topic in which a failback has saved records. */
export interface SavedTopicName {
  /** The topic that had the records. Its ACLs apply to the saved topic until it is deleted. */
  readonly original: string;
  /** Counts the saved topics of one original. */
  readonly number: number;
}

export function savedTopicName({ original, number }: SavedTopicName): string {
  return `__failback.${number}.${original}`;
}

/** Whether the original of a saved topic has been deleted. Another topic may have its name now. */
export function isOrphanedSave({ configs }: Pick<ClusterImage, 'configs'>, name: string): boolean {
  return configs.get(configResourceKey({ type: 'topic', name }))?.values.get(ORIGINAL_DELETED_CONFIG.name) === 'true';
}

/** Returns undefined for the name of any other topic. */
export function parseSavedTopicName(name: string): SavedTopicName | undefined {
  const [, number, original] = /^__failback\.(\d{1,6})\.(.{1,249})$/.exec(name) ?? [];
  return original === undefined ? undefined : { original, number: Number(number) };
}
