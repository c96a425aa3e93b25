import { setImmediate as nextTurn } from 'node:timers/promises';
import { gauge, type MetricSample, type MetricsSource } from '@moldau/base';

/** Limit of series per response, so that a scrape cannot overload the broker. The omitted series are counted. */
const SERIES_MAX = 200_000;
/** Series that are converted in one turn of the event loop: a few ms. */
const SERIES_PER_TURN = 2_000;

/** The series of one name. Finished text is kept as bytes, which the garbage collector need not copy. */
interface Family {
  /** The lines HELP and TYPE. */
  readonly head: string;
  readonly chunks: Buffer[];
  text: string;
}

/** The metrics of one process as text, by their names. They can be sent to another process. */
export type MetricFamilies = ReadonlyMap<string, { readonly head: string; readonly chunks: readonly Uint8Array[] }>;

/**
 * Converts metrics to the text format of Prometheus, which groups all series of a name under one HELP and TYPE.
 *
 * @param others metrics of other processes, whose labels tell them apart
 */
export async function expose(
  sources: readonly MetricsSource[],
  others: readonly MetricFamilies[] = [],
): Promise<Buffer> {
  const merged = new Map<string, Uint8Array[]>();
  for (const families of [await metricFamilies(sources), ...others]) {
    for (const [name, { head, chunks }] of families)
      merged.set(name, [...(merged.get(name) ?? [Buffer.from(head)]), ...chunks]);
  }
  return Buffer.concat([...merged.values()].flat());
}

/** Converts the metrics of this process for {@link expose}. @param common labels that every series gets */
export async function metricFamilies(
  sources: readonly MetricsSource[],
  common: MetricSample['labels'] = {},
): Promise<MetricFamilies> {
  const commonPairs = labelPairs(common);
  const samples = sources.map((source) => [...source.samples()]);
  const details = await Promise.all(sources.flatMap((source) => source.details?.() ?? []));
  const families = new Map<string, Family>();
  let count = 0;
  for (const part of [...samples, ...details]) {
    for (const sample of part) {
      if (++count <= SERIES_MAX) add(families, sample, commonPairs);
      if (count % SERIES_PER_TURN !== 0) continue;
      encode(families);
      await nextTurn();
    }
  }
  const help = 'Series omitted from this response because it has too many.';
  add(families, gauge('moldau_metrics_dropped_series', help, Math.max(0, count - SERIES_MAX)), commonPairs);
  encode(families);
  return families;
}

function add(families: Map<string, Family>, sample: MetricSample, commonPairs: readonly string[]): void {
  const { name, help, type, suffix = '', value } = sample;
  let family = families.get(name);
  if (family === undefined) {
    const head = `# HELP ${name} ${help.replaceAll('\\', '\\\\').replaceAll('\n', '\\n')}\n# TYPE ${name} ${type}\n`;
    family = { head, chunks: [], text: '' };
    families.set(name, family);
  }
  const pairs = labelPairs(sample.labels);
  pairs.push(...commonPairs);
  const labels = pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
  family.text += `${name}${suffix}${labels} ${number(value)}\n`;
}

function encode(families: ReadonlyMap<string, Family>): void {
  for (const family of families.values()) {
    if (family.text !== '') family.chunks.push(Buffer.from(family.text));
    family.text = '';
  }
}

function labelPairs(labels: MetricSample['labels']): string[] {
  return Object.entries(labels).map(([name, value]) => `${name}="${escapeLabel(value)}"`);
}

function escapeLabel(value: string): string {
  return value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}

function number(value: number): string {
  if (value === Number.POSITIVE_INFINITY) return '+Inf';
  return value === Number.NEGATIVE_INFINITY ? '-Inf' : String(value);
}

/** Lets scrapes that overlap share one response, so that many scrapers cost as much as one. `others` is read first. */
export function sharedExposition(
  sources: () => readonly MetricsSource[],
  others?: () => Promise<readonly MetricFamilies[]>,
): () => Promise<Buffer> {
  const scrape = async (): Promise<Buffer> => {
    const families = others && (await others());
    return await expose(sources(), families);
  };
  let running: Promise<Buffer> | undefined;
  return () => {
    running ??= scrape().finally(() => {
      running = undefined;
    });
    return running;
  };
}
