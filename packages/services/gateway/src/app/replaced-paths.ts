import { type HttpEnv, HttpError } from '@moldau/http';
import { Hono } from 'hono';

const V3 = '/v3/clusters/{cluster_id}';
const TOPIC = `${V3}/topics/{topic_name}`;
const GROUP = `${V3}/consumer-groups/{consumer_group_id}`;
const CONSUMER = '/groups/{group}/consumers/{consumer}';
const INSTANCE = '/consumers/:group/instances/:instance';
const POLL = `POST ${CONSUMER}/poll with the topics; the first poll joins the group`;
const READ = 'GET /topics/{topic}/partitions/{partition}/records';

/** The method and path in the API v2 of Confluent's REST Proxy, and what replaces them. */
const REPLACEMENTS = [
  ['POST', '/topics/:topic', 'POST /topics/{topic}/records with the list of records as the body'],
  ['POST', '/topics/:topic/partitions/:partition', 'POST /topics/{topic}/records with partition_id'],
  ['GET', '/brokers', `GET ${V3}/brokers`],
  ['GET', '/topics', `GET ${V3}/topics`],
  ['GET', '/topics/:topic', `GET ${TOPIC}`],
  ['GET', '/topics/:topic/partitions', `GET ${TOPIC}/partitions`],
  ['GET', '/topics/:topic/partitions/:partition', `GET ${TOPIC}/partitions/{partition_id}`],
  ['GET', '/topics/:topic/partitions/:partition/offsets', `GET ${TOPIC}/partitions/{partition_id}/offset`],
  ['POST', '/consumers/:group', POLL],
  ['DELETE', INSTANCE, `DELETE ${CONSUMER}`],
  ['POST', `${INSTANCE}/subscription`, POLL],
  ['GET', `${INSTANCE}/subscription`, `GET ${GROUP}/consumers/{consumer_id}/assignments`],
  ['DELETE', `${INSTANCE}/subscription`, `DELETE ${CONSUMER}`],
  ['GET', `${INSTANCE}/records`, POLL],
  ['POST', `${INSTANCE}/offsets`, `POST ${CONSUMER}/ack`],
  ['GET', `${INSTANCE}/offsets`, `GET ${GROUP}/lags`],
  [
    'POST',
    `${INSTANCE}/positions/:end?`,
    `POST ${GROUP}/offsets:reset while the group is empty, or ${READ} with offset`,
  ],
  ['POST', `${INSTANCE}/assignments`, READ],
  ['GET', `${INSTANCE}/assignments`, `GET ${GROUP}/consumers/{consumer_id}/assignments`],
] as const;

/** Returns the paths of the REST Proxy that the gateway lacks. Each answers with the route that replaces it. */
export function replacedPaths(): Hono<HttpEnv> {
  const app = new Hono<HttpEnv>();
  for (const [method, path, instead] of REPLACEMENTS)
    app.on(method, path, () => {
      throw new HttpError(404, 'NOT_FOUND', `this path of Confluent's REST Proxy is not served: use ${instead}`);
    });
  return app;
}
