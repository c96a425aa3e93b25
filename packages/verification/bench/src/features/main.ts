/** npm run bench -- features: measures each feature through the interfaces that users call, beside a peer or a floor. */

import path from 'node:path';
import { runScript } from '@moldau/harness';
import { stopSignal } from '../stop-signal.ts';
import { markdownOf, printTable } from '../table.ts';
import { withRun } from '../turns.ts';
import { buildOf } from './build.ts';
import { FEATURES_USAGE, type FeaturesOptions, featuresOptions } from './features-options.ts';
import { measureRow } from './measure-row.ts';
import { featureTable, type MeasuredRow } from './report.ts';
import { Site } from './services/site.ts';

const THIS_CHECKOUT = path.join(import.meta.dirname, '../../../../..');

await runScript({ usage: FEATURES_USAGE, read: (argv) => featuresOptions(argv.slice(1)), run: main });

async function main(options: FeaturesOptions): Promise<number> {
  const signal = stopSignal();
  const build = await buildOf(options.checkout ?? THIS_CHECKOUT, signal);
  const earlier = options.before === undefined ? undefined : await buildOf(options.before, signal);
  const measured: MeasuredRow[] = [];
  for (const [group, rows] of options.groups) {
    await withRun(options.data, signal, async (run) => {
      const sites = { now: new Site(build, run), before: earlier === undefined ? undefined : new Site(earlier, run) };
      for (const row of rows) {
        const startMs = performance.now();
        measured.push(await measureRow({ group, row }, sites, options));
        const seconds = ((performance.now() - startMs) / 1000).toFixed(0);
        process.stderr.write(
          `${group}.${row.name} took ${seconds} s\n${markdownOf(featureTable(measured.slice(-1)))}\n`,
        );
      }
    });
  }
  const table = featureTable(measured);
  await printTable(table);
  return table.failures?.length ? 1 : 0;
}
