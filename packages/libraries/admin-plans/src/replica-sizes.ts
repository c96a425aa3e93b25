import { type Admin, MoldauError, type PartitionDescription, type PartitionName, partitionKey } from '@moldau/client';
import { type Call, unlessRejected } from './call.ts';

/** A partition that brokers copy from its leader, or will. */
export interface Copy extends PartitionName {
  readonly leaderId: number;
  /** Brokers that are not in sync yet. */
  readonly copying: readonly number[];
}

/** Null where a broker has not reported its sizes. */
export interface CopySize {
  /** Size of the leader's replica. */
  readonly bytes: number | null;
  /** What all copying brokers together lack of it. */
  readonly bytesLeft: number | null;
}

/** Time limit for the sizes of one broker. It is short, because sizes are only shown. */
const SIZES_TIMEOUT_MS = 3_000;

/** Asks the brokers for the sizes of their replicas. Returns the copies with them. */
export async function withSizes<T extends Copy>(
  admin: Admin,
  copies: readonly T[],
  call: Call,
): Promise<(T & CopySize)[]> {
  const topics = [...new Set(copies.map(({ topic }) => topic))];
  const ids = new Set(copies.flatMap(({ leaderId, copying }) => (leaderId < 0 ? [] : [leaderId, ...copying])));
  const responses = [...ids].map(async (id) => [id, await sizesOn(admin, id, topics, call)] as const);
  const sizes = new Map(await Promise.all(responses));
  return copies.map((copy) => {
    const bytes = sizes.get(copy.leaderId)?.get(partitionKey(copy)) ?? null;
    const lacking = copy.copying.map((id) => {
      const held = sizes.get(id);
      return bytes === null || held === undefined ? null : Math.max(0, bytes - (held.get(partitionKey(copy)) ?? 0));
    });
    return { ...copy, bytes, bytesLeft: sumOf(lacking) };
  });
}

/** Returns undefined if the broker is down, or rejects because the user may not describe the cluster. */
async function sizesOn(
  admin: Admin,
  brokerId: number,
  topics: readonly string[],
  call: Call,
): Promise<ReadonlyMap<string, number> | undefined> {
  const timeoutMs = Math.min(call.timeoutMs, SIZES_TIMEOUT_MS);
  const replicas = await unlessRejected(call, admin.describeReplicaSizes(brokerId, topics, { ...call, timeoutMs }));
  if (replicas instanceof MoldauError) return undefined;
  return new Map(replicas.map((replica) => [partitionKey(replica), replica.sizeBytes]));
}

/** The copy that the reassignment of a partition is making. */
export function copyOf(topic: string, { partition, leaderId, addingReplicas, isr }: PartitionDescription): Copy {
  return { topic, partition, leaderId, copying: addingReplicas.filter((id) => !isr.includes(id)) };
}

/** Returns the sum; null if any amount is null. */
export function sumOf(amounts: readonly (number | null)[]): number | null {
  return amounts.reduce<number | null>((sum, each) => (sum === null || each === null ? null : sum + each), 0);
}
