/**
 * One instance of a stream application, as a separate process. It counts the records of each key in a store. The output
 * of a record is the count, a space and the record's value. SIGTERM ends it.
 *
 * Arguments: addresses of brokers, input topic, output topic, state directory.
 */

import process from 'node:process';
import { createClient } from '@moldau/client';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { streams, string, topic } from '@moldau/streams';
import { securityOfParent } from '../shared-security.ts';

/** Five times the default, because commits would be most of the work of a small cluster. */
const COMMIT_MS = 500;

const [bootstrap = '', input = '', output = '', stateDirectory = ''] = process.argv.slice(2);
const builder = streams();
builder
  .stream(topic(input, string(), string()))
  .groupByKey()
  .aggregate({
    store: 'counts',
    value: string(),
    initial: () => '0',
    add: (last, value) => `${Number.parseInt(last, 10) + 1} ${value}`,
  })
  .to(topic(output, string(), string()));

await using client = createClient({ bootstrap: bootstrap.split(','), ...(await securityOfParent()), clientId: input });
await using app = await builder.run({
  applicationId: `${input}-app`,
  client,
  stateDirectory,
  commitIntervalMs: COMMIT_MS,
});
process.once('SIGTERM', () => void app.close().catch(stopForBug));
await app.closed;
