import { counted, durationText, printable } from '@moldau/base';
import type { ClusterEvent, ClusterProblem, Diagnosis, EventPage } from '@moldau/client';
import { timeText } from './time-text.ts';

/** The response of `moldau why`. Its events are the oldest first. */
interface WhyResponse extends Omit<EventPage, 'next'>, Omit<Diagnosis, 'checked'> {
  /** Unix ms from which events were asked for. */
  readonly sinceMs: number;
  /** Whether the limit has left out earlier events. */
  readonly hasEarlier: boolean;
}

/** Names that a line shows before it only counts. */
const TOPICS_SHOWN_MAX = 3;
const PARTITIONS_SHOWN_MAX = 8;

/** Ends with the answer, which is what stays on the screen. */
export function problemsText({ problems, notes, unchecked }: WhyResponse, nowMs: number): string {
  const none = unchecked.length === 0 ? 'Nothing is wrong now.' : 'It is not known whether all is well.';
  const lines = [
    ...notes.map(({ summary, nextStep }) => `Note: ${summary}; ${nextStep}.`),
    ...unchecked.map(({ part, reason }) => `Not checked: ${part}: ${reason}.`),
    problems.length === 0 ? none : 'Wrong now:',
    ...problems.flatMap((problem) => problemLines(problem, nowMs)),
  ];
  return `${lines.map(printable).join('\n')}\n`;
}

/** The section before the problems. Each event has its cause on the next line. */
export function eventsText(response: WhyResponse): string {
  const { events, sinceMs, completeSinceMs, unanswered, hasEarlier } = response;
  const from = timeText(Math.max(sinceMs, Math.min(completeSinceMs, events[0]?.timeMs ?? completeSinceMs)));
  const lines = [
    events.length === 0
      ? `No events since ${from}.`
      : hasEarlier
        ? `The latest ${counted(events.length, 'event')} (see --limit):`
        : `Events since ${from}:`,
    ...events.flatMap(eventLines),
    ...(completeSinceMs > sinceMs && !hasEarlier
      ? ['', `The timeline is complete from ${timeText(completeSinceMs)} on.`]
      : []),
    ...unanswered.map(
      ({ role, nodeId, reason }) =>
        `The latest events of ${nodeId < 0 ? 'the controllers' : `${role} ${nodeId}`} may be missing: ${reason}.`,
    ),
    '',
  ];
  return `${lines.map(printable).join('\n')}\n`;
}

function problemLines(problem: ClusterProblem, nowMs: number): string[] {
  const { kind, summary, cause, sinceMs, isSinceExact, affected, nextStep } = problem;
  const age = sinceMs === undefined ? '' : `${durationText(Math.max(0, nowMs - sinceMs))} ago`;
  return [
    `  ${kind}: ${partitionsText(problem)}${summary}`,
    ...(sinceMs === undefined ? [] : [`    since ${isSinceExact ? '' : 'at least '}${timeText(sinceMs)}, ${age}`]),
    ...(cause === '' ? [] : [`    cause: ${cause}`]),
    ...(affected.length === 0
      ? []
      : [`    affects: ${affected.map((each) => `${each.kind} ${each.name}`).join(', ')}`]),
    ...(nextStep === '' ? [] : [`    next step: ${nextStep}`]),
  ];
}

function eventLines(event: ClusterEvent): string[] {
  const { timeMs, lastTimeMs, count, groupId, summary, cause } = event;
  const about = groupId === '' ? partitionsText(event) : `group ${groupId}: `;
  const repeated = count > 1 ? `, ${counted(count, 'time')} until ${timeText(lastTimeMs)}` : '';
  return [
    `  ${timeText(timeMs)}  ${about}${summary}${repeated}`,
    `    ${cause === '' ? 'the cause is unknown' : `cause: ${cause}`}`,
  ];
}

/** `orders/0,1 prices/3: `, or the first of many with their number. Empty without partitions. */
function partitionsText({ topics, partitionCount }: Pick<ClusterEvent, 'topics' | 'partitionCount'>): string {
  const shown = topics
    .slice(0, TOPICS_SHOWN_MAX)
    .map(({ topic, partitions }) => ({ topic, partitions: partitions.slice(0, PARTITIONS_SHOWN_MAX) }));
  const others = shown.reduce((left, { partitions }) => left - partitions.length, partitionCount);
  const names = shown
    .map(({ topic, partitions }) => (partitions.length === 0 ? topic : `${topic}/${partitions.join(',')}`))
    .join(' ');
  return names === '' ? '' : `${names}${others > 0 ? ` and ${counted(others, 'other partition')}` : ''}: `;
}
