// State is right only together with the offsets that were committed with it. A tool that sets an offset replaces its
// metadata, so each offset shows whether a task has committed it. See docs/design/streams.md.
import { STREAMS_OFFSET_PREFIX } from '@moldau/base';
import type { CommittedOffset, PartitionName } from '@moldau/client';
import { tagOf } from '../task/time-report.ts';
import { TopologyError } from '../topology-error.ts';
import { decodeMetadata } from './offset-metadata.ts';

/** Partitions that a message names. */
const NAMED_COUNT_MAX = 5;

/** Why an offset does not belong to the state. */
export type OffsetFault = 'is missing' | 'was set by a tool';

/** The offset of a partition that has a fault. */
export interface PartedOffset extends PartitionName {
  readonly fault: OffsetFault;
}

/** Returns undefined for an offset that a task has committed, or that an operator has accepted. */
export function faultOf(
  committed: Pick<CommittedOffset, 'offset' | 'metadata'> | undefined,
  topicId: string,
): OffsetFault | undefined {
  if (committed?.offset === undefined) return 'is missing';
  const { offset, metadata } = committed;
  const isMoved = Number(offset) !== (decodeMetadata(metadata).positions.get(tagOf(topicId)) ?? Number(offset));
  return isMoved || !metadata.startsWith(STREAMS_OFFSET_PREFIX) ? 'was set by a tool' : undefined;
}

/** Says which offsets have parted from the state, and what to do. */
export function partedText(applicationId: string, parted: readonly PartedOffset[]): string {
  const named = parted
    .slice(0, NAMED_COUNT_MAX)
    .map(({ topic, partition, fault }) => `the offset of ${topic}/${partition} ${fault}`);
  const rest = parted.length > named.length ? `, and ${parted.length - named.length} more have changed` : '';
  const how = `set the offsets with "moldau group seek ${applicationId} --allow-internal"`;
  return `its stores have state, but ${named.join(', ')}${rest}, so records would count twice or never. ${remedyText(applicationId, how)}`;
}

export function lostChangesError(applicationId: string, { topic, partition }: PartitionName): TopologyError {
  const reason = `changelog ${topic}/${partition} has lost committed records, as in an unclean election`;
  return new TopologyError(`application ${applicationId} cannot go on: ${reason}. ${remedyText(applicationId)}`);
}

/** Names the two ways on. @param preparation what the operator must do before the state is accepted */
export function remedyText(applicationId: string, preparation?: string): string {
  const first = preparation === undefined ? '' : `${preparation}, and `;
  return (
    `To compute the state anew, run "moldau streams reset ${applicationId}". ` +
    `To go on with it, ${first}run "moldau streams accept ${applicationId}"`
  );
}
