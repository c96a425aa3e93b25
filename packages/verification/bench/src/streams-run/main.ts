/**
 * Runs a load with `@moldau/streams`. Arguments: the load, the broker's Kafka address, a folder for state.
 *
 * A line on stdin starts an application with this id, which prints `begun` at its first record. The next line closes
 * it, and is answered with `closed`.
 */
import { createInterface } from 'node:readline';
import { createClient } from '@moldau/client';
import { type Builder, int64, streams, string, topic } from '@moldau/streams';

const [load, address, stateDirectory] = process.argv.slice(2);
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
await using client = createClient({ bootstrap: [`kafka://${address}`] });
for await (const applicationId of lines) {
  const application = await builderOf(`${applicationId}-out`).run({ applicationId, client, stateDirectory });
  await Promise.race([lines.next(), application.closed]);
  await application.close();
  process.stdout.write('closed\n');
}

function builderOf(output: string): Builder {
  const builder = streams();
  const texts = (name: string) => topic(name, string(), string());
  let hasBegun = false;
  const events = builder.stream(texts('events')).peek(() => {
    if (!hasBegun) process.stdout.write('begun\n');
    hasBegun = true;
  });
  if (load === 'map') events.mapValues((value) => value.toUpperCase()).to(texts(output));
  else if (load === 'join')
    events.joinTable(builder.table(texts('users')), (event, user) => user + event).to(texts(output));
  // The cache of Kafka Streams also sends one update of each key for each commit.
  else
    events
      .groupByKey()
      .count()
      .to(topic(output, string(), int64()), { updates: 'latest' });
  return builder;
}
