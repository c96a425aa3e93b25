import { until } from './until.ts';

/** SeaweedFS drops the connection to its master during or right after its first put, and is back after 15 seconds. */
export async function untilSeaweedTakesObjects(port: number, bucket: string): Promise<void> {
  let successes = 0;
  await until('SeaweedFS takes three objects in a row', async () => {
    const { ok } = await fetch(`http://127.0.0.1:${port}/${bucket}/first`, { method: 'PUT', body: 'first' });
    successes = ok ? successes + 1 : 0;
    return successes === 3;
  });
}
