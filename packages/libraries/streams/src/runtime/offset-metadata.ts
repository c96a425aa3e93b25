// The metadata of a committed offset is fields `name=<decimal>` with spaces between them. A place has several decimals,
// with colons between them. `streamTimeMs` comes first, because it marks the text as ours. Other programs may have
// committed any other text.

import { STREAMS_OFFSET_PREFIX } from '@moldau/base';
import type { HistoryMark } from '@moldau/client';
import { OBEYS_ADDRESSES } from '@moldau/records';
import type { Place } from '../task/place.ts';
import { DROP_REASONS, type DropReason } from '../task/task.ts';
import type { TimeReport } from '../task/time-report.ts';

const PROGRESS_PREFIX = 'to.';
const POSITION_PREFIX = 'at.';
const SENT_PREFIX = 'sent.';
const PLAIN_FIELDS = [
  'secondMs',
  'compactedMs',
  'settledMs',
  'cleanOffset',
  'currentAtMs',
  'missedDeletionsAtMs',
  'accepted',
] as const;

/** The records of a sorted topic that are processed, although they are not below the committed offset. */
export interface Done {
  /** They are below this offset. */
  readonly end: number;
  /** Their place and their offset `at` are not after these, or they have no place. */
  readonly through: Place & { readonly at: number };
}

/** What a task commits with the offset of one source. */
export interface OffsetMetadata extends TimeReport, HistoryMark {
  /** Unix time at which the task has last found that this partition has dropped tombstones which it had not read. */
  readonly missedDeletionsAtMs?: number | undefined;
  /** 1 if an operator has accepted the state at this offset, and the task has not fetched since. */
  readonly accepted?: number | undefined;
  /**
   * The offset itself, and for one source of a task the least ends of its changelogs. The keys are the tags of topic ids,
   * so they say nothing about the copies of a mirror, or a topic that was created again.
   */
  readonly positions: ReadonlyMap<string, number>;
  /** Only if the order of its records matters: a place that no further one is before. */
  readonly next?: Place | undefined;
  /** The time of the order without its last step, while later records may still outvote that. */
  readonly settledMs?: number | undefined;
  /** Compaction may have removed records of this partition before this time. */
  readonly compactedMs?: number | undefined;
  /** For one source of a task: the last place that it has sent to each sorted topic, by the tag of its name. */
  readonly sent?: ReadonlyMap<string, Place>;
  readonly done?: Done | undefined;
  /** Records of this partition that steps have dropped. */
  readonly dropped: ReadonlyMap<DropReason, number>;
}

export function encodeMetadata({
  streamTimeMs,
  timeMs,
  jumpMs,
  witnesses,
  joined,
  updated,
  setBackMs,
  progress,
  positions,
  next,
  sent = new Map(),
  done,
  dropped,
  ...plain
}: OffsetMetadata): string {
  let text = `${STREAMS_OFFSET_PREFIX}${streamTimeMs}`;
  if (timeMs !== undefined) text += ` timeMs=${timeMs}`;
  if (jumpMs !== undefined) text += ` jumpMs=${jumpMs}`;
  if (witnesses !== undefined) text += ` witnesses=${witnesses.count} commonMs=${witnesses.commonMs}`;
  if (setBackMs > 0) text += ` setBackMs=${setBackMs}`;
  for (const [tag, progressMs] of progress) text += ` ${PROGRESS_PREFIX}${tag}=${progressMs}`;
  for (const [tag, offset] of positions) text += ` ${POSITION_PREFIX}${tag}=${offset}`;
  if (joined !== undefined) text += ` joined=${textOf(joined)}`;
  if (updated !== undefined) text += ` updated=${textOf(updated)}`;
  if (next !== undefined) text += ` next=${textOf(next)}`;
  for (const [tag, place] of sent) text += ` ${SENT_PREFIX}${tag}=${textOf(place)}`;
  if (done !== undefined) text += ` done=${textOf(done.through)}:${done.through.at}:${done.end}`;
  for (const reason of DROP_REASONS) if (dropped.has(reason)) text += ` ${reason}=${dropped.get(reason)}`;
  for (const name of PLAIN_FIELDS) if (plain[name] !== undefined) text += ` ${name}=${plain[name]}`;
  return `${text} ${OBEYS_ADDRESSES}`;
}

function textOf({ timeMs, lane, offset }: Place): string {
  return `${timeMs}:${lane}:${offset}`;
}

function placesIn(text: string): Pick<OffsetMetadata, 'joined' | 'updated' | 'next' | 'sent' | 'done'> {
  const sent = new Map<string, Place>();
  const places: { joined?: Place; updated?: Place; next?: Place; done?: Done } = {};
  for (const [, name = '', numbers = ''] of text.matchAll(/(?<= )([\w.]+)=((?:-1|\d{1,16})(?::\d{1,16}){2,4})\b/g)) {
    const [timeMs = -1, lane = 0, offset = 0, at = 0, end = 0] = numbers.split(':').map(Number);
    const place = { timeMs, lane, offset };
    if (name === 'joined' || name === 'updated' || name === 'next') places[name] = place;
    if (name.startsWith(SENT_PREFIX)) sent.set(name.slice(SENT_PREFIX.length), place);
    if (name === 'done') places.done = { through: { ...place, at }, end };
  }
  return { ...places, ...(sent.size > 0 && { sent }) };
}

/** Ignores the fields that it does not know. */
export function decodeMetadata(text: string): OffsetMetadata {
  const pairs = text.startsWith(STREAMS_OFFSET_PREFIX) ? [...text.matchAll(/(?<=^| )([\w.-]+)=(-1|\d{1,16})\b/g)] : [];
  const fields = pairs.map(([, name = '', value]) => [name, Number(value)] as const);
  const numberOf = (wanted: string): number | undefined => fields.find(([name]) => name === wanted)?.[1];
  const byTag = (prefix: string): Map<string, number> =>
    new Map(fields.flatMap(([name, value]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), value]] : [])));
  const dropped = DROP_REASONS.map((reason) => [reason, numberOf(reason) ?? 0] as const);
  const [count, commonMs = -1] = [numberOf('witnesses'), numberOf('commonMs')];
  return {
    streamTimeMs: numberOf('streamTimeMs') ?? -1,
    timeMs: numberOf('timeMs'),
    jumpMs: numberOf('jumpMs'),
    ...(count !== undefined && { witnesses: { count, commonMs } }),
    setBackMs: numberOf('setBackMs') ?? 0,
    ...Object.fromEntries(fields.filter(([name]) => PLAIN_FIELDS.some((each) => each === name))),
    progress: byTag(PROGRESS_PREFIX),
    positions: byTag(POSITION_PREFIX),
    ...(pairs.length > 0 && placesIn(text)),
    dropped: new Map(dropped.filter(([, count]) => count > 0)),
  };
}
