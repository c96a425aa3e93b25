import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import { JOB_GROUP, JOB_RESENT } from './job-headers.ts';
import type { RecordHeader } from './record.ts';

// A dead letter that is sent back is addressed to the group that has failed: `__job.group` names the group, and
// `__job.resent` the topic. Brokers keep it from other share groups, and the members of other consumer groups pass over it.
// A program may copy headers to another topic, where the address would hide a record from all. So it holds only in its topic.

/** The last word of the metadata of an offset whose group passes over the records of other groups. */
export const OBEYS_ADDRESSES = 'moldau.addresses=1';

/** Returns whether the member that has committed an offset with this metadata obeys addresses. */
export function obeysAddresses(metadata: string): boolean {
  return metadata.split(' ').at(-1) === OBEYS_ADDRESSES;
}

/** Returns the headers of a record for one group of a topic. */
export function withAddress(
  headers: readonly RecordHeader[],
  { topic, group }: Readonly<Record<'topic' | 'group', string>>,
): RecordHeader[] {
  return [
    ...withoutAddress(headers),
    { name: JOB_GROUP, value: utf8Encode(group) },
    { name: JOB_RESENT, value: utf8Encode(topic) },
  ];
}

export function withoutAddress(headers: readonly RecordHeader[]): RecordHeader[] {
  return headers.filter(({ name }) => name !== JOB_GROUP && name !== JOB_RESENT);
}

/** Returns the only group that is to get a record of this topic; undefined if all are. */
export function addresseeIn(topic: string, headers: readonly RecordHeader[]): string | undefined {
  if (headers.length < 2 || textOf(headers, JOB_RESENT) !== topic) return undefined;
  return textOf(headers, JOB_GROUP) || undefined;
}

function textOf(headers: readonly RecordHeader[], wanted: string): string | undefined {
  const value = headers.findLast(({ name }) => name === wanted)?.value;
  return value ? utf8DecodeLossy(value) : undefined;
}
