import { DiskError, type Ports, RequestError } from '@moldau/base';
import type { BrokerView } from '@moldau/keys';
import type { Partition } from '../partitions/partition.ts';
import { readFault } from './reading/fetch.ts';
import type { RequestContext } from './request-context.ts';
import { tryAgain } from './transactions/transaction-starts.ts';

/** Returns this broker as the package `keys` sees it. */
export function keysView(
  context: RequestContext,
  rest: Pick<Ports, 'disk' | 'random'> & Pick<BrokerView, 'directories'>,
): BrokerView {
  const { checksum, clock, logger, timers, image, stopProcess, preparation, diskReads } = context;
  return {
    ...rest,
    checksum,
    clock,
    logger,
    timers,
    image,
    stopProcess,
    tryAgain,
    open: (batch, header, steps) => preparation.read(batch, header, steps),
    rewrite: (records, kept, config) => preparation.withRecords(records, kept, config),
    async read(partition: Partition, from, limits) {
      const { log } = partition;
      try {
        if (from >= log.memoryStart) return await log.read(from, limits);
        return await diskReads.forConsumers(log).run(async () => log.read(from, limits));
      } catch (error) {
        if (!(error instanceof DiskError)) throw error;
        const { code, message } = readFault(context, partition, error);
        throw new RequestError(code, message);
      }
    },
  };
}
