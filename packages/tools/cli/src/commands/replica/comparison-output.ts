import { base64Encode, printable, utf8DecodeLossy } from '@moldau/base';
import type { ReplicaComparison, ReplicaDifference } from '@moldau/client';
import { brokersText } from '@moldau/metadata';
import type { Context } from '../../context.ts';
import { write } from '../../io.ts';
import type { JsonError } from '../../output/json.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';

const BUCKET_REMEDY =
  'if the bucket is wrong, upload the topic again: set local.retention.ms=-2 and local.retention.bytes=-2 now, so that nothing more is evicted. When the replicas of all its partitions agree and no offsets are only in the bucket, set remote.storage.enable=false with remote.log.delete.on.disable=true, and then set all four back. A topic with queues also needs retention.ms=-1 and retention.bytes=-1 from now on, and an empty queue.groups while tiering is off';

/** Prints a row for each partition. The examples and reasons follow below the table. */
export async function showComparisons(
  context: Context,
  comparisons: readonly ReplicaComparison[],
  errors: readonly JsonError[] = [],
): Promise<number> {
  const exitCode = await context.show({
    kind: 'ReplicaComparisonList',
    items: comparisons.map((each) => ({
      ...each,
      examples: each.examples.map(({ kind, key, replicas }) => ({
        kind,
        key: key && utf8DecodeLossy(key),
        keyBase64: key && base64Encode(key),
        replicas,
      })),
    })),
    columns: [
      { header: 'TOPIC', value: (each) => each.topic },
      { header: 'PARTITION', value: (each) => each.partition, right: true },
      { header: 'RESULT', value: (each) => each.result },
      { header: 'AGREEING', value: (each) => each.groups.join('|') },
      { header: 'UNKNOWN', value: (each) => each.unknown.map(({ brokerId }) => brokerId).join() },
      { header: 'START', value: (each) => each.startOffset, right: true },
      { header: 'END', value: (each) => each.endOffset, right: true },
      { header: 'DIFFERENCES', value: (each) => each.differenceCount, right: true },
    ],
    errors,
  });
  const lines = context.options.output === 'table' ? comparisons.flatMap(detailsOf) : [];
  if (lines.length > 0) await write(context.io.stdout, `\n${lines.map((line) => `${printable(line)}\n`).join('')}`);
  return exitCode;
}

/** Returns a line for each example, and for all that was not compared. */
export function detailsOf(comparison: ReplicaComparison): string[] {
  const { examples, differenceCount, unknown } = comparison;
  return [
    ...examples.map(exampleText),
    ...(differenceCount > examples.length ? [`and ${differenceCount - examples.length} more`] : []),
    ...[...Map.groupBy(unknown, ({ reason }) => reason)].map(
      ([reason, of]) => `not compared ${placesOf(of)}: ${reason}`,
    ),
    ...bucketLines(comparison),
  ].map((line) => `${keyOf(comparison)}: ${line}`);
}

function bucketLines({ bucket, bucketUnknown }: ReplicaComparison): string[] {
  if (bucket === null) return bucketUnknown === null ? [] : [`not compared with the bucket: ${bucketUnknown}`];
  const { startOffset, onlyEndOffset, differing } = bucket;
  const only = `offsets ${startOffset} to ${onlyEndOffset - 1n} are only in the bucket: one copy, so nothing to compare`;
  return [
    ...(differing.length > 0 ? [`the bucket differs from ${brokersText(differing)}`, BUCKET_REMEDY] : []),
    ...(startOffset < onlyEndOffset ? [only] : []),
  ];
}

function exampleText({ kind, key, replicas }: ReplicaDifference): string {
  const none = { key: 'no value', record: 'no record', 'open-transaction': 'ended' }[kind];
  const some = { key: 'the value at', record: 'a record at', 'open-transaction': 'still open since' }[kind];
  const versions = Map.groupBy(replicas, ({ offset, checksum }) => {
    if (offset === null) return none;
    const isAmbiguous = replicas.some((other) => other.offset === offset && other.checksum !== checksum);
    return `${some} offset ${offset}${isAmbiguous ? ` with checksum ${checksum}` : ''}`;
  });
  const keyText = key === null ? 'no key' : `key ${JSON.stringify(utf8DecodeLossy(key))}`;
  const subject = kind === 'open-transaction' ? 'a transaction' : keyText;
  return `${subject}: ${[...versions].map(([text, of]) => `${text} ${placesOf(of)}`).join('; ')}`;
}

function placesOf(copies: readonly { readonly brokerId: number | null }[]): string {
  const ids = copies.flatMap(({ brokerId }) => brokerId ?? []);
  return [
    ...(ids.length > 0 ? [`on ${brokersText(ids)}`] : []),
    ...(ids.length < copies.length ? ['in the bucket'] : []),
  ].join(' and ');
}
