import { errorCodeFromNumber } from '@moldau/base';
import { ENDPOINTS, labelOf } from './endpoints.ts';

/** For each endpoint, by its label: how many requests were sent, and how many were answered without any error. */
export type Tally = Record<string, { sent: number; accepted: number }>;

/** One request that was sent. */
export interface Sent {
  readonly timeMs: number;
  readonly label: string;
  readonly address: string;
  readonly request: unknown;
  /** The error codes of the request, or why it has no response. Undefined while the request is in flight. */
  outcome: readonly number[] | string | undefined;
}

const TEXT_SHOWN = 40;
const ELEMENTS_SHOWN = 3;

export function addTally(total: Tally, more: Tally): void {
  for (const [label, { sent, accepted }] of Object.entries(more)) {
    const { sent: sentBefore = 0, accepted: acceptedBefore = 0 } = total[label] ?? {};
    total[label] = { sent: sentBefore + sent, accepted: acceptedBefore + accepted };
  }
}

/** Returns the sums for each API or method, and the versions that were never sent. */
export function byName(tally: Tally): { name: string; sent: number; accepted: number; unsent: string[] }[] {
  return [...ENDPOINTS].map(([name, endpoints]) => {
    const labels = endpoints.map(labelOf);
    const sum = (of: 'sent' | 'accepted'): number => labels.reduce((all, label) => all + (tally[label]?.[of] ?? 0), 0);
    return { name, sent: sum('sent'), accepted: sum('accepted'), unsent: labels.filter((label) => !tally[label]) };
  });
}

export function describeSent({ timeMs, label, address, request, outcome }: Sent): string {
  const result =
    typeof outcome === 'object' ? [...new Set(outcome)].map(errorCodeFromNumber).join() || 'accepted' : outcome;
  return `${timeMs.toFixed(3).padStart(12)} ${address} ${label} ${show(request)} -> ${result ?? 'NOT ANSWERED YET'}`;
}

function show(value: unknown): string {
  if (typeof value === 'string')
    return JSON.stringify(value.slice(0, TEXT_SHOWN)) + (value.length > TEXT_SHOWN ? `…(${value.length})` : '');
  if (value instanceof Uint8Array) {
    return `<${Buffer.from(value.subarray(0, 2 * TEXT_SHOWN)).toString('hex')}>(${value.length})`;
  }
  if (value instanceof Map) return show([...value]);
  if (Array.isArray(value)) {
    const more = value.length > ELEMENTS_SHOWN ? `…(${value.length})` : '';
    return `[${value.slice(0, ELEMENTS_SHOWN).map(show).join(' ')}]${more}`;
  }
  if (typeof value !== 'object' || value === null) return String(value);
  return `{${Object.entries(value)
    .map(([name, each]) => `${name}:${show(each)}`)
    .join(' ')}}`;
}
