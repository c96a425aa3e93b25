/** The admin's calls that change tiered storage. */

import { ApiService } from '@moldau/proto';
import { checkPartitions } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicNames } from '../../core/base/topic-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { changeCluster } from '../calls/admin-calls.ts';
import type { AdminOptions, ForceOptions } from '../calls/admin-options.ts';
import { throwRejected } from '../calls/item-outcomes.ts';

export async function adoptPartitions(
  source: ClientParts,
  partitions: readonly { readonly topic: string; readonly partition: number }[],
  options: AdminOptions,
): Promise<void> {
  checkPartitions('partitions', partitions);
  checkTopicNames(partitions.map(({ topic }) => topic));
  const { outcomes } = await changeCluster(source, ApiService.adoptPartitions, { partitions }, options);
  throwRejected(
    partitions.map(({ topic, partition }) => ({ name: `${topic}/${partition}`, topic, partition })),
    outcomes,
  );
}

export async function resetStorage(source: ClientParts, storeId: string, options: ForceOptions): Promise<string> {
  if (typeof storeId !== 'string') throw new MoldauError('INVALID_ARGUMENT', 'storeId must be a string');
  return (await changeCluster(source, ApiService.resetStorage, { storeId, force: options.force === true }, options))
    .storeId;
}
