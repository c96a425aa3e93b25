/** One instance. It tells its parent the URL of its queries, and ends with its parent. */
import { createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { shop } from './topology.ts';

const [bootstrap = '', stateDirectory, sessionMs] = process.argv.slice(2);
process.on('disconnect', () => process.exit(1));
const client = createClient({ bootstrap: bootstrap.split(','), logger: pinoLogger({ level: 'info' }) });
const app = await shop().run({
  applicationId: 'shop',
  client,
  stateDirectory,
  standbyCount: 1,
  replicationFactor: 3,
  sessionTimeoutMs: Number(sessionMs),
  // A killed broker can make a partition quiet, and which records are late would then depend on timing.
  quietAfterMs: Number.POSITIVE_INFINITY,
  queries: {},
});
process.send?.(app.url ?? '');
await app.closed;
