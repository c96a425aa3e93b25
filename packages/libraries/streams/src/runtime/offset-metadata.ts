// The metadata of a committed offset is fields `name=<decimal>` with spaces between them. `streamTimeMs` comes first,
// because older versions read only that, and only there. Other programs may have committed any other text.
import { DROP_REASONS, type DropReason } from '../task/task.ts';
import type { TimeReport } from '../task/time-report.ts';

const PROGRESS_PREFIX = 'to.';

/** What a task commits with the offset of one source. */
export interface OffsetMetadata extends TimeReport {
  /** Records of this partition that steps have dropped. */
  readonly dropped: ReadonlyMap<DropReason, number>;
}

export function encodeMetadata({ streamTimeMs, timeMs, setBackMs, progress, dropped }: OffsetMetadata): string {
  let text = `streamTimeMs=${streamTimeMs}`;
  if (timeMs !== undefined) text += ` timeMs=${timeMs}`;
  if (setBackMs > 0) text += ` setBackMs=${setBackMs}`;
  for (const [tag, progressMs] of progress) text += ` ${PROGRESS_PREFIX}${tag}=${progressMs}`;
  for (const reason of DROP_REASONS) if (dropped.has(reason)) text += ` ${reason}=${dropped.get(reason)}`;
  return text;
}

/** Ignores the fields that it does not know. */
export function decodeMetadata(text: string): OffsetMetadata {
  const pairs = text.startsWith('streamTimeMs=') ? [...text.matchAll(/(?<=^| )([\w.-]+)=(-1|\d{1,16})\b/g)] : [];
  const fields = pairs.map(([, name = '', value]) => [name, Number(value)] as const);
  const numberOf = (wanted: string): number | undefined => fields.find(([name]) => name === wanted)?.[1];
  const progress = fields.flatMap(([name, value]) =>
    name.startsWith(PROGRESS_PREFIX) ? [[name.slice(PROGRESS_PREFIX.length), value] as const] : [],
  );
  const dropped = DROP_REASONS.map((reason) => [reason, numberOf(reason) ?? 0] as const);
  return {
    streamTimeMs: numberOf('streamTimeMs') ?? -1,
    timeMs: numberOf('timeMs'),
    setBackMs: numberOf('setBackMs') ?? 0,
    progress: new Map(progress),
    dropped: new Map(dropped.filter(([, count]) => count > 0)),
  };
}
