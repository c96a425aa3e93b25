const { equal } = require('node:assert/strict');
const { test } = require('node:test');
const { string } = require('@moldau/client');
const { startCluster } = require('@moldau/testing');

// CommonJS cannot await it here.
module.exports = test('a record is acknowledged', async () => {
  const cluster = await startCluster({ topics: ['greetings'] });
  const producer = cluster.client().producer({ value: string() });
  const { offset } = await producer.send('greetings', { value: 'ahoj' });
  equal(offset, 0n);
  await cluster.close();
});
