import {
  ApiService,
  type DescribeEventsRequest,
  type DescribeEventsResponse,
  type SubjectFilter as WireSubject,
} from '@moldau/proto';
import { checkList, checkObject, checkPartition, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicName } from '../../core/base/topic-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker } from '../calls/admin-calls.ts';
import { type AdminOptions, warnOfUnknown } from '../calls/admin-options.ts';
import { EVENT_OPTIONS } from './filter-names.ts';
import {
  CLUSTER_EVENT_KINDS,
  type ClusterEventKind,
  type EventFilter,
  type EventPage,
  type SubjectFilter,
} from './timeline-types.ts';

export async function describeEvents(
  source: ClientParts,
  filter: EventFilter,
  options: AdminOptions,
): Promise<EventPage> {
  warnOfUnknown(source, 'describeEvents', filter, EVENT_OPTIONS);
  return pageOf(await askAnyBroker(source, ApiService.describeEvents, wireEventFilter(filter), options));
}

/** @throws MoldauError INVALID_ARGUMENT */
export function wireSubject(filter: SubjectFilter): WireSubject {
  checkObject('filter', filter);
  const { topic, partition, groupId, nodeId } = filter;
  if (topic !== undefined) checkTopicName(topic);
  if (partition !== undefined) checkPartition('filter.partition', partition);
  if (groupId !== undefined) checkText('filter.groupId', groupId);
  if (nodeId !== undefined) checkPartition('filter.nodeId', nodeId);
  return { topic, partition, groupId, nodeId };
}

/** @throws MoldauError INVALID_ARGUMENT */
function wireEventFilter(filter: EventFilter): DescribeEventsRequest {
  const subject = wireSubject(filter);
  const { kinds = [], sinceMs = 0, untilMs, after = '', limit } = filter;
  checkList('filter.kinds', kinds);
  const unknown = kinds.find((kind) => !CLUSTER_EVENT_KINDS.includes(kind));
  if (unknown !== undefined)
    throw invalid(`there are no events of kind ${unknown}: use ${CLUSTER_EVENT_KINDS.join(', ')}`);
  for (const [name, time] of Object.entries({ sinceMs, untilMs })) {
    if (time !== undefined && !Number.isSafeInteger(time))
      throw invalid(`filter.${name} must be a whole number of ms since 1970, not ${String(time)}`);
  }
  checkText('filter.after', after);
  if (limit !== undefined) checkPartition('filter.limit', limit);
  if (limit === 0) throw invalid('filter.limit must be at least 1');
  return { subject, kinds, sinceMs, untilMs, after, limit: limit ?? 0 };
}

function pageOf({ events, next, completeSinceMs, unanswered }: DescribeEventsResponse): EventPage {
  return {
    events: events.map((event) => ({ ...event, kind: event.kind as ClusterEventKind })),
    next: next === '' ? undefined : next,
    completeSinceMs,
    unanswered: unanswered.map(({ nodeId, isController, reason }) => {
      return { nodeId, role: isController ? 'controller' : 'broker', reason };
    }),
  };
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
