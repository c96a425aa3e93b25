import { expect } from 'vitest';
import type { DecodedRecord } from '../../src/decode/shapes.ts';
import { ScanEnd, type ScanEvent, ScanProgress, ScanRecords, ScanStart } from '../../src/scan/shapes.ts';

export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

const SHAPES = { start: ScanStart, progress: ScanProgress, records: ScanRecords, end: ScanEnd };

export function scanUrl(server: { readonly url: string }, topic: string, query: Query): string {
  const given = Object.entries(query).flatMap<[string, string]>(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  );
  return `${server.url}/topics/${topic}/scan?${new URLSearchParams(given)}`;
}

/** Returns the events of a scan, each checked against its shape. Leaving the loop closes the connection. */
export async function* eventsOf(url: string, headers: Record<string, string> = {}): AsyncGenerator<ScanEvent> {
  const response = await fetch(url, { headers });
  if (!response.ok || response.body === null) throw new Error(`${response.status} ${await response.text()}`);
  let rest = '';
  for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
    const blocks = (rest + text).split('\n\n');
    rest = blocks.pop() ?? '';
    for (const block of blocks) {
      const [, event, id, json] = /^event: (\w+)\n(?:id: (.*)\n)?data: (.*)$/s.exec(block) ?? [];
      if (json === undefined) continue;
      expect(Object.keys(SHAPES), json).toContain(event);
      const data = SHAPES[event as keyof typeof SHAPES].strict().parse(JSON.parse(json));
      expect(id).toBe(data.cursor);
      yield { event, data } as ScanEvent;
    }
  }
}

export interface Outcome {
  readonly start: ScanStart;
  readonly records: readonly DecodedRecord[];
  readonly errors: ScanRecords['errors'];
  readonly end: ScanEnd;
}

/** Runs a scan to its end. */
export async function outcomeOf(url: string, headers?: Record<string, string>): Promise<Outcome> {
  const events: ScanEvent[] = [];
  for await (const event of eventsOf(url, headers)) events.push(event);
  const [start, end] = [events[0], events.at(-1)];
  if (start?.event !== 'start' || end?.event !== 'end') throw new Error('a scan begins with start, and ends with end');
  const found = events.flatMap(({ event, data }) => (event === 'records' ? data : []));
  const [records, errors] = [found.flatMap((data) => data.records), found.flatMap((data) => data.errors)];
  return { start: start.data, records, errors, end: end.data };
}
