import { deleteQueue, findQueue, noQueue, planQueueDeletion, planQueuePurge, purgeQueue } from '@moldau/admin-plans';
import { MoldauError } from '@moldau/client';
import type { Route } from '../../app/route.ts';
import { adminRoute } from '../admin-route.ts';
import {
  DeadLetterList,
  DeleteQueueRequest,
  DiscardRequest,
  DiscardResult,
  QueueDeletion,
  QueueDetail,
  QueuePurge,
  QueueSummary,
  ResendRequest,
  ResendResult,
} from '../shapes/queue.ts';
import { gaps as gapsField, listOf } from '../shapes/resource.ts';
import { Gaps } from '../views/gaps.ts';
import { discardLetters, listLetters, resendLetters } from '../views/queue-letters.ts';
import { summariseQueues } from '../views/queue-summaries.ts';

const QUEUE = '/queues/{queue_id}';

export function queueRoutes(): Route[] {
  const busy = new Set<string>();
  return [
    adminRoute(
      {
        method: 'get',
        path: '/queues',
        id: 'listQueues',
        summary: 'List the queues with their jobs',
        response: listOf(QueueSummary).extend(gapsField),
      },
      async (request) => {
        const gaps = new Gaps(request.call);
        const summaries = (await summariseQueues(request, undefined, gaps)).map(
          ({ partitions: _, ...summary }) => summary,
        );
        return { ...request.links.list('Queue', summaries), gaps: gaps.all };
      },
    ),
    adminRoute(
      { method: 'get', path: QUEUE, id: 'getQueue', summary: 'Count the jobs of a queue', response: QueueDetail },
      async (request) => {
        const gaps = new Gaps(request.call);
        const [queue] = await summariseQueues(request, request.path.queue_id, gaps);
        if (queue !== undefined) return { ...queue, gaps: gaps.all };
        const passing = gaps.all.find(({ lacks }) => lacks !== undefined);
        if (passing !== undefined) throw new MoldauError('COORDINATOR_NOT_AVAILABLE', passing.message);
        const name = request.path.queue_id;
        if (!gaps.all.some(({ code }) => code === 'UNSUPPORTED_VERSION')) throw noQueue(name);
        const message = `the Kafka protocol shows only queues whose workers use it, and ${name} is not among them: use the gRPC address of a Moldau cluster, without kafka://`;
        throw new MoldauError('GROUP_ID_NOT_FOUND', message);
      },
    ),
    ...(
      [
        ['pause', 'Let no job of a queue start'],
        ['resume', 'Let the jobs of a paused queue start'],
      ] as const
    ).map(([verb, summary]) =>
      adminRoute(
        { method: 'post', path: `${QUEUE}/${verb}`, id: `${verb}Queue`, summary },
        async ({ admin, path, call }) => {
          await findQueue(admin, path.queue_id, call);
          await admin[`${verb}Queue`](path.queue_id, call);
        },
      ),
    ),
    adminRoute(
      {
        method: 'post',
        path: `${QUEUE}/purge`,
        id: 'purgeQueue',
        summary: 'Cancel all waiting and delayed jobs of a queue',
        body: DeleteQueueRequest,
        response: QueuePurge,
      },
      async ({ admin, path, body, call }) => {
        const plan = await planQueuePurge(admin, path.queue_id, call);
        if (!body.validate_only) await purgeQueue(admin, plan.queue, body.expected_state ?? plan.state, call);
        return { state: plan.state, job_count: plan.jobs, effects: [...plan.effects] };
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: `${QUEUE}/delete`,
        id: 'deleteQueue',
        summary: 'Delete a queue and its schedules; its topic stays',
        body: DeleteQueueRequest,
        response: QueueDeletion,
      },
      async ({ client, admin, path, body, call }) => {
        const plan = await planQueueDeletion(client, path.queue_id, call, body.expected_state);
        return {
          state: plan.state,
          effects: [...plan.effects],
          error: body.validate_only ? null : await deleteQueue(admin, plan, call),
        };
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: `${QUEUE}/dead-letters`,
        id: 'listDeadLetters',
        summary: 'List the dead letters of a queue that were not sent back',
        response: DeadLetterList,
      },
      (request) => listLetters(request, request.path.queue_id, request.decoder),
    ),
    adminRoute(
      {
        method: 'post',
        path: `${QUEUE}/dead-letters:resend`,
        id: 'resendDeadLetters',
        summary: 'Send dead letters back to their queue, unless other groups would get them too',
        body: ResendRequest,
        response: ResendResult,
        subject: ({ body }) => body.ranges,
      },
      (request) => resendLetters(request, request.path.queue_id, request.body, busy),
    ),
    adminRoute(
      {
        method: 'post',
        path: `${QUEUE}/dead-letters:discard`,
        id: 'discardDeadLetters',
        summary: 'Delete dead letters of a queue, so that their jobs never run',
        body: DiscardRequest,
        response: DiscardResult,
        subject: ({ body }) => body.ranges,
      },
      async (request) => ({
        discarded_count: await discardLetters(request, request.path.queue_id, request.body, busy),
      }),
    ),
  ];
}
