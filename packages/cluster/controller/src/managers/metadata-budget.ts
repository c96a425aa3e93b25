/** Keeps the metadata that clients add within a share of the heap, because every node must load all of it to start. */
import { RequestError } from '@moldau/base';
import { type ClusterImage, HEAP_BYTES_DEFAULT, HEAP_PERCENTS, heapBytesOf, shareBytes } from '@moldau/metadata';
import { withRecords } from './configs.ts';
import type { Decision, DecisionContext } from './decision.ts';

/** A node's budget for a part of the metadata. */
interface ImageShare {
  readonly role: keyof typeof HEAP_PERCENTS;
  /** The node, as a message names it. */
  readonly owner: string;
  readonly bytes: number;
}

/** Returns the decision, unless it makes the metadata grow beyond the budget. @throws RequestError */
export function withinBudget<Response>(
  image: ClusterImage,
  decision: Decision<Response>,
  context: DecisionContext,
): Decision<Response> {
  if (decision.records.length === 0) return decision;
  const bytes = bytesOf(withRecords(image, decision.records));
  if (bytes <= bytesOf(image)) return decision;
  const full = imageShares(image, 'configs', context).find((share) => bytes > share.bytes);
  if (full === undefined) return decision;
  throw new RequestError(
    'POLICY_VIOLATION',
    `The cluster's configs, queues, mirrors, ACLs, users, tokens and quotas would take ${bytes} bytes, and their share of the heap of ${full.owner} is ${full.bytes}. Delete some, or give the nodes more memory.`,
  );
}

/** Returns the budgets of this controller, and of each broker that has told its heap. */
export function imageShares(
  { brokers }: ClusterImage,
  kind: keyof typeof HEAP_PERCENTS.controller,
  { heapBytes = HEAP_BYTES_DEFAULT, heapBytesOf: heapOfBroker }: DecisionContext,
): ImageShare[] {
  const ofBrokers = [...brokers.keys()].flatMap((brokerId): ImageShare[] => {
    const heap = heapOfBroker?.(brokerId);
    if (heap === undefined) return [];
    return [{ role: 'broker', owner: `broker ${brokerId}`, bytes: shareBytes(heap, HEAP_PERCENTS.broker[kind]) }];
  });
  const bytes = shareBytes(heapBytes, HEAP_PERCENTS.controller[kind]);
  return [{ role: 'controller', owner: 'the controller', bytes }, ...ofBrokers];
}

function bytesOf(image: ClusterImage): number {
  const { configs, acls, queues, mirrors, teams, declaredLists, quotas, tokens, credentials } = image;
  const maps = [queues, mirrors, teams, declaredLists, quotas, tokens, credentials];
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
