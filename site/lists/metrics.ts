import { familiesOf, scrapeSampleNode } from '../../test-e2e/monitoring/sample-node.ts';
import { quoted, table } from './table.ts';

export const METRICS_PAGE = 'docs/reference/monitoring.md';

/** Returns the table of all metrics. It starts a node, because many metrics exist only after their first use. */
export async function metricList(): Promise<string> {
  const families = familiesOf(await scrapeSampleNode());
  return table(
    ['metric', 'type', 'labels', 'meaning'],
    families.map(({ name, type, labels, help }) => [quoted([name]), type, quoted(labels), help.replace(/\.$/, '')]),
  );
}
