import { RpcError } from '@moldau/base';
import { pinoLogger, realPorts } from '@moldau/host';
import { ApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import type { ClientParts } from '../../../src/core/cluster/client-parts.ts';
import { TransactionalId } from '../../../src/core/transactions/transactional-id.ts';

const LIMITS = { timeoutMs: 10_000 };

/** A coordinator that keeps the epoch at an end, as Kafka does before `transaction.version` 2. */
function idWithLostEnds(lostEnds: number): TransactionalId {
  let producerEpoch = -1;
  let ends = 0;
  const call = (method: unknown) => {
    if (method === ApiService.initProducerId) producerEpoch++;
    else if (ends++ < lostEnds) return Promise.reject(new RpcError({ code: 'deadline', message: 'no response' }));
    return Promise.resolve({ errorCode: 0, producerId: 7, producerEpoch });
  };
  const parts = {
    ports: realPorts({ logger: pinoLogger({ level: 'error' }), logThreshold: { level: 'error' } }),
    calls: { any: () => Promise.resolve({ brokerId: 1, grpcAddress: 'b1:19100' }) },
    connections: { channel: () => ({ call }) },
  };
  return new TransactionalId(parts as unknown as ClientParts, 'id', 60_000);
}

// With the old epoch, the unanswered attempt would commit the next transaction when it arrives.
test.each([
  [0, [0, 0, 0]],
  [1, [0, 1, 1]],
])(
  'transactional id: with %i unanswered attempts to commit, its transactions have the epochs %j',
  async (lost, wanted) => {
    const id = idWithLostEnds(lost);
    const epochs: unknown[] = [];
    for (const _ of wanted) {
      await id.prepare(LIMITS);
      epochs.push(id.identity?.producerEpoch);
      id.begin();
      await id.end(true, LIMITS);
    }
    expect(epochs).toEqual(wanted);
  },
);
