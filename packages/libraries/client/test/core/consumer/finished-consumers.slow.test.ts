import { getEventListeners } from 'node:events';
import { queryObjects } from 'node:v8';
import { NodeTimers, systemClock } from '@moldau/host';
import { expect, test, vi } from 'vitest';
import { type AbortSignalLike, type Client, type Consumer, string } from '../../../src/index.ts';
import { take } from '../../support/outcomes.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const FIXED = { assignments: [{ topic: 't', from: 'earliest' }], value: string() } as const;
const MEMBER = { topics: ['t'], autoOffsetReset: 'earliest', value: string() } as const;
const WAIT = { timeout: 20_000, interval: 100 };

async function next(consumer: Consumer<Uint8Array, string>): Promise<string | null | undefined> {
  const [message] = await take(consumer, 1);
  // The consumer rests at the end of the turn.
  await new Promise<void>((resolve) => new NodeTimers(systemClock).endOfTurn(resolve));
  return message?.value;
}

/** Part of the options of a consumer, so it lives as long as that. */
class Marker {
  readonly encode = string().encode;
  readonly decode = string().decode;
}

async function finishInEachWay(client: Client, group: string, signal: AbortSignalLike): Promise<void> {
  const marked = () => ({ value: new Marker(), signal });
  client.consumer({ ...FIXED, ...marked() });
  client.consumer({ ...MEMBER, ...marked(), group });
  await take(client.consumer({ ...FIXED, ...marked(), until: 'end' }), Infinity);
  await next(client.consumer({ ...FIXED, ...marked() }));
  await client.consumer({ ...FIXED, ...marked() }).endOffsets();
  await client.consumer({ ...FIXED, ...marked(), until: 'end' }).run(() => undefined);
  const stop = new AbortController();
  await client.consumer({ ...FIXED, ...marked() }).run(() => stop.abort(), { signal: stop.signal });
  await next(client.consumer({ ...MEMBER, ...marked(), group, maxPollIntervalMs: 300, heartbeatIntervalMs: 100 }));
}

let groups = 0;

describeOnCluster('finished consumers', (cluster) => {
  async function prepared(): Promise<Client> {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b']);
    return cluster.client();
  }

  test('more of them than a connection has streams leave the client working', async () => {
    const client = await prepared();
    for (let reads = 0; reads < 300; reads++) expect(await next(client.consumer(FIXED))).toBe('a');
  }, 30_000);

  test('they are collected, a member when it has left its group', async () => {
    const { signal } = new AbortController();
    await finishInEachWay(await prepared(), `g${groups++}`, signal);
    await vi.waitFor(() => expect(getEventListeners(signal, 'abort')).toEqual([]), WAIT);
    await vi.waitFor(() => expect(queryObjects(Marker)).toBe(0), WAIT);
  }, 60_000);

  test('a member commits, reads on and seeks', async () => {
    const consumer = (await prepared()).consumer({ ...MEMBER, group: `g${groups++}` });
    expect(await next(consumer)).toBe('a');
    await consumer.commit();
    expect(await consumer.committed()).toMatchObject([{ offset: 1n }]);
    await cluster.append(0, ['c']);
    expect([await next(consumer), await next(consumer)]).toEqual(['b', 'c']);
    consumer.seek('t', 0, 'earliest');
    await vi.waitFor(() => expect(consumer.position('t', 0)).toBe(0n), WAIT);
    expect(await next(consumer)).toBe('a');
  });

  test('they learn that their signal has aborted, or their client has closed', async () => {
    const [client, stop] = [await prepared(), new AbortController()];
    const [aborted, closed] = [client.consumer({ ...FIXED, signal: stop.signal }), client.consumer(FIXED)];
    expect([await next(aborted), await next(closed)]).toEqual(['a', 'a']);
    stop.abort();
    await expect(next(aborted)).rejects.toMatchObject({ code: 'ABORTED' });
    await client.close();
    expect(closed.health().state).toBe('closed');
    expect(await next(closed)).toBeUndefined();
  });
});
