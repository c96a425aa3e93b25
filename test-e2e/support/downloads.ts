/**
 * Downloads what `npm run test:e2e` needs. That command runs this program beside its first tests, so that
 * later ones need not wait for the network. Each test still asks for what it needs, and reports a download that fails.
 */
import process from 'node:process';
import { installServices } from '../connectors/install.ts';
import { installChromium } from '../console/chromium.ts';
import { findHelm, findKubernetesValidate } from '../deploy/chart/tools.ts';
import { installClients, installKafkaStreams } from '../interop/install.ts';
import { installRegistryClients } from '../interop/registry/install.ts';
import { installNftables } from '../keys/nftables.ts';
import { installPorcupine } from '../keys/porcupine.ts';
import { installMariadb, installPgBouncer, installPostgres, installPostgres18 } from './databases.ts';
import { installOld, RELEASED_COMMITS } from './old-version.ts';
import { installPromtool } from './promtool.ts';
import { installUserTools } from './user-tools.ts';

/** Roughly in the order in which the tests need them. */
const waiting: (() => Promise<unknown>)[] = [
  installUserTools,
  ...RELEASED_COMMITS.map((commit) => () => installOld(commit)),
  installPostgres,
  installPostgres18,
  installMariadb,
  installPgBouncer,
  installServices,
  installClients,
  installChromium,
  findHelm,
  findKubernetesValidate,
  installPromtool,
  installPorcupine,
  installNftables,
  installKafkaStreams,
  installRegistryClients,
];
/** Unpacking needs the processor. With more at once, the steps of a busy machine would reach their timeouts. */
const AT_ONCE = 2;

await Promise.all(
  Array.from({ length: AT_ONCE }, async () => {
    for (let install = waiting.shift(); install !== undefined; install = waiting.shift()) await install();
  }),
);
process.stdout.write(`the downloads have ended after ${process.uptime().toFixed(0)} s\n`);
