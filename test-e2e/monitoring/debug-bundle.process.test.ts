import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { readNodeInfo } from '@moldau/server';
import { parseProperties } from '@moldau/settings';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { type Envelope, envelopeOf, moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { until } from '../support/until.ts';

const nodes = new LoneNodes();
afterAll(() => nodes.close());

/** Every secret and every record of these tests has this word. */
const PLANTED = 'planted';

interface Bundle {
  readonly code: number;
  readonly errors: Envelope['errors'];
  /** Everything in the archive. */
  readonly all: string;
  part(name: string): string;
}

async function bundle(name: string, argv: readonly string[]): Promise<Bundle> {
  const file = path.join(nodes.root, `${name}.tar.gz`);
  const said = await moldau(['debug', 'bundle', '--file', file, '-o', 'json', ...argv]);
  const { status, stdout, stderr } = spawnSync('tar', ['-xzOf', file], { encoding: 'utf8', maxBuffer: 2 ** 26 });
  expect({ status, stderr }, said.err).toEqual({ status: 0, stderr: '' });
  expect(statSync(file).mode & 0o777).toBe(0o600);
  return {
    code: said.code,
    errors: envelopeOf(said).errors,
    all: stdout,
    part: (part) =>
      execFileSync('tar', ['-xzOf', file, `moldau-bundle/${part}`], { encoding: 'utf8', maxBuffer: 2 ** 26 }),
  };
}

test('debug bundle: it describes a locked node, and has neither its secrets nor its records', async () => {
  const security = path.join(nodes.root, 'security');
  expect((await moldau(['security', 'init', '--dir', security])).code).toBe(0);
  const locking = parseProperties(readFileSync(path.join(security, 'nodes/localhost/security.properties'), 'utf8'), '');
  const directory = path.join(nodes.root, 'node');
  const node = nodes.start('node', {
    ...combined(await freePort(), directory),
    ...Object.fromEntries(locking.map(({ name, value }) => [name, value])),
    'listener.security.protocol.map': 'CONTROLLER:SSL,GRPC:SASL_SSL',
    'admin.listener': 'https://127.0.0.1:0',
    'log.level': 'debug',
    'offsets.topic.replication.factor': '1',
    'offsets.topic.num.partitions': '1',
    'delegation.token.secret.key': `${PLANTED}-key-of-the-delegation-tokens`,
    'listener.name.grpc.ssl.truststore.password': `${PLANTED}-store`,
  });
  await node.untilSaid(/"listening","role"|"role":"combined"/);
  const { grpc = '', admin = '' } = (await readNodeInfo(directory)) ?? {};
  const asAdmin = ['-b', grpc, '--command-config', path.join(security, 'users/admin/client.properties')];
  await until('it is healthy', async () => (await moldau([...asAdmin, 'cluster', 'health'])).code === 0);
  for (const [argv, stdin] of [
    [['topic', 'create', 'orders', '-c', 'retention.ms=123456'], ''],
    [['produce', 'orders', '-k', `${PLANTED}-key`, '--header', `h=${PLANTED}-header`], `${PLANTED}-value\n`],
    [['user', 'create', 'ann'], `${PLANTED}-password\n`],
  ] as const) {
    const { code, err } = await moldau([...asAdmin, ...argv], { stdin });
    expect(code, err).toBe(0);
  }
  const keys = readFileSync(path.join(security, 'users/admin/keystore.pem'), 'utf8');
  const ca = readFileSync(path.join(security, 'users/admin/ca.pem'));
  const client = createClient({ bootstrap: [grpc], tls: { ca, cert: keys, key: keys } });
  onTestFinished(() => client.close({ drain: false }));
  await client.admin().alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 0n, metadata: PLANTED }]);
  const [properties, log] = [path.join(directory, 'node.properties'), path.join(directory, 'node.log')];
  writeFileSync(log, node.err);
  // Mistakes that the running node has not seen.
  appendFileSync(
    properties,
    `ssl.key.pasword=${PLANTED}\n${PLANTED}LineOfAKey\nbroker.rack=a\\\nssl.key.password=${PLANTED}\n` +
      `sasl.oauthbearer.jwks.endpoint.url=https://u:${PLANTED}@localhost/keys?token=${PLANTED}\n`,
  );

  const made = await bundle('locked', [...asAdmin, '--admin', `https://${admin}`, '--node', properties, '--log', log]);
  expect(made.errors).toEqual([]);
  expect(made.code).toBe(0);
  for (const secret of [PLANTED, Buffer.from(PLANTED).toString('base64url').slice(0, 8), 'PRIVATE KEY'])
    expect(made.all).not.toContain(secret);
  const pages = `admin/1-${admin.replace(':', '-')}`;
  for (const [part, content] of [
    ['version.jsonl', process.versions.node],
    ['cluster/brokers.jsonl', grpc],
    ['cluster/quorum.jsonl', '"leaderId":1'],
    ['cluster/topics.jsonl', '"name":"orders"'],
    ['cluster/configs.jsonl', '"value":"123456"'],
    ['cluster/groups.jsonl', '"lag":1'],
    ['cluster/health.jsonl', 'under-replicated'],
    [`${pages}/metrics.txt`, 'process_start_time_seconds'],
    [`${pages}/version.txt`, 'metadata.version 19, supported 18 to 19'],
    [`${pages}/readyz.txt`, '[+] in-sync'],
    ['node/settings.jsonl', '"name":"delegation.token.secret.key","value":"(hidden)"'],
    ['node/files.jsonl', path.join(directory, 'log')],
    ['node/log.jsonl', '"event":"listening"'],
  ] as const)
    expect(made.part(part)).toContain(content);
});

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  await once(server, 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('debug bundle: a part that is too large is cut and named', async () => {
  const directory = path.join(nodes.root, 'open');
  await nodes.start('open', combined(await freePort(), directory)).untilSaid(/"listening","role"|"role":"combined"/);
  const { grpc = '' } = (await readNodeInfo(directory)) ?? {};
  const admin = await serve(({ url }, response) => response.end('x'.repeat(url === '/metrics' ? 9 * 1024 * 1024 : 1)));
  const made = await bundle('large', ['-b', grpc, '--admin', admin]);
  expect(made.code).toBe(1);
  expect(made.part('problems.jsonl')).toMatch(/metrics.txt.*only the first/);
  expect(made.part(`admin/1-${admin.replace(':', '-')}/metrics.txt`)).toHaveLength(8 * 1024 * 1024);
});

test('debug bundle: parts that fail or hang are named, and the rest is written', async () => {
  const admin = await serve(({ url }, response) => {
    if (url === '/livez') response.write('never ends');
    else response.writeHead(403).end();
  });
  const log = path.join(nodes.root, 'mixed.log');
  writeFileSync(log, `password=${PLANTED}\n{"level":"info","time":"t","event":"kept"}\n`);
  const nowhere = `127.0.0.1:${await freePort()}`;
  const sources = ['--admin', admin, '--admin', nowhere, '--node', path.join(nodes.root, 'none'), '--log', log];
  const made = await bundle('broken', ['-b', nowhere, '--timeout', '2s', ...sources]);
  expect(made.code).toBe(1);
  expect(made.all).not.toContain(PLANTED);
  expect(made.part('node/log.jsonl')).toContain('kept');
  for (const problem of [
    /livez.txt.*did not answer within 2s/,
    /readyz.txt.*answered 403/,
    /admin\/2-.*ECONNREFUSED/,
    /cluster\/topics.jsonl.*answered within/,
    /node\/settings.jsonl.*there is no file/,
    /node\/log.jsonl.*1 lines/,
  ])
    expect(made.part('problems.jsonl')).toMatch(problem);
});

test('debug bundle: it replaces no file, and rejects an address with a login', async () => {
  const file = path.join(nodes.root, 'taken');
  writeFileSync(file, 'kept');
  const argv = ['-b', `127.0.0.1:${await freePort()}`, '--timeout', '10ms', 'debug', 'bundle', '--file', file];
  expect(await moldau(argv)).toMatchObject({ code: 1, err: expect.stringContaining('EEXIST') });
  expect(readFileSync(file, 'utf8')).toBe('kept');
  expect((await moldau([...argv, '--admin', 'http://u:p@127.0.0.1:1'])).code).toBe(2);
});
