import { createClient, defineQueue, json } from '@moldau/client';
import type { JobHandler, Payload, SendJobs, Server, Setup } from './driver.ts';

export async function openMoldau(
  { bootstrap }: Extract<Server, { kind: 'moldau' }>,
  { scenario, concurrency }: Setup,
  handle: JobHandler,
): Promise<SendJobs> {
  const isOrdered = scenario === 'ordered';
  const declared = defineQueue('jobs', {
    value: json<Payload>(),
    replicationFactor: bootstrap.length,
    ...(isOrdered && { orderBy: 'key' }),
  });
  const client = createClient({ bootstrap });
  await client.worker(declared, { concurrency }, ({ value }) => handle(value)).ready;
  const queue = client.queue(declared);
  return (jobs) =>
    Promise.all(
      jobs.map(({ payload, delayMs }) => queue.send(payload, isOrdered ? { key: payload.key } : { delay: delayMs })),
    );
}
