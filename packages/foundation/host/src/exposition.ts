import { setImmediate as nextTurn } from 'node:timers/promises';
import { gauge, type MetricSample, type MetricsSource } from '@moldau/base';

/** Limit of series per response, so that a scrape cannot overload the broker. The omitted series are counted. */
const SERIES_MAX = 200_000;
/** Series that are converted in one turn of the event loop: a few ms. */
const SERIES_PER_TURN = 2_000;

/** The series of one name. Finished text is kept as bytes, which the garbage collector need not copy. */
interface Family {
  readonly chunks: Buffer[];
  text: string;
}

/** Converts metrics to the text format of Prometheus, which groups all series of a name under one HELP and TYPE. */
export async function expose(sources: readonly MetricsSource[]): Promise<Buffer> {
  const samples = sources.map((source) => [...source.samples()]);
  const details = await Promise.all(sources.flatMap((source) => source.details?.() ?? []));
  const families = new Map<string, Family>();
  let count = 0;
  for (const part of [...samples, ...details]) {
    for (const sample of part) {
      if (++count <= SERIES_MAX) add(families, sample);
      if (count % SERIES_PER_TURN !== 0) continue;
      encode(families);
      await nextTurn();
    }
  }
  const help = 'Series omitted from this response because it has too many.';
  add(families, gauge('moldau_metrics_dropped_series', help, Math.max(0, count - SERIES_MAX)));
  encode(families);
  return Buffer.concat([...families.values()].flatMap(({ chunks }) => chunks));
}

function add(families: Map<string, Family>, sample: MetricSample): void {
  const { name, help, type, suffix = '', value } = sample;
  let family = families.get(name);
  if (family === undefined) {
    const text = `# HELP ${name} ${help.replaceAll('\\', '\\\\').replaceAll('\n', '\\n')}\n# TYPE ${name} ${type}\n`;
    family = { chunks: [], text };
    families.set(name, family);
  }
  family.text += `${name}${suffix}${labels(sample)} ${number(value)}\n`;
}

function encode(families: ReadonlyMap<string, Family>): void {
  for (const family of families.values()) {
    if (family.text !== '') family.chunks.push(Buffer.from(family.text));
    family.text = '';
  }
}

function labels(sample: MetricSample): string {
  const pairs = Object.entries(sample.labels).map(([name, value]) => `${name}="${escapeLabel(value)}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

function escapeLabel(value: string): string {
  return value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}

function number(value: number): string {
  if (value === Number.POSITIVE_INFINITY) return '+Inf';
  return value === Number.NEGATIVE_INFINITY ? '-Inf' : String(value);
}

/** Lets scrapes that overlap share one response, so that many scrapers cost as much as one. */
export function sharedExposition(sources: () => readonly MetricsSource[]): () => Promise<Buffer> {
  let running: Promise<Buffer> | undefined;
  return () => {
    running ??= expose(sources()).finally(() => {
      running = undefined;
    });
    return running;
  };
}
