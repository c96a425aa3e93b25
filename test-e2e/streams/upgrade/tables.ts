/** An application with tables, in this version or an old one. It prints how many records it has restored, and closes at SIGTERM. */
import { once } from 'node:events';
import { createClient } from '@moldau/client';
import { int64, streams, string, topic } from '@moldau/streams';

const [bootstrap = '', stateDirectory] = process.argv.slice(2);
const text = (name: string) => topic(name, string(), string());
const builder = streams();
builder
  .table(text('homes'))
  .groupBy((city) => city, string())
  .count({ store: 'counts' })
  .to(topic('residents', string(), int64()));
builder.table(text('recreated'));
builder
  .stream(text('visits'))
  .joinGlobal(
    builder.globalTable(text('names')),
    (user) => user,
    (_, name) => name,
  )
  .to(text('visitors'));
await using client = createClient({ bootstrap: bootstrap.split(',') });
const app = await builder.run({ applicationId: 'towns', client, stateDirectory });
const tell = () => {
  const restored = [...app.samples()].find(({ name }) => name.includes('restored_records'))?.value;
  process.stdout.write(`${app.state}, restored ${restored}\n`);
};
setInterval(tell, 100).unref();
await Promise.race([once(process, 'SIGTERM'), app.closed]);
await app.close();
await app.closed;
