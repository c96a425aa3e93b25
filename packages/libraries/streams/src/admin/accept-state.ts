import { type AdminOptions, type Client, type GroupOffset, MoldauError } from '@moldau/client';
import { decodeMetadata, encodeMetadata } from '../runtime/offset-metadata.ts';
import type { ApplicationDescription } from './applications.ts';

/** Returns the offsets with which {@link acceptState} lets an application go on. @throws MoldauError if one is missing */
export function offsetsToAccept({ applicationId, group, topics }: ApplicationDescription): readonly GroupOffset[] {
  const read = topics.filter(({ kind }) => kind === 'source' || kind === 'repartition');
  const offsets = (group?.partitions ?? []).flatMap(({ topic, partition, committedOffset: offset, metadata }) => {
    if (offset === undefined || read.every((each) => each.topic !== topic)) return [];
    const accepted = encodeMetadata({ ...decodeMetadata(metadata), positions: new Map(), accepted: 1 });
    return { topic, partition, offset, metadata: accepted };
  });
  const lacking = read.filter(
    ({ topic, partitionCount }) => offsets.filter((each) => each.topic === topic).length < partitionCount,
  );
  if (lacking.length === 0) return offsets;
  const names = lacking.map(({ topic }) => topic).join(', ');
  const advice = `set them with "moldau group seek ${applicationId} --topics TOPIC --to PLACE --allow-internal"`;
  throw new MoldauError('NO_COMMITTED_OFFSET', `application ${applicationId} lacks offsets of ${names}: ${advice}`);
}

/**
 * Lets a stopped application go on with its state and its offsets as they are now: after a tool has set the offsets, a
 * table has missed deletions, or a changelog has lost records. Its results may be wrong by those records.
 *
 * @throws MoldauError NO_COMMITTED_OFFSET; NON_EMPTY_GROUP while instances run
 */
export async function acceptState(
  client: Client,
  application: ApplicationDescription,
  options: AdminOptions = {},
): Promise<void> {
  await client.admin().alterGroupOffsets(application.applicationId, offsetsToAccept(application), options);
}
