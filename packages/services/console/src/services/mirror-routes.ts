import { type HttpEnv, HttpError, jsonResponse } from '@moldau/http';
import {
  changeLink,
  describeLinks,
  isLagKnown,
  type LinkStatus,
  type MirrorLag,
  topicLags,
  totalLag,
} from '@moldau/mirror';
import { Hono } from 'hono';
import type { Audit } from '../access/audit.ts';
import type { Viewers } from '../access/viewers.ts';
import type { Listing, Mirror, SessionInfo } from '../api-types.ts';

const CALL_TIMEOUT_MS = 15_000;

interface Parts {
  readonly viewers: Viewers;
  readonly audit: Audit;
  readonly protocol: SessionInfo['protocol'];
}

/** Returns the routes of `/api/mirrors`. */
export function mirrorRoutes({ viewers, audit, protocol }: Parts): Hono<HttpEnv> {
  const checkProtocol = (): void => {
    if (protocol === 'grpc') return;
    const message =
      'mirrors need a Moldau cluster and gRPC: start the console with the gRPC addresses, without kafka://';
    throw new HttpError(501, 'UNSUPPORTED_VERSION', message);
  };
  const app = new Hono<HttpEnv>().get('/', async (c) => {
    const { client } = await viewers.callerOf(c);
    checkProtocol();
    const links = await describeLinks(client, undefined, { timeoutMs: CALL_TIMEOUT_MS, signal: c.req.raw.signal });
    return jsonResponse({ data: links.map(mirrorOf), gaps: [] } satisfies Listing<Mirror>);
  });
  for (const [verb, state] of [
    ['pause', 'paused'],
    ['resume', 'active'],
  ] as const) {
    app.post(`/:name/${verb}`, async (c) => {
      const caller = await viewers.callerOf(c);
      checkProtocol();
      const name = c.req.param('name');
      return await audit.change({ c, caller, action: `${verb}Mirror`, resource: `mirror=${name}` }, async () => {
        await changeLink(caller.client, name, { state }, { timeoutMs: CALL_TIMEOUT_MS });
        return new Response(null, { status: 204 });
      });
    });
  }
  return app;
}

function mirrorOf(status: LinkStatus): Mirror {
  const { link, isCopierRunning, partitions, problems } = status;
  return {
    name: link.name,
    state: link.state,
    source: link.sourceAddresses,
    is_copier_running: isCopierRunning,
    is_lag_known: isLagKnown(status),
    bytes_per_second: link.bytesPerSecondMax || null,
    ...lagOf(totalLag(partitions)),
    topics: topicLags(partitions).map((each) => ({
      topic_name: each.topic,
      partitions_count: each.partitions,
      ...lagOf(each),
    })),
    problems: problems.map(({ topic, message }) => ({ topic_name: topic || null, message })),
  };
}

function lagOf({
  lagRecords,
  lagSeconds,
  skippedRecords,
}: MirrorLag): Pick<Mirror, 'lag' | 'lag_seconds' | 'skipped_records'> {
  return { lag: lagRecords, lag_seconds: lagSeconds, skipped_records: skippedRecords };
}
