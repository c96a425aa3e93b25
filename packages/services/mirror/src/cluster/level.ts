import { type Client, MoldauError } from '@moldau/client';
import {
  allowsFoldedRetries,
  allowsFullMirrors,
  allowsMirrorRecords,
  allowsMirrorRepairs,
  allowsQueueRecords,
} from '@moldau/metadata';
import { type Call, hasCode } from './call.ts';

export const RAISE_LEVEL = 'upgrade all nodes and copiers, and raise metadata.version of this cluster to 17';
export const REPAIR_NEEDS_LEVEL =
  'a repair needs level 18 of metadata.version: upgrade all nodes and copiers, and raise it in this cluster';

/** Whether the target's `metadata.version` allows the fields and requests of level 17. @throws MoldauError */
export function hasFullMirrors(target: Client, call: Call): Promise<boolean> {
  return hasLevel(target, allowsFullMirrors, call);
}

/** Whether the target's `metadata.version` allows the records and requests of level 18. @throws MoldauError */
export function hasMirrorRepairs(target: Client, call: Call): Promise<boolean> {
  return hasLevel(target, allowsMirrorRepairs, call);
}

/** Whether the target's metadata has the records of mirrors. @throws MoldauError */
export function hasMirrorRecords(target: Client, call: Call): Promise<boolean> {
  return hasLevel(target, allowsMirrorRecords, call);
}

/** Whether the target's metadata has the declarations of queues. @throws MoldauError */
export function hasQueueRecords(target: Client, call: Call): Promise<boolean> {
  return hasLevel(target, allowsQueueRecords, call);
}

/** Whether all brokers of the target read the lists of retries in the state of a queue. @throws MoldauError */
export function hasFoldedRetries(target: Client, call: Call): Promise<boolean> {
  return hasLevel(target, allowsFoldedRetries, call);
}

async function hasLevel(target: Client, allows: typeof allowsFullMirrors, call: Call): Promise<boolean> {
  try {
    const { levels } = await target.admin().describeFeatures(call);
    return allows(new Map(levels.map(({ name, level }) => [name, level])));
  } catch (error) {
    if (hasCode(error, 'UNSUPPORTED_VERSION')) return false;
    throw error;
  }
}

/** @throws MoldauError UNSUPPORTED_VERSION */
export async function requireFullMirrors(target: Client, what: string, call: Call): Promise<void> {
  if (!(await hasFullMirrors(target, call)))
    throw new MoldauError('UNSUPPORTED_VERSION', `${what} needs level 17 of metadata.version: ${RAISE_LEVEL}`);
}
