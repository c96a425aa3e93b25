import { RequestError } from '@moldau/base';
import { CLUSTER_RESOURCE, firstPartitions, type Timeline } from '@moldau/metadata';
import type { ClusterEvent, DescribeEventsRequest, DescribeEventsResponse } from '@moldau/proto';
import type { Subject } from './subject.ts';

const EVENTS_DEFAULT = 200;
const EVENTS_PER_PAGE_MAX = 1_000;
/** Maximum number of event kinds that a request may filter by. It is more than the number of kinds that exist. */
const KINDS_MAX = 100;
/** The format of a paging cursor: time, metadata offset and id. Cursors sort in the order of their events. */
const PLACE = /^\d{16}\.\d{16}\../;

/** Rejects a request for events whose limit, kinds or cursor are invalid. @throws RequestError */
export function checkEventFilter({ limit, kinds, after }: DescribeEventsRequest): void {
  if (limit > EVENTS_PER_PAGE_MAX)
    throw new RequestError(
      'INVALID_REQUEST',
      `a page has at most ${EVENTS_PER_PAGE_MAX} events, not ${limit}: ask for fewer`,
    );
  if (kinds.length > KINDS_MAX)
    throw new RequestError('INVALID_REQUEST', `at most ${KINDS_MAX} kinds of events can be asked for at once`);
  if (after !== '' && !PLACE.test(after))
    throw new RequestError('INVALID_REQUEST', '"after" is not valid: give the "next" of the page before, or nothing');
}

/** Returns one page of the events that the client has asked for and may see, the newest first. */
export function selectEvents(
  timeline: Timeline,
  subject: Subject,
  { kinds, sinceMs, untilMs = Number.POSITIVE_INFINITY, after, limit }: DescribeEventsRequest,
): Omit<DescribeEventsResponse, 'unanswered'> {
  const candidates = [...timeline.events(kinds)]
    .filter(({ event }) => event.lastTimeMs >= sinceMs && event.timeMs < untilMs && subject.includesNode(event.nodeIds))
    .map(({ event, metadataOffset }) => ({
      event,
      place: `${zeroPad(event.timeMs)}.${zeroPad(metadataOffset)}.${event.id}`,
    }))
    .filter(({ place }) => after === '' || place < after)
    .sort((left, right) => (left.place < right.place ? 1 : -1));
  const completeSinceMs = timeline.completeSinceMs(
    kinds,
    subject.includesNodes ? undefined : (subject.filter.groupId ?? ''),
  );
  const events: ClusterEvent[] = [];
  let next = '';
  for (const { event, place } of candidates) {
    const shown = visiblePart(event, subject);
    if (shown === undefined) continue;
    if (events.length === (limit || EVENTS_DEFAULT)) return { events, next, completeSinceMs };
    events.push(shown);
    next = place;
  }
  return { events, next: '', completeSinceMs };
}

function visiblePart(event: ClusterEvent, subject: Subject): ClusterEvent | undefined {
  const { access, filter } = subject;
  if (event.groupId !== '') {
    const isSelected = filter.topic === undefined && (filter.groupId ?? event.groupId) === event.groupId;
    return isSelected && access.allows('describeGroup', event.groupId) ? event : undefined;
  }
  if (event.topics.length === 0) {
    // A throttling event needs the permission to describe quotas, because it reveals a user's name and quota.
    const action = event.kind === 'client-throttled' ? 'describeQuotas' : 'describeCluster';
    return subject.includesNodes && access.allows(action, CLUSTER_RESOURCE) ? event : undefined;
  }
  const selected = event.topics
    .filter(({ topic }) => subject.includesTopic(topic))
    .map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.filter((each) => subject.includesPartition(each)),
    }));
  const shown = firstPartitions(selected);
  return shown.partitionCount === 0 ? undefined : { ...event, ...shown };
}

function zeroPad(number: number): string {
  return String(Math.max(0, number)).padStart(16, '0');
}
