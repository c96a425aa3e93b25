import { defineTopic } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { type RunOptions, streams, string, topic, tumbling } from '../../src/index.ts';
import { COUNTS, counting, idsOf, metric, stage, until, WORDS } from './stage.ts';

const OTHER = topic('other', string(), string());

describe('an edited topology', () => {
  test('keeps its state, and takes the tasks from instances with the old one', async () => {
    const { run, say, totals } = await stage();
    await say('aa');
    const old = await run(counting());
    await until(totals).toEqual({ a: 2 });
    const edited = streams();
    const words = edited.stream(WORDS).merge(edited.stream(OTHER));
    words
      .filter((word) => word !== 'b')
      .groupByKey()
      .count({ store: 'totals' })
      .to(COUNTS);
    await run(edited);
    await until(() => old.state).toBe('outdated');
    await say('ba');
    await until(totals).toEqual({ a: 3 });
  });

  test('is rejected if it would misread or lose state, and changes nothing', async () => {
    const { run, admin } = await stage();
    await (await run(counting())).close();
    const ownTopics = async () => (await admin.listTopics()).filter((name) => name.startsWith('app-'));
    const topics = await ownTopics();
    const windows = streams();
    windows
      .stream(WORDS)
      .groupByKey()
      .windowedBy(tumbling('1m', { grace: 0 }))
      .count({ store: 'totals' });
    await expect(run(windows)).rejects.toThrow(/store totals was written as .*, and is now window/);
    const moved = streams();
    moved.stream(OTHER).groupByKey().count({ store: 'totals' });
    await expect(run(moved)).rejects.toThrow('store totals was computed from words, and now from other');
    await expect(run(counting('renamed'))).rejects.toThrow('store totals has state, but is no longer in the topology');
    expect(await ownTopics()).toEqual(topics);
    await (await run(counting('renamed'), { retiredStores: ['totals'], emptyStores: ['renamed'] })).close();
    await (await run(counting('renamed'))).close();
    await expect(run(counting(), { retiredStores: ['renamed'] })).rejects.toThrow('store totals was retired');
  });

  test('is rejected while a repartition topic that it drops has records', async () => {
    const { run, admin, producer } = await stage();
    const build = (name: string) => {
      const builder = streams();
      builder.stream(WORDS).repartition({ name }).to(OTHER);
      return builder;
    };
    await (await run(build('old'))).close();
    const name = (await admin.listTopics()).find((each) => each.startsWith('app-old')) ?? '';
    await producer.send(name, { value: 'left' });
    await expect(run(build('new'))).rejects.toThrow(`topic ${name} has unprocessed records`);
    const draining = await run(build('old'));
    await until(() => metric(draining, 'processed_records_total')).toBe(1);
    await draining.close();
    await run(build('new'));
  });

  test('is compared with a manifest of version 1, and another version is rejected', async () => {
    const { run, admin, producer } = await stage();
    await (await run(counting())).close();
    const [{ topicId = '' } = {}] = await admin.describeTopics(['app-totals-changelog']);
    const store = `{"name":"totals","layout":"old","sources":["words"],"changelog":"app-totals-changelog","changelogId":"${topicId}"}`;
    const sample = `{"version":1,"stores":[${store}],"sources":[{"topic":"words","partitionCount":2,"isInternal":false}]}`;
    await producer.send('app-topology', { key: 'manifest', value: sample });
    await expect(run(counting())).rejects.toThrow('was written as old');
    await producer.send('app-topology', { key: 'manifest', value: '{"version":2}' });
    await expect(run(counting())).rejects.toThrow('is no manifest of version 1');
  });
});

describe('topics', () => {
  test('that are missing, not co-partitioned, or not compacted are rejected', async () => {
    const { run, admin, cluster } = await stage();
    await expect(run(counting(), { deadLetterTopic: 'words' })).rejects.toThrow('topic words is a source');
    await cluster.createTopic('three', { partitions: 3 });
    const join = streams();
    join.stream(WORDS).joinTable(join.table(topic('three', string(), string())), (left) => left);
    await expect(run(join)).rejects.toThrow('need the same number of partitions');
    await admin.createTopics([{ name: 'app-totals-changelog', partitions: 2 }]);
    await expect(run(counting())).rejects.toThrow('would lose records with cleanup.policy=delete');
  });

  test('a repartition topic that can lose records is reported', async () => {
    const { run, admin, logged } = await stage();
    const builder = streams();
    builder
      .stream(WORDS)
      .groupBy((word) => word, string())
      .count({ store: 'totals' });
    await admin.createTopics([{ name: 'app-totals-repartition', partitions: 2, configs: { 'retention.ms': '60000' } }]);
    await run(builder);
    expect(logged('streams.repartition_topic_limited')).toMatchObject([{ config: 'retention.ms', value: '60000' }]);
  });

  test('a grown source is rejected under a store, and accepted before a repartition topic', async () => {
    const { run, admin } = await stage();
    const regrouping = () => {
      const builder = streams();
      builder
        .stream(WORDS)
        .groupBy((word) => word, string())
        .count({ store: 'totals' });
      return builder;
    };
    await (await run(counting())).close();
    await (await run(regrouping(), { applicationId: 'second' })).close();
    await admin.createPartitions([{ name: 'words', partitions: 3 }]);
    await expect(run(counting())).rejects.toThrow('has 2 partitions, and the topology now needs 3');
    const app = await run(regrouping(), { applicationId: 'second' });
    await until(() => idsOf(app, 'running').length).toBe(3 + 2);
  });
});

test('runtime: stream time survives a restart, and punctuations by the wall clock are committed', async () => {
  const { run, producer, watch } = await stage({ partitions: 1 });
  const seen = watch('other', string());
  const build = () => {
    const builder = streams();
    builder
      .stream(WORDS)
      .process<string, string>((context) => {
        context.schedule(10, 'wall-clock', () => context.forward('time', String(context.streamTimeMs)));
        return () => undefined;
      })
      .to(OTHER);
    return builder;
  };
  await producer.send('words', { value: '', timestamp: 1_234 });
  const first = await run(build());
  await until(() => seen.at(-1)?.value).toBe('1234');
  await first.close();
  const sent = metric(first, 'sent_records_total');
  await run(build());
  await until(() => seen[sent]?.value).toBe('1234');
});

test('runtime: invalid options are rejected by name', async () => {
  const { run } = await stage();
  const cases: Partial<Record<keyof RunOptions, unknown>>[] = [
    { applicationId: 'a b' },
    { client: {} },
    { guarantee: 'once' },
    { commitIntervalMs: 0 },
    { standbyCount: 1.5 },
    { onBadRecord: 'ignore' },
    { stateDirectory: '' },
  ];
  for (const options of cases)
    await expect(run(counting(), options as RunOptions)).rejects.toThrow(Object.keys(options)[0]);
  await expect(run(counting(), { onBadRecord: 'dead-letter' })).rejects.toThrow('needs a deadLetterTopic');
});

test('runtime: an output with key.index is refused at the start, and works at least once', async () => {
  const { run, say, cluster, client, admin } = await stage();
  await cluster.createTopic('keyed', { configs: { 'key.index': 'history' } });
  const copying = (output: typeof OTHER) => {
    const builder = streams();
    builder.stream(WORDS).to(output);
    return builder;
  };
  const keyed = topic('keyed', string(), string());
  await expect(run(copying(keyed))).rejects.toThrow(/topic keyed has key.index.* set guarantee: 'at-least-once'/);
  const declaring = streams();
  declaring.stream(WORDS).to(defineTopic('declared', { value: string(), keyIndex: 'last' }));
  await expect(run(declaring, { createOutputTopics: true })).rejects.toThrow('topic declared has key.index');
  expect(await admin.listTopics()).not.toContain('declared');
  await expect(run(copying(OTHER), { deadLetterTopic: 'keyed' })).rejects.toThrow('choose another dead-letter topic');
  await run(copying(keyed), { guarantee: 'at-least-once' });
  await say('a');
  await until(async () => (await client.keys('keyed', { key: string(), value: string() }).get('a'))?.value).toBe('a');
});
