/** One instance, in this version or an old one. It prints the number of its running tasks, and closes at SIGTERM. */
import { once } from 'node:events';
import { createClient } from '@moldau/client';
import { int64, streams, string, topic, tumbling, windowed } from '@moldau/streams';

const [bootstrap = '', stateDirectory] = process.argv.slice(2);
const builder = streams();
builder
  .stream(topic('orders', string(), string()))
  .groupBy((user) => user, string())
  .windowedBy(tumbling('1m'))
  .count({ store: 'counts' })
  .suppress()
  .to(topic('totals', windowed(string(), '1m'), int64()));
await using client = createClient({ bootstrap: bootstrap.split(',') });
const app = await builder.run({ applicationId: 'shop', client, stateDirectory, sessionTimeoutMs: 10_000 });
const tell = () =>
  process.stdout.write(`${app.state} ${app.tasks().filter(({ state }) => state === 'running').length}\n`);
setInterval(tell, 100).unref();
await Promise.race([once(process, 'SIGTERM'), app.closed]);
await app.close();
await app.closed;
