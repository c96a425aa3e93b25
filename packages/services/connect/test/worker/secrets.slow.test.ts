import { type Client, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { cipherKey, seal, unseal } from '../../src/storage/secret-cipher.ts';
import { StoredSecrets } from '../../src/storage/stored-secrets.ts';
import { eventually, TestWorker } from './rig.ts';

const [OLD_KEY, NEW_KEY] = ['o'.repeat(32), 'n'.repeat(32)];
const CONFIG = {
  name: 'n',
  'connector.class': 'Numbers',
  topic: 't',
  password: 'sesame',
  'connection.url': 'db://ann:tiger@host/shop',
  'basic.auth.credentials.source': 'USER_INFO',
  remark: '[hidden]',
};
const SHOWN = { ...CONFIG, password: '[hidden]', 'connection.url': 'db://ann:[hidden]@host/shop' };
const VALIDATE = '/connector-plugins/Numbers/config/validate';

/** Returns the records of the connectors that no tombstone has deleted. */
async function liveRecords(client: Client): Promise<string[]> {
  const live = new Map<string | null, string | null>();
  const assignments = [{ topic: 'moldau-connect-configs', from: 'earliest' } as const];
  for await (const { key, value } of client.consumer({ assignments, until: 'end', key: string(), value: string() }))
    live.set(key, value);
  return [...live.values()].filter((value) => value !== null);
}

test('connector secrets: no response has one, and a configuration that goes back keeps them', async () => {
  await using cluster = await startCluster();
  await using rig = await TestWorker.start(cluster.bootstrap);
  const responses = [await rig.call('POST', '/connectors', { name: 'n', config: CONFIG, initial_state: 'PAUSED' })];
  for (const route of ['?expand=info&expand=status', '/n', '/n/config', '/n/tasks'])
    responses.push(await rig.call('GET', `/connectors${route}`));
  responses.push(await rig.call('PUT', VALIDATE, CONFIG));
  responses.push(await rig.call('PUT', '/connectors/n/config', { ...SHOWN, topic: 'u' }));
  responses.push(await rig.call('PATCH', '/connectors/n/config', { count: 3 }));
  expect(responses.filter(({ status }) => status >= 300)).toEqual([]);
  expect(JSON.stringify(responses)).not.toMatch(/sesame|tiger/);
  expect(await rig.get('/connectors/n/config')).toEqual({ ...SHOWN, topic: 'u', count: '3' });
  const [record = ''] = await liveRecords(cluster.client());
  expect(JSON.parse(record).config).toEqual({ ...CONFIG, topic: 'u', count: '3' });
  const changed = await rig.call('PUT', VALIDATE, { ...CONFIG, password: 'other' });
  expect(changed.body.unchanged_secrets).toEqual(['connection.url']);

  const refused = [
    await rig.call('PUT', '/connectors/copy/config', { ...SHOWN, name: 'copy' }),
    await rig.call('PUT', '/connectors/n/config', { ...SHOWN, 'connection.url': 'db://ann:[hidden]@other/shop' }),
    await rig.call('PATCH', '/connectors/n/config', { 'proxy.host': 'other' }),
  ];
  expect(refused).toMatchObject(
    refused.map(() => ({ status: 400, body: { message: expect.stringMatching(/again/) } })),
  );
});

test('connector secrets: plain ones and those of an old key are encrypted, and a worker without the key keeps them', async () => {
  await using cluster = await startCluster();
  const client = cluster.client();
  const start = (...secretKeys: string[]) => TestWorker.start(cluster.bootstrap, { secretKeys });
  const untilRevision = (revision: number) =>
    eventually(async () => {
      const records = (await liveRecords(client)).map((text) => JSON.parse(text));
      expect(records).toMatchObject([{ revision, epoch: 1 }]);
      expect(JSON.stringify(records)).not.toMatch(/sesame|tiger/);
    });
  {
    await using rig = await start();
    await rig.call('POST', '/connectors', { name: 'n', config: CONFIG, initial_state: 'PAUSED' });
  }
  for (const [index, keys] of [[OLD_KEY], [NEW_KEY, OLD_KEY]].entries()) {
    await using _ = await start(...keys);
    await untilRevision(index + 2);
  }
  {
    await using rig = await start(OLD_KEY);
    expect(await rig.get('/connectors/n/config')).toEqual({ ...SHOWN, 'connection.url': '[hidden]' });
    await rig.call('PUT', '/connectors/n/resume');
    expect(await rig.tasks('n', 'FAILED')).toMatchObject([{ trace: expect.stringContaining('No secret key') }]);
    await untilRevision(4);
  }
  await using rig = await start(NEW_KEY);
  expect((await rig.call('PUT', VALIDATE, CONFIG)).body.unchanged_secrets).toEqual(['password', 'connection.url']);
  await rig.tasks('n', 'RUNNING');
});

test('connector secrets: below level 19 they stay readable for older workers', async () => {
  let level = 18;
  const describeFeatures = async () => ({ levels: [{ name: 'metadata.version', level }] });
  const client = { admin: () => ({ describeFeatures }) } as unknown as Client;
  const secrets = new StoredSecrets({ client, hasLevels: true, secretKeys: [NEW_KEY], secretsIn: () => ['password'] });
  expect(await secrets.close('n', CONFIG, {})).toEqual(CONFIG);
  level = 19;
  const stored = await secrets.close('n', CONFIG, {});
  expect([stored['password'] === 'sesame', secrets.open('n', stored)]).toEqual([false, CONFIG]);
});

test('connector secrets: a sealed value opens only in its own place', () => {
  const key = cipherKey(NEW_KEY);
  const sealed = seal(key, ['n', 'password'], 'sesame');
  const places = [
    ['n', 'password'],
    ['other', 'password'],
    ['n', 'topic'],
  ] as const;
  expect(places.map((place) => unseal(key, place, sealed))).toEqual(['sesame', undefined, undefined]);
});
