import { errorCodeFromNumber, NO_ERROR, NO_LEADER, type Offset, RequestError, RpcError } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import { BrokerProducerService, ProduceItem } from '@moldau/proto';
import type { BrokerView } from './broker-view.ts';

/** Time that the response may take beyond the write's timeout. A leader that is cut off never answers. */
const RESPONSE_MS = 1_000;

type Write = Pick<ProduceItem, 'topicId' | 'partition' | 'records' | 'timeoutMs'> &
  Partial<Pick<ProduceItem, 'transactionalId' | 'leaderEpoch'>>;

/**
 * Sends a batch of this broker to its leader, once. Returns its base offset when it is replicated.
 *
 * @throws RequestError
 */
export async function produceBatch({ image, channels }: BrokerView, write: Write): Promise<Offset> {
  const name = `partition ${write.partition} of ${image().topics.get(write.topicId)?.name ?? 'a deleted topic'}`;
  const leader = channels.to(partitionOf(image(), write.topicId, write.partition)?.leader ?? NO_LEADER);
  if (leader === undefined) throw new RequestError('LEADER_NOT_AVAILABLE', `${name} has no leader now`);
  const item = ProduceItem.create({ leaderEpoch: -1, acks: -1, ...write });
  try {
    const result = await leader.call(BrokerProducerService.produce, item, { timeoutMs: write.timeoutMs + RESPONSE_MS });
    if (result.errorCode === NO_ERROR) return result.baseOffset;
    throw new RequestError(errorCodeFromNumber(result.errorCode), result.message);
  } catch (cause) {
    if (!(cause instanceof RpcError)) throw cause;
    throw new RequestError('NETWORK_EXCEPTION', `the leader of ${name} did not answer (${cause.message})`, { cause });
  }
}
