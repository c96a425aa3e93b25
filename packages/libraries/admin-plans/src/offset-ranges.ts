import { present } from '@moldau/base';
import type { Admin, PartitionName } from '@moldau/client';
import type { Call } from './call.ts';

export interface OffsetRange {
  readonly earliest: bigint;
  readonly latest: bigint;
}

/** Returns the offsets in the order of the partitions. @throws MoldauError */
export async function offsetRanges(admin: Admin, names: readonly PartitionName[], call: Call): Promise<OffsetRange[]> {
  // Kafka rejects a request that names a partition twice.
  const at = (end: 'earliest' | 'latest') =>
    admin.listOffsets(
      names.map(({ topic, partition }) => ({ topic, partition, at: end })),
      call,
    );
  const [firsts, ends] = await Promise.all([at('earliest'), at('latest')]);
  return firsts.map(({ offset }, index) => ({ earliest: offset, latest: present(ends[index], 'end').offset }));
}
