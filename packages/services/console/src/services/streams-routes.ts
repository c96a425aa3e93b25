import { Semaphore } from '@moldau/base';
import { Gaps, noteUnknownLag } from '@moldau/gateway';
import { type HttpEnv, jsonResponse } from '@moldau/http';
import { type ApplicationDescription, applicationLag, describeApplication, listApplicationIds } from '@moldau/streams';
import { Hono } from 'hono';
import type { Viewers } from '../access/viewers.ts';
import type { Listing, StreamsApplication } from '../api-types.ts';

const CALL_TIMEOUT_MS = 15_000;
/** The most applications that are described at the same time. Each description reads the metadata of all topics. */
const DESCRIPTIONS_AT_ONCE = 4;

/** Returns the route of `/api/streams`. */
export function streamsRoutes(viewers: Viewers): Hono<HttpEnv> {
  return new Hono<HttpEnv>().get('/', async (c) => {
    const { client } = await viewers.callerOf(c);
    const call = { timeoutMs: CALL_TIMEOUT_MS, signal: c.req.raw.signal };
    const gaps = new Gaps(call);
    const queue = new Semaphore(DESCRIPTIONS_AT_ONCE);
    const describe = (id: string): Promise<ApplicationDescription | undefined> =>
      queue.run(() => gaps.optional(`application ${id}`, describeApplication(client, id, call), ['data']));
    const found = await Promise.all((await listApplicationIds(client, call)).map(describe));
    await noteUnknownLag(
      { admin: client.admin(), call },
      found.flatMap((each) => each?.group ?? []),
      gaps,
    );
    const data = found.filter((each) => each !== undefined).map(applicationOf);
    return jsonResponse({ data, gaps: gaps.all } satisfies Listing<StreamsApplication>);
  });
}

function applicationOf(application: ApplicationDescription): StreamsApplication {
  const { applicationId, group, topics } = application;
  const lagIn = (topic?: string): number | null => {
    const lag = applicationLag(application, topic);
    return lag === undefined ? null : Number(lag);
  };
  return {
    application_id: applicationId,
    state: group?.state ?? 'Empty',
    instances: (group?.members ?? []).map(({ clientId, host }) => ({ client_id: clientId, host })),
    lag: lagIn(),
    topics: topics.map(({ topic, kind, partitionCount, store }) => ({
      topic_name: topic,
      kind,
      partitions_count: partitionCount,
      store: store || null,
      lag: lagIn(topic),
    })),
  };
}
