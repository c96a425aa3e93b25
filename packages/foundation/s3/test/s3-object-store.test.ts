/** What real stores and proxies answer, and SeaweedFS does not. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ObjectStore } from '@moldau/base';
import { expect, onTestFinished, test } from 'vitest';
import { openS3ObjectStore } from '../src/index.ts';

async function storeThat(respond: (url: URL) => [status: number, body: string]): Promise<ObjectStore> {
  const server = createServer((request, response) => {
    const [status, body] = respond(new URL(String(request.url), 'http://store'));
    response.writeHead(status, { 'x-amz-request-id': 'TX123' }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const credentials = { source: { accessKeyId: 'key', secretAccessKey: 'secret' } };
  const place = { name: 'lake', region: 'us-east-1', url, isPathStyle: true };
  return await openS3ObjectStore({ ...place, credentials, timeoutMs: 30_000 }, 'prod/');
}

const COMPLETE = '<IsTruncated>false</IsTruncated>';
const TRUNCATED = '<IsTruncated>true</IsTruncated>';
const MORE = `${TRUNCATED}<NextContinuationToken>next</NextContinuationToken>`;
const listing = (head: string, ...keys: string[]): string =>
  `<ListBucketResult>${head}${keys.map((key) => `<Contents><Key>${key}</Key></Contents>`).join('')}</ListBucketResult>`;
const error = (code: string): string => `<Error><Code>${code}</Code></Error>`;

test.each([
  ['an empty body', '', 'unavailable'],
  ['the page of a proxy', '<html><body>Please sign in</body></html>', 'unavailable'],
  ['text', 'OK', 'unavailable'],
  ['an error with the status 200', error('InternalError'), 'unavailable'],
  ['a truncated page without a token', listing(TRUNCATED, 'prod/pins/a'), 'unavailable'],
  ['an empty page that leads to itself', listing(MORE), 'unavailable'],
  ['fewer objects than it counts', listing(`${COMPLETE}<KeyCount>2</KeyCount>`, 'prod/pins/a'), 'unavailable'],
  ['the objects of another prefix', listing(COMPLETE, 'test/pins/a'), 'unavailable'],
  ['a first page out of order', listing(MORE, 'prod/pins/b', 'prod/pins/a'), 'misconfigured'],
])('S3 store: a listing with %s is refused', async (_, body, kind) => {
  const store = await storeThat(() => [200, body]);
  await expect(store.list('pins/')).rejects.toMatchObject({ kind });
});

test('S3 store: a listing that is cut anywhere is refused', async () => {
  const whole = listing(COMPLETE, 'prod/pins/a', 'prod/pins/b');
  let length = 0;
  const store = await storeThat(() => [200, whole.slice(0, length)]);
  for (; length < whole.length; length++)
    await expect(store.list('pins/'), whole.slice(0, length)).rejects.toMatchObject({ kind: 'unavailable' });
  expect(await store.list('pins/')).toEqual({ keys: ['pins/a', 'pins/b'], hasMore: false });
});

test('S3 store: a last page is put in order, and a page that does not advance is refused', async () => {
  let head = COMPLETE;
  const store = await storeThat(() => [200, listing(head, 'prod/a', 'prod/c', 'prod/b')]);
  expect(await store.list('', 'a')).toEqual({ keys: ['b', 'c'], hasMore: false });
  head = MORE;
  await expect(store.list('', 'c')).rejects.toMatchObject({ kind: 'misconfigured' });
});

test('S3 store: a denied get is a missing object only if a listing lacks it', async () => {
  const store = await storeThat(({ searchParams }) => {
    const prefix = searchParams.get('prefix');
    if (prefix === null) return [403, error('AccessDenied')];
    return [200, prefix === 'prod/there' ? listing(COMPLETE, prefix) : listing(COMPLETE)];
  });
  await expect(store.get('gone')).rejects.toMatchObject({ kind: 'missing' });
  await expect(store.get('there')).rejects.toMatchObject({
    kind: 'denied',
    message: expect.stringMatching(/403 AccessDenied .*\(request TX123\).*kms:Decrypt/),
  });
});

test('S3 store: an archived object is not missing, and the error names the cause', async () => {
  const store = await storeThat(() => [403, error('InvalidObjectState')]);
  await expect(store.get('old')).rejects.toMatchObject({
    kind: 'denied',
    message: expect.stringContaining('archived'),
  });
});

test('S3 store: a failed deletion names the keys that are left', async () => {
  const keys = Array.from({ length: 40 }, (_, index) => `k${index}`);
  const store = await storeThat(({ pathname }) => (pathname.endsWith('/k20') ? [503, error('SlowDown')] : [204, '']));
  await expect(store.delete(keys)).rejects.toMatchObject({ kind: 'throttled', undeleted: ['k20', ...keys.slice(32)] });
});
