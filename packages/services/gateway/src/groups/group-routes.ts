import { z } from '@hono/zod-openapi';
import { INT32_MAX } from '@moldau/base';
import { partitionKey } from '@moldau/client';
import { InternalQuery } from '../admin/owned-state.ts';
import { type Route, route } from '../app/route.ts';
import { Isolation, isolationOf, Page, pageParameters } from '../consume/page.ts';
import { DecodedRecord, FormatQuery } from '../decode/shapes.ts';
import type { Subscription } from './member.ts';
import type { Members } from './members.ts';

const PATH = '/groups/{group}/consumers/{consumer}';
const TOPICS_MAX = 100;

const Names = z.object({
  group: z.string().max(255),
  consumer: z
    .string()
    .regex(/^[\w.-]{1,200}$/, 'must be 1 to 200 letters, digits, dots, hyphens and underscores')
    .openapi({ description: 'A name that no other consumer of the group has.' }),
});

const subscription = {
  topics: z.array(z.string()).min(1).max(TOPICS_MAX),
  from: z
    .enum(['earliest', 'latest'])
    .default('earliest')
    .openapi({ description: 'Where the group begins in a topic without a committed offset.' }),
  isolation: Isolation,
};
const Subscribe = z.strictObject(subscription).openapi('Subscription');

const Ack = z
  .strictObject({
    ...subscription,
    offsets: z
      .array(
        z.strictObject({
          topic_name: z.string(),
          partition_id: z.int().min(0).max(INT32_MAX),
          offset: z
            .int()
            .min(0)
            .openapi({ format: 'int64', description: 'That of the last handled record, plus one.' }),
        }),
      )
      .max(10_000),
  })
  .openapi('Ack');

const Polled = z.object({ records: z.array(DecodedRecord), ack: Ack }).openapi('Polled');

export function groupRoutes(members: Members): Route[] {
  const common = { tag: 'Groups', changes: true, params: Names };
  return [
    route(
      {
        ...common,
        id: 'pollGroup',
        method: 'post',
        path: `${PATH}/poll`,
        summary: 'Returns the records that the group has not acknowledged',
        description:
          'The first request joins the group. Each poll returns the same records until they are acknowledged.',
        query: FormatQuery.extend({ ...pageParameters(5_000), ...InternalQuery.shape }),
        body: Subscribe,
        response: Polled,
      },
      async (request) => {
        const { c, params, query, body, decoder } = request;
        const { messages } = await members.use(request, subscriptionOf(params, body), async (member) => {
          const page = new Page(query);
          await member.poll(page, { waitMs: query.wait_ms, signal: c.env.interrupted });
          return page;
        });
        const last = new Map(messages.map((message) => [partitionKey(message), message]));
        const offsets = [...last.values()].map(({ topic, partition, offset }) => ({
          topic_name: topic,
          partition_id: partition,
          offset: Number(offset) + 1,
        }));
        return { records: await decoder.decode(messages, query), ack: { ...body, offsets } };
      },
    ),
    route(
      {
        ...common,
        id: 'acknowledge',
        method: 'post',
        path: `${PATH}/ack`,
        summary: 'Commits the offsets of handled records',
        description: 'The body is the `ack` of a poll. An offset never moves back, so the request can be repeated.',
        query: InternalQuery,
        body: Ack,
      },
      async (request) => {
        const { params, body, signal } = request;
        const offsets = body.offsets.map(({ topic_name, partition_id, offset }) => ({
          topic: topic_name,
          partition: partition_id,
          offset: BigInt(offset),
        }));
        await members.use(request, subscriptionOf(params, body), (member) => member.acknowledge(offsets, signal));
      },
    ),
    route(
      {
        ...common,
        id: 'leaveGroup',
        method: 'delete',
        path: PATH,
        summary: 'Gives the partitions of a consumer to the others',
        description: 'It acts on this gateway. A consumer at another one leaves when it has been idle.',
      },
      ({ caller, params }) => members.remove(caller, { group: params.group, name: params.consumer }),
    ),
  ];
}

function subscriptionOf(
  names: z.infer<typeof Names>,
  { topics, from, isolation }: z.infer<typeof Subscribe>,
): Subscription {
  const sorted = [...new Set(topics)].sort();
  return { group: names.group, name: names.consumer, topics: sorted, from, isolation: isolationOf(isolation) };
}
