import { createClient, defineQueue, json } from '@moldau/client';
import { service } from '../../services.ts';
import { newName } from '../../topics.ts';
import { BACKOFF_MS, type OpenQueue, type Payload } from './driver.ts';

export function moldauQueue(cluster: 'broker' | 'threeBrokers'): OpenQueue {
  return async ({ concurrency, isOrdered }, handle) => {
    const { bootstrap, pids } = await service(cluster);
    const declared = defineQueue(newName(), {
      value: json<Payload>(),
      replicationFactor: bootstrap.length,
      backoff: { firstMs: BACKOFF_MS, maxMs: BACKOFF_MS },
      ...(isOrdered && { orderBy: 'key' }),
    });
    const client = createClient({ bootstrap });
    await client.worker(declared, { concurrency }, ({ value, attempt }) => handle(value, attempt === 1)).ready;
    const queue = client.queue(declared);
    return {
      pids,
      send: (jobs) =>
        Promise.all(
          jobs.map(({ payload, delayMs }) =>
            queue.send(payload, isOrdered ? { key: payload.key } : { delay: delayMs }),
          ),
        ),
    };
  };
}
