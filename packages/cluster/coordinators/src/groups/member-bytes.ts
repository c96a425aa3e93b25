import { MalformedBytesError } from '@moldau/base';
import { decodeConsumerAssignment, decodeConsumerSubscription, encodeConsumerAssignment } from '@moldau/kafka-protocol';
import type { GroupBody } from './group-body.ts';
import { type Member, metadataIn } from './group-roster.ts';
import { NO_BYTES } from './group-types.ts';

const CONSUMER = 'consumer';
const EMPTY_CONSUMER_ASSIGNMENT = encodeConsumerAssignment(0, { assignedPartitions: [], userData: null });

/**
 * Returns the assignment for a member that the leader has left out. Consumers parse their assignment, and some clients
 * fail on an empty one, so they get a valid assignment without partitions.
 */
export function emptyAssignment(protocolType: string | null): Uint8Array {
  return protocolType === CONSUMER ? EMPTY_CONSUMER_ASSIGNMENT : NO_BYTES;
}

/**
 * Returns the topics that the consumers of a group read; undefined if they are unknown, in which case all topics count
 * as read.
 */
export function subscribedTopics({
  protocolType,
  protocol,
  roster,
}: Pick<GroupBody, 'protocolType' | 'protocol' | 'roster'>): ReadonlySet<string> | undefined {
  if (protocolType !== CONSUMER) return undefined;
  const topics = new Set<string>();
  for (const member of roster.members()) {
    try {
      for (const topic of decodeConsumerSubscription(metadataIn(member, protocol)).topics) topics.add(topic);
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      return undefined;
    }
  }
  return topics;
}

/** Returns what a consumer's new metadata tell about the reason for its join; undefined if they tell nothing. */
export function subscriptionChange(
  protocolType: string | null,
  metadata: Readonly<Record<'before' | 'after', Uint8Array>>,
): string | undefined {
  if (protocolType !== CONSUMER) return undefined;
  try {
    const [before, after] = [decodeConsumerSubscription(metadata.before), decodeConsumerSubscription(metadata.after)];
    if ([...before.topics].sort().join() !== [...after.topics].sort().join()) return 'changed its subscription';
    return isSubset(before.ownedPartitions, after.ownedPartitions) ? undefined : 'gave up partitions for other members';
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    return undefined;
  }
}

/**
 * Returns whether a consumer joined with partitions that its assignment lacks. In a cooperative rebalance no other
 * member gets them until this one joins again (KIP-429).
 */
export function mustGiveUpPartitions(
  { protocolType, protocol }: Pick<GroupBody, 'protocolType' | 'protocol'>,
  member: Member,
): boolean {
  if (protocolType !== CONSUMER) return false;
  try {
    const { ownedPartitions } = decodeConsumerSubscription(metadataIn(member, protocol));
    return !isSubset(ownedPartitions, decodeConsumerAssignment(member.assignment).assignedPartitions);
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    return false;
  }
}

type Partitions = readonly { readonly topic: string; readonly partitions: readonly number[] }[];

function isSubset(part: Partitions, whole: Partitions): boolean {
  const keysOf = (topics: Partitions): string[] =>
    topics.flatMap(({ topic, partitions }) => partitions.map((partition) => `${topic}/${partition}`));
  const keys = new Set(keysOf(whole));
  return keysOf(part).every((key) => keys.has(key));
}
