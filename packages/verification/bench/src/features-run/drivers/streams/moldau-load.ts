/**
 * Runs a load with `@moldau/streams`. Arguments: the load, the broker's Kafka address, a folder for state.
 *
 * A line on stdin with an id and an input topic starts an application, which prints `begun` at its first record. The
 * next line closes it, and is answered with `closed`.
 */
import { createInterface } from 'node:readline';
import { createClient } from '@moldau/client';
import { type Builder, int64, streams, string, topic } from '@moldau/streams';

const [load, address, stateDirectory] = process.argv.slice(2);
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
await using client = createClient({ bootstrap: [`kafka://${address}`] });
for await (const line of lines) {
  const [applicationId = '', input = ''] = line.split(' ');
  const application = await builderOf({ input, output: `${applicationId}-out` }).run({
    applicationId,
    client,
    stateDirectory,
  });
  await Promise.race([lines.next(), application.closed]);
  await application.close();
  process.stdout.write('closed\n');
}

function builderOf({ input, output }: { input: string; output: string }): Builder {
  const builder = streams();
  const texts = (name: string) => topic(name, string(), string());
  let hasBegun = false;
  const events = builder.stream(texts(input)).peek(() => {
    if (!hasBegun) process.stdout.write('begun\n');
    hasBegun = true;
  });
  if (load === 'map') events.mapValues((value) => value.toUpperCase()).to(texts(output));
  else if (load === 'join')
    events.joinTable(builder.table(texts('users')), (event, user) => user + event).to(texts(output));
  else if (load === 'regroup')
    events
      .groupBy((value) => value, string())
      .count()
      .to(topic(output, string(), int64()));
  else if (load === 'reduce')
    events
      .groupBy((value) => value, string())
      .reduce((_, value) => value)
      .to(texts(output));
  // The cache of Kafka Streams also sends one update of each key for each commit.
  else
    events
      .groupByKey()
      .count()
      .to(topic(output, string(), int64()), { updates: 'latest' });
  return builder;
}
