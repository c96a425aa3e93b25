/** One server on loopback stands for S3, STS, both metadata services and a proxy. The sink's tests use a real store. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import { type AddressInfo, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { beforeEach, expect, test, vi } from 'vitest';
import { Bucket, type BucketOptions } from '../src/index.ts';

const HOUR_MS = 3_600_000;
const KEY = { accessKeyId: 'fixed', secretAccessKey: 'secret' };
const ROLE = { arn: 'arn:aws:iam::123456789012:role/lake', sessionName: 'test', externalId: 'outside' };
let url: string;
let folder: string;
let uploads: IncomingHttpHeaders[];
/** Path, authorization and body of each request for credentials. */
let asked: string[];
let tunnels: unknown[];

beforeEach(async () => {
  [uploads, asked, tunnels] = [[], [], []];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const [status, answer] = respond(String(request.url), request.headers, body);
      response.writeHead(status).end(answer);
    });
  }).on('connect', (request, socket) => {
    tunnels.push(request.url);
    socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  folder = mkdtempSync(join(tmpdir(), 'moldau-s3-'));
  for (const name of Object.keys(process.env)) if (/^AWS_|_proxy$/i.test(name)) vi.stubEnv(name, undefined);
  setEnv({
    AWS_CONFIG_FILE: file('config', ''),
    AWS_SHARED_CREDENTIALS_FILE: file('credentials', ''),
    AWS_EC2_METADATA_SERVICE_ENDPOINT: url,
    AWS_ENDPOINT_URL_STS: url,
    NODE_USE_ENV_PROXY: '1',
    HTTPS_PROXY: url,
  });
  // Whatever the SDK makes of these variables, no connection leaves the machine.
  const { connect } = Socket.prototype;
  const guard = vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket, ...all: unknown[]) {
    expect(all.flat()[0]).toHaveProperty('host', '127.0.0.1');
    return Reflect.apply(connect, this, all);
  });
  return () => {
    guard.mockRestore();
    vi.unstubAllEnvs().useRealTimers();
    server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  };
});

function respond(path: string, headers: IncomingHttpHeaders, body: string): [number, string] {
  if (path.startsWith('/lake/')) {
    uploads.push(headers);
    if (headers.authorization?.includes('Credential=revoked'))
      return [403, '<Error><Code>InvalidAccessKeyId</Code></Error>'];
    return [200, ''];
  }
  if (path === '/latest/api/token' || path.endsWith('/security-credentials/')) return [200, 'worker'];
  if (body.includes('denied')) return [403, '<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>'];
  const count = asked.push(`${path} ${headers.authorization} ${body}`);
  const Expiration = new Date(Date.now() + HOUR_MS).toISOString();
  const key = { AccessKeyId: `key${count}`, SecretAccessKey: 'secret', Expiration };
  const action = new URLSearchParams(body).get('Action');
  if (action === null) return [200, JSON.stringify({ ...key, Token: `token${count}` })];
  const tag = (name: string, inner: string): string => `<${name}>${inner}</${name}>`;
  const fields = Object.entries({ ...key, SessionToken: `token${count}` }).map((pair) => tag(...pair));
  return [200, tag(`${action}Response`, tag(`${action}Result`, tag('Credentials', fields.join(''))))];
}

function setEnv(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

function file(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function uploader(options: Partial<BucketOptions>): Promise<() => Promise<void>> {
  const usual = { name: 'lake', region: 'us-east-1', url, isPathStyle: true, credentials: { source: KEY } };
  const bucket = await Bucket.open({ ...usual, timeoutMs: 30_000, signal: new AbortController().signal, ...options });
  return () => bucket.put({ name: 'a', bytes: Buffer.of(1), type: 'text/plain', metadata: {} }, { ifAbsent: true });
}

const upload = async (options: Partial<BucketOptions>): Promise<void> => (await uploader(options))();
const keys = (): unknown[] => uploads.map(({ authorization = '' }) => /Credential=(\w+)/.exec(authorization)?.[1]);

const ROLES = [
  {
    source: 'web-identity',
    env: () => ({ AWS_ROLE_ARN: ROLE.arn, AWS_WEB_IDENTITY_TOKEN_FILE: file('token', 'first') }),
    renewal: /WebIdentityToken=second/,
  },
  {
    source: 'container',
    env: () => ({
      AWS_CONTAINER_CREDENTIALS_FULL_URI: `${url}/pod`,
      AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: file('token', 'first'),
    }),
    renewal: /^\/pod second/,
  },
  { source: 'instance', env: () => ({}), renewal: /security-credentials\/worker/ },
] as const;

test.each([
  ...ROLES.flatMap((role) =>
    ([role.source, 'default'] as const).map((source) => ({ ...role, credentials: { source } })),
  ),
  { source: 'STS', env: () => ({}), credentials: { source: KEY, role: ROLE }, renewal: /=fixed.*ExternalId=outside/ },
])('credentials: those of $source are kept, and renewed (case %#)', async ({ env, credentials, renewal }) => {
  setEnv(env());
  const put = await uploader({ credentials });
  await put();
  await put();
  file('token', 'second');
  vi.setSystemTime(Date.now() + HOUR_MS + 1000);
  await put();
  expect(keys()).toEqual(['key1', 'key1', 'key2']);
  expect(uploads[2]?.['x-amz-security-token']).toBe('token2');
  expect(asked[1]).toMatch(renewal);
});

test('credentials: a named source goes before the environment, and a profile is read anew', async () => {
  setEnv({ AWS_ACCESS_KEY_ID: 'variable', AWS_SECRET_ACCESS_KEY: 'secret' });
  await upload({ credentials: { source: 'default' } });
  for (const key of ['old', 'new']) {
    file('credentials', `[lake]\naws_access_key_id=${key}\naws_secret_access_key=secret\n`);
    await upload({ credentials: { source: 'profile', profile: 'lake' } });
  }
  expect(keys()).toEqual(['variable', 'old', 'new']);
});

test.each(['profile', 'default'] as const)(
  'credentials: a rejected key of the source %s is read again',
  async (source) => {
    const write = (key: string) =>
      file('credentials', `[default]\naws_access_key_id=${key}\naws_secret_access_key=secret\n`);
    write('revoked');
    const put = await uploader({ credentials: { source } });
    await expect(put()).rejects.toMatchObject({ code: 'InvalidAccessKeyId' });
    write('rotated');
    await put();
    await put();
    expect(keys()).toEqual(['revoked', 'revoked', 'revoked', 'rotated', 'rotated']);
  },
);

test('credentials: their absence may pass, and a denied role does not', async () => {
  setEnv({ AWS_EC2_METADATA_DISABLED: 'true' });
  await expect(upload({ credentials: { source: 'default' } })).rejects.toMatchObject({ isTransient: true });
  await expect(upload({ credentials: { source: KEY, role: { ...ROLE, externalId: 'denied' } } })).rejects.toMatchObject(
    {
      isTransient: false,
      message: 'There are no credentials for S3 (STS answered 403 AccessDenied).',
    },
  );
});

test('bucket: an upload names its key of KMS and its ACL, and has no checksum of the SDK', async () => {
  await upload({ encryption: { algorithm: 'aws:kms', kmsKeyId: 'alias/lake' }, acl: 'bucket-owner-full-control' });
  expect(uploads[0]).toMatchObject({
    'x-amz-server-side-encryption': 'aws:kms',
    'x-amz-server-side-encryption-aws-kms-key-id': 'alias/lake',
    'x-amz-acl': 'bucket-owner-full-control',
  });
  expect(Object.keys(uploads[0] ?? {}).join()).not.toContain('checksum');
});

test.each([
  [{ region: 'cn-north-1' }, 'lake.s3.cn-north-1.amazonaws.com.cn:443'],
  [{ region: 'eu-central-1', name: 'a.lake' }, 's3.eu-central-1.amazonaws.com:443'],
  [{ region: 'cn-north-1', credentials: { source: KEY, role: ROLE } }, 'sts.cn-north-1.amazonaws.com.cn:443'],
])('bucket: with %j it asks the proxy for %s', async (options, host) => {
  vi.stubEnv('AWS_ENDPOINT_URL_STS', undefined);
  await expect(upload({ url: undefined, isPathStyle: false, ...options })).rejects.toThrow('responded with 403');
  expect(tunnels).toEqual([host]);
});
