import { type Denial, type ErrorCode, errorNumber, type RpcHandler, unaryHandler, WorkQueues } from '@moldau/base';
import { BrokerProduceResponse, BrokerProducerService } from '@moldau/proto';
import type { Partition } from '../partitions/partition.ts';
import { afterAppend, produce } from '../requests/produce/produce.ts';
import type { Services } from '../requests/services.ts';

/** Appends a batch that a broker has made. Its producer has one under way for each partition, so no order must be kept. */
export function brokerProduceHandler({ requests, authorizer }: Services): RpcHandler {
  return unaryHandler(BrokerProducerService.produce, async (item, call) => {
    // The log keeps the bytes, and must not hold on to the message.
    const ask = {
      ...item,
      records: new Uint8Array(item.records),
      clientId: call.clientId,
      earlier: new WorkQueues<Partition>(),
    };
    const begun = produce(requests, authorizer.admit(call), ask);
    const outcome = begun instanceof Promise ? await begun : begun;
    if (outcome.kind === 'rejected') return rejected(outcome);
    const { partition, baseOffset } = outcome;
    if (outcome.kind === 'waits') {
      const { requiredOffset, deadlineMs } = outcome;
      const error = await new Promise<ErrorCode | undefined>((resolve) =>
        partition.awaitReplication({
          requiredOffset,
          deadlineMs,
          baseOffset,
          answerTo: { produced: (_wait, _partition, code) => resolve(code) },
        }),
      );
      if (error !== undefined) return rejected(afterAppend(error));
    }
    return BrokerProduceResponse.create({ baseOffset });
  });
}

function rejected({ code, message }: Denial): BrokerProduceResponse {
  return { errorCode: errorNumber(code), message, baseOffset: -1 };
}
