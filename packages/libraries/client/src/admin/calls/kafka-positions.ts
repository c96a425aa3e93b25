/** Moldau describes its groups and queues over `kafka://` in a tagged field, which Apache Kafka ignores. */
import { RequestError, type RpcChannel } from '@moldau/base';
import { type Coverage, DescribePositionsRequest, DescribePositionsResponse } from '@moldau/proto';
import { SHARE_OFFSETS } from '../../core/kafka/calls/share-calls.ts';

/** What a source offers that cannot describe positions: Apache Kafka from 4.1 on, or older Kafka. */
export type PlainSource = 'start-offsets' | 'no-queues';

/** Asks one broker. It needs no right, and leaves out what the caller may not see. */
export async function positionsByKafka(
  channel: RpcChannel,
  request: DescribePositionsRequest,
  limits: Parameters<RpcChannel['call']>[2],
): Promise<DescribePositionsResponse | PlainSource> {
  try {
    const asked = { groups: [], positions: DescribePositionsRequest.encode(request) };
    const { positions } = await channel.call(SHARE_OFFSETS, asked, limits);
    return positions === null ? 'start-offsets' : DescribePositionsResponse.decode(positions);
  } catch (error) {
    if (error instanceof RequestError && error.code === 'UNSUPPORTED_VERSION') return 'no-queues';
    throw error;
  }
}

/** Returns what two answers of a broker both cover. A partition that it has gained or lost in between is incomplete. */
export function commonCoverage({
  before,
  after,
}: Readonly<Record<'before' | 'after', Coverage | undefined>>): Coverage | undefined {
  const held = new Set(before?.partitions);
  return after && { ...after, partitions: after.partitions.filter((each) => held.has(each)) };
}
