/** Scans the copies of a partition: its replicas, and optionally the copy in the bucket. */
import type { ReplicaSummary, SummarizeReplicaRequest } from '@moldau/proto';

import type { ReplicaDifference } from './comparison-types.ts';
import type { Differences } from './differences.ts';
import { type ReadPages, ReplicaScan } from './replica-scan.ts';

export const OVERTAKEN = 'compaction keeps overtaking the comparison; raise min.compaction.lag.ms';

/** One copy of a partition's records. */
export interface Copy {
  /** Null for the bucket. */
  readonly brokerId: number | null;
  summarize(request: Partial<SummarizeReplicaRequest>): Promise<ReplicaSummary>;
}

export interface Scanned {
  /** The copies that agree with each other. */
  readonly groups: readonly (readonly (number | null)[])[];
  readonly startOffset: bigint;
  readonly endOffset: bigint;
  readonly differenceCount: number;
  readonly examples: readonly ReplicaDifference[];
}

/** Returns undefined if compaction has overtaken each attempt to confirm a difference. @throws MoldauError */
export async function scanCopies(copies: readonly Copy[]): Promise<Scanned | undefined> {
  const readPages: ReadPages = async (range, detail) => {
    const pages = copies.map((copy) =>
      copy.summarize(detail === 'records' ? range : { ...range, keySecret: new Uint8Array() }),
    );
    // No call may outlive the comparison.
    await Promise.allSettled(pages);
    return await Promise.all(pages);
  };
  const scanned = await new ReplicaScan(readPages).run();
  if (scanned === undefined) return undefined;
  const { differences, fromOffset, endOffset } = scanned;
  const examples: ReplicaDifference[] = [];
  for (const each of differences.examples) examples.push(await exampleOf(each, copies));
  const ids = copies.map(({ brokerId }) => brokerId);
  return {
    groups: [...Map.groupBy(ids, (id) => differences.groupOf[ids.indexOf(id)]).values()],
    startOffset: BigInt(fromOffset),
    endOffset: BigInt(endOffset),
    differenceCount: differences.count,
    examples,
  };
}

/** Fetches the key of a difference, of which the scan knows only the hash. */
async function exampleOf(
  { kind, row }: Differences['examples'][number],
  copies: readonly Copy[],
): Promise<ReplicaDifference> {
  const replicas = copies.map(({ brokerId }, index) => {
    const record = row[index];
    if (record === undefined) return { brokerId, offset: null, checksum: null };
    return { brokerId, offset: BigInt(record.offset), checksum: kind === 'open-transaction' ? null : record.checksum };
  });
  const index = replicas.findIndex(({ checksum }) => checksum !== null);
  const holder = copies[index];
  if (holder === undefined) return { kind, key: null, replicas };
  const fromOffset = Number(replicas[index]?.offset);
  const { records } = await holder.summarize({ fromOffset, endOffset: fromOffset + 1, withKeys: true });
  const key = records[0]?.key;
  return { kind, key: key === undefined ? null : new Uint8Array(key), replicas };
}
