/** Keeps the metadata that clients add within a share of the heap, because every node must load all of it to start. */
import { RequestError } from '@moldau/base';
import { type ClusterImage, HEAP_BYTES_DEFAULT, heapBytesOf } from '@moldau/metadata';
import { withRecords } from './configs.ts';
import type { Decision, DecisionContext } from './decision.ts';

const HEAP_SHARE = 1 / 4;

/** Returns the decision, unless it makes the metadata grow beyond the budget. @throws RequestError */
export function withinBudget<Response>(
  image: ClusterImage,
  decision: Decision<Response>,
  { heapBytes = HEAP_BYTES_DEFAULT }: DecisionContext,
): Decision<Response> {
  if (decision.records.length === 0) return decision;
  const [bytes, bytesMax] = [bytesOf(withRecords(image, decision.records)), Math.floor(heapBytes * HEAP_SHARE)];
  if (bytes <= bytesMax || bytes <= bytesOf(image)) return decision;
  throw new RequestError(
    'POLICY_VIOLATION',
    `The cluster's configs, queues, ACLs, users, tokens and quotas would take ${bytes} bytes, and may take ${bytesMax}: a quarter of the controller's heap. Delete some, or give the nodes more memory.`,
  );
}

function bytesOf(image: ClusterImage): number {
  const { configs, acls, queues, teams, declaredLists, quotas, tokens, credentials } = image;
  const maps = [queues, teams, declaredLists, quotas, tokens, credentials];
  return maps.reduce((sum, map) => sum + bytesOfMap(map), configs.bytes + acls.bytes);
}

/** The results for the maps of images and for their values, which are immutable. */
const measured = new WeakMap<object, number>();

function bytesOfMap(map: ReadonlyMap<string, object>): number {
  return measured.getOrInsertComputed(map, () => {
    let bytes = 0;
    for (const [key, value] of map) bytes += heapBytesOf(key) + measured.getOrInsertComputed(value, heapBytesOf);
    return bytes;
  });
}
