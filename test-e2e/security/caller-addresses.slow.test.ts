import { once } from 'node:events';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { createClient } from '@moldau/client';
import { startConsole } from '@moldau/console';
import { startGateway } from '@moldau/gateway';
import { pinoLogger } from '@moldau/host';
import { startRegistry } from '@moldau/registry';
import { RegistryClient } from '@moldau/registry-client';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';

const AUTHORIZER = { 'authorizer.class.name': 'StandardAuthorizer', 'allow.everyone.if.no.acl.found': true };
const READ = '/topics/t/partitions/0/records';
const listen = '127.0.0.1:0';
/** These addresses are only named in headers and ACLs. */
const [ALLOWED, DENIED, BALANCER] = ['198.51.100.7', '192.0.2.7', '203.0.113.1'];

async function started(settings: Readonly<Record<string, string | boolean>>) {
  const cluster = await kept(startCluster({ settings, topics: ['t', 'open'] }));
  const lines: string[] = [];
  const logger = pinoLogger({ level: 'warn', human: false, write: (line) => lines.push(line) });
  const deny = (hosts: readonly string[]) =>
    cluster
      .client()
      .admin()
      .createAcls(
        ['t', '_schemas'].flatMap((resourceName) => {
          const acl = { principal: 'User:*', operation: 'all', resourceType: 'topic', resourceName } as const;
          return [acl, ...hosts.map((host) => ({ ...acl, host, permission: 'deny' as const }))];
        }),
      );
  const warnings = () => lines.filter((line) => line.includes('http.caller_address_hidden'));
  return { cluster, deny, warnings, options: { client: { bootstrap: cluster.bootstrap, logger }, listen, logger } };
}

async function kept<T extends { close(): Promise<void> }>(starting: T | Promise<T>): Promise<T> {
  const server = await starting;
  onTestFinished(() => server.close());
  return server;
}

async function statusOf(url: string, forwardedFor: string, body?: string): Promise<number> {
  const headers = { 'x-forwarded-for': forwardedFor, 'content-type': 'application/json' };
  const response = await fetch(url, { headers, ...(body && { method: 'POST', body }) });
  await response.text();
  return response.status;
}

test('caller addresses: ACLs see them through the gateway, the console and the registry', async () => {
  const { deny, options } = await started({ ...AUTHORIZER, 'trusted.proxies': '127.0.0.1, 203.0.113.0/28' });
  await deny(['192.0.2.0/24', '2001:db8::/32']);
  const registry = { url: (await kept(startRegistry(options))).url };
  await new RegistryClient(registry).register('open-value', { schemaType: 'JSON', schema: '{}' });
  const gateway = await kept(startGateway({ ...options, registry }));
  const web = await kept(startConsole({ ...options, registry }));
  for (const [url, body] of [
    [gateway.url + READ],
    [`${gateway.url}/topics/t/records`, '{"value":1}'],
    [`${gateway.url}/topics/open/records?value_format=schema`, '{"value":1}'],
    [`${registry.url}/subjects`],
    [`${web.url}/api${READ}`],
    [`${web.url}/api/registry/subjects`],
  ] as const)
    expect([await statusOf(url, ALLOWED, body), await statusOf(url, DENIED, body)], url).toEqual([200, 403]);
  for (const [header, status] of [
    [`${DENIED}, ${BALANCER}`, 403],
    [`${ALLOWED}, ${DENIED}`, 403],
    [`unknown, ${ALLOWED}`, 200],
    [`${DENIED}:4711`, 403],
    [`::ffff:${DENIED}`, 403],
    ['[2001:db8::1]:4711', 403],
    ['2001:DB8::1', 403],
    ['unknown', 400],
    ['', 400],
  ] as const)
    expect(await statusOf(gateway.url + READ, header), header).toBe(status);
});

test('caller addresses: a caller that is no trusted proxy has the address of its connection', async (context) => {
  needsSystem(context, 'Linux', 'it connects from a second address of loopback');
  const { deny, options, warnings } = await started({ ...AUTHORIZER, 'trusted.proxies': '127.0.0.1' });
  await deny(['127.0.0.2']);
  const { url } = await kept(startGateway(options));
  const from = async (localAddress: string, headers = {}) => {
    const [response] = await once(get(url + READ, { localAddress, headers, agent: false }), 'response');
    await text(response);
    return response.statusCode;
  };
  expect([await from('127.0.0.3'), await from('127.0.0.2'), warnings()]).toEqual([200, 403, []]);
  expect(await from('127.0.0.2', { 'x-forwarded-for': ALLOWED })).toBe(403);
  expect(warnings()).toEqual([expect.stringContaining('if 127.0.0.2 is your load balancer')]);
});

test('caller addresses: a server that is not trusted works, and warns when an ACL names a host', async () => {
  const { deny, options, warnings } = await started(AUTHORIZER);
  await deny([]);
  const { url } = await kept(startGateway({ ...options, loginMsMax: 200 }));
  expect(warnings()).toEqual([]);
  await deny([DENIED]);
  await expect
    .poll(warnings, { timeout: 10_000 })
    .toEqual([expect.stringContaining('add 127.0.0.1 to trusted.proxies')]);
  expect(await statusOf(url + READ, DENIED)).toBe(200);
});

test('caller addresses: a broker ignores the address that an untrusted client names', async () => {
  const { deny, options } = await started({ ...AUTHORIZER, 'trusted.proxies': BALANCER });
  await deny(['127.0.0.1']);
  const client = await kept(createClient({ ...options.client, forwardedFor: BALANCER }));
  await expect(client.producer().send('t', { value: null })).rejects.toMatchObject({
    code: 'TOPIC_AUTHORIZATION_FAILED',
  });
});

test('caller addresses: what is no address is rejected in the setting and the option', async () => {
  await expect(started({ ...AUTHORIZER, 'trusted.proxies': '*' })).rejects.toThrow(
    'neither an IP address nor a subnet',
  );
  const { options } = await started({ ...AUTHORIZER, 'trusted.proxies': '127.0.0.1' });
  expect(() => createClient({ ...options.client, forwardedFor: '*' })).toThrow('forwardedFor must be');
});

test.each([
  [AUTHORIZER, 1],
  [{}, 0],
])('caller addresses: with kafka:// and %j a server logs %i warnings', async (settings, count) => {
  const { cluster, options, warnings } = await started(settings);
  const client = { ...options.client, bootstrap: cluster.kafka.map((address) => `kafka://${address}`) };
  const { url } = await kept(startGateway({ ...options, client }));
  expect([await statusOf(url + READ, DENIED), warnings().length]).toEqual([200, count]);
});
