import type { MetricSample } from './metrics.ts';

/** Converts a few metrics to the text format of Prometheus, which groups all series of a name under one header. */
export function metricsText(samples: Iterable<MetricSample>): string {
  const families = new Map<string, string>();
  for (const sample of samples)
    families.set(sample.name, (families.get(sample.name) ?? metricHeader(sample)) + metricLine(sample));
  return [...families.values()].join('');
}

/** Returns the lines HELP and TYPE. */
export function metricHeader({ name, help, type }: MetricSample): string {
  return `# HELP ${name} ${help.replaceAll('\\', '\\\\').replaceAll('\n', '\\n')}\n# TYPE ${name} ${type}\n`;
}

/** Returns the line of one series. */
export function metricLine({ name, suffix = '', labels, value }: MetricSample): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escapeLabel(text)}"`);
  return `${name}${suffix}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${number(value)}\n`;
}

function escapeLabel(value: string): string {
  return value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}

function number(value: number): string {
  if (value === Number.POSITIVE_INFINITY) return '+Inf';
  return value === Number.NEGATIVE_INFINITY ? '-Inf' : String(value);
}
