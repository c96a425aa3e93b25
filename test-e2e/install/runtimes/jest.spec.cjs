const { createClient, MoldauError, string } = require('@moldau/client');
const { streams, TestDriver, topic } = require('@moldau/streams');
const { startCluster } = require('@moldau/testing');

test.each(['memory', 'jest-data'])('a record is read again, with the disk %s', async (disk) => {
  const cluster = await startCluster({ disk, topics: ['greetings'] });
  for (const address of [cluster.bootstrap[0], `kafka://${cluster.kafka[0]}`]) {
    const client = createClient({ bootstrap: [address] });
    const { offset } = await client.producer({ compression: 'gzip' }).send('greetings', { value: Buffer.from('ahoj') });
    const consumer = client.consumer({
      assignments: [{ topic: 'greetings', from: offset }],
      until: 'end',
      value: string(),
    });
    expect((await Array.fromAsync(consumer)).map(({ value }) => value)).toEqual(['ahoj']);
    await client.close();
  }
  await cluster.close();
});

test('an error of Node, which Jest does not see as an Error, becomes a MoldauError', () => {
  expect(() => createClient({ bootstrap: ['127.0.0.1:1'], tls: { pfx: Buffer.from('a') } })).toThrow(MoldauError);
});

test('a topology runs in the test driver', () => {
  const [words, loud] = ['words', 'loud'].map((name) => topic(name, string(), string()));
  const builder = streams();
  builder
    .stream(words)
    .mapValues((word) => word.toUpperCase())
    .to(loud);
  const driver = new TestDriver(builder.build());
  driver.pipe(words, { key: 'a', value: 'tea' });
  expect(driver.read(loud)).toMatchObject([{ value: 'TEA' }]);
});
