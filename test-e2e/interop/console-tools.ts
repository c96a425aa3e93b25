import { setTimeout as delay } from 'node:timers/promises';
import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { ClientProcess } from './client-process.ts';
import { javaIn } from './install.ts';
import { cluster, installed } from './suite.ts';

/* Kafka's own tools with the options of Kafka tutorials. Scripts such as kafka-topics.sh run these classes. */

const TOOLS = {
  'kafka-topics': 'org.apache.kafka.tools.TopicCommand',
  'kafka-console-producer': 'org.apache.kafka.tools.ConsoleProducer',
  'kafka-console-consumer': 'org.apache.kafka.tools.consumer.ConsoleConsumer',
  'kafka-consumer-groups': 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand',
  'kafka-console-share-consumer': 'org.apache.kafka.tools.consumer.ConsoleShareConsumer',
  'kafka-share-groups': 'org.apache.kafka.tools.consumer.group.ShareGroupCommand',
} as const;

const SEND_EVERY_MS = 500;

const { java } = installed;

/** Runs a tool, and returns the lines that it prints. */
async function tool(folder: string, line: string, input = ''): Promise<readonly string[]> {
  const [name = '', ...argv] = line.split(' ');
  const said: string[] = [];
  const command = javaIn(folder, TOOLS[name as keyof typeof TOOLS]);
  const run = new ClientProcess(command, [...argv, '--bootstrap-server', cluster().kafka], (each) => said.push(each));
  run.write(input);
  await run.finish();
  return said;
}

export function consoleToolCases(): void {
  // The test starts Java eight times, which takes up to 30 s each on a busy machine.
  test('console tools: create a topic, produce records, and read them in a group', async (context) => {
    if (java.missing !== undefined) return context.skip(java.missing);
    const run = (line: string, input = ''): Promise<readonly string[]> => tool(java.folder, line, input);

    const created = 'kafka-topics --create --topic quickstart-events --partitions 2 --replication-factor 3';
    expect(await run(created)).toContain('Created topic quickstart-events.');
    expect(await run('kafka-topics --list')).toContain('quickstart-events');
    const described = await run('kafka-topics --describe --topic quickstart-events');
    expect(described[0]).toMatch(/^Topic: quickstart-events\t.*PartitionCount: 2\tReplicationFactor: 3\t/);

    const keys = '--property parse.key=true --property key.separator=:';
    await run(`kafka-console-producer --topic quickstart-events ${keys}`, 'prague:sunny\nbrno:a:b\n');
    const reader = 'kafka-console-consumer --topic quickstart-events --from-beginning --max-messages 2 --group readers';
    const read = await run(`${reader} --property print.key=true --property key.separator=:`);
    // The tool first prints that this option is deprecated, but tutorials still use it.
    const records = read.filter((line) => !line.startsWith('Option --property is deprecated'));
    expect(records.toSorted()).toEqual(['brno:a:b', 'prague:sunny']);

    const group = await run('kafka-consumer-groups --describe --group readers');
    expect(group.filter((line) => line.startsWith('readers ')).map((line) => line.split(/ +/)[5])).toEqual(['0', '0']);
    await run('kafka-topics --delete --topic quickstart-events');
    expect(await run('kafka-topics --list')).not.toContain('quickstart-events');
  }, 600_000);

  test('console tools: a share group reads records, and its lag is shown', async (context) => {
    if (java.missing !== undefined) return context.skip(java.missing);
    const run = (line: string, input = ''): Promise<readonly string[]> => tool(java.folder, line, input);
    await cluster().createTopic('jobs', 1);
    let isRead = false;
    const reading = run('kafka-console-share-consumer --topic jobs --max-messages 3 --group workers').finally(() => {
      isRead = true;
    });
    // A new share group begins at the end of the topic, so records are sent until it has read some.
    await using producer = cluster().client.producer({ value: string() });
    while (!isRead) {
      await Promise.all(['a', 'b', 'c'].map((value) => producer.send('jobs', { value })));
      await delay(SEND_EVERY_MS);
    }
    const read = await reading;
    expect(read.filter((line) => /^[abc]$/.test(line))).toHaveLength(3);
    const described = await run('kafka-share-groups --describe --group workers');
    expect(described.filter((line) => line.startsWith('workers '))).toHaveLength(1);
  }, 600_000);
}
