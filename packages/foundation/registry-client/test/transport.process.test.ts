import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RegistryClient } from '../src/index.ts';

/** A server that gives these responses in turn, and then the last one again. */
async function serve(...responses: readonly ((response: ServerResponse) => unknown)[]) {
  const seen: { line: string; authorization: string | undefined }[] = [];
  const server = createServer(({ method, url, headers }, response) => {
    seen.push({ line: `${method} ${url}`, authorization: headers.authorization });
    responses[Math.min(seen.length, responses.length) - 1]?.(response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { server, seen, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

const json =
  (body: unknown, status = 200) =>
  (response: ServerResponse) =>
    response.writeHead(status).end(JSON.stringify(body));
const reset = (response: ServerResponse) => response.destroy();
const SCHEMA = json({ schema: '"int"' });

describe('registry client', () => {
  test('a failed request goes to the next instance, which gets the later ones', async () => {
    const [broken, busy, good] = await Promise.all([serve(reset), serve(json({}, 503)), serve(json(['a']))]);
    const client = new RegistryClient({ url: `${broken.url}, ${busy.url},${good.url}` });
    expect([await client.subjects(), await client.subjects()]).toEqual([['a'], ['a']]);
    expect([broken, busy, good].map(({ seen }) => seen.length)).toEqual([1, 1, 2]);
  });

  test('a delete that may have arrived is not repeated, and neither is a rejection or a redirect', async () => {
    const moved = (response: ServerResponse) => response.writeHead(307, { location: '/other' }).end();
    const { url, seen } = await serve(reset, json({ error_code: 40401, message: 'none' }, 404), moved);
    const client = new RegistryClient({ url });
    await expect(client.deleteVersion('s', 'latest')).rejects.toMatchObject({ failure: 'unreachable' });
    await expect(client.versions('s')).rejects.toMatchObject({ status: 404, errorCode: 40401, message: 'none' });
    await expect(client.versions('s')).rejects.toMatchObject({ status: 307 });
    expect(seen).toHaveLength(3);
  });

  test('callers share the request for an id, one may leave, and a failure is not kept', async () => {
    const { url, seen } = await serve(json({ error_code: 40403 }, 404), SCHEMA);
    const client = new RegistryClient({ url });
    await expect(client.schemaById(1)).rejects.toMatchObject({ errorCode: 40403 });
    const leaving = client.schemaById(1, { signal: AbortSignal.abort() });
    const staying = client.schemaById(1);
    await expect(leaving).rejects.toMatchObject({ failure: 'aborted' });
    expect(await staying).toEqual({ schemaType: 'AVRO', schema: '"int"', references: [] });
    await client.schemaById(1);
    expect(seen).toHaveLength(2);
  });

  test('the id of a schema is kept until a delete', async () => {
    const { url } = await serve(json({ id: 1 }), json([1]), json({ id: 2 }));
    const client = new RegistryClient({ url });
    const id = () => client.schemaId('s', { schema: '"int"' });
    expect([await id(), await id(), await client.deleteSubject('s'), await id()]).toEqual([1, 1, [1], 2]);
  });

  test('a silent server ends in a timeout, and another kind of server in a clear error', async () => {
    const [silent, other] = await Promise.all([
      serve(() => undefined),
      serve((response) => response.end('<html>'), json([7])),
    ]);
    const late = new RegistryClient({ url: silent.url, timeoutMs: 20 }).subjects();
    await expect(late).rejects.toMatchObject({ failure: 'timed-out', retriable: true });
    const client = new RegistryClient({ url: other.url });
    await expect(client.subjects()).rejects.toThrow('is not JSON');
    await expect(client.subjects()).rejects.toThrow('lacks a string');
  });

  test('the login comes from the options or the URL, and no message shows it', async () => {
    const { url, seen } = await serve(json([]), json([]), json([]), reset);
    const withLogin = `${url.replace('//', '//ann:s%40cret@')}/base/`;
    await new RegistryClient({ url: withLogin }).versions('a/b');
    await new RegistryClient({ url: withLogin, login: { username: 'bob', password: 'ü' } }).subjects();
    await new RegistryClient({ url, login: { token: async () => 'abc' } }).subjects({ deleted: true });
    expect(seen).toEqual([
      { line: 'GET /base/subjects/a%2Fb/versions', authorization: `Basic ${btoa('ann:s@cret')}` },
      { line: 'GET /base/subjects', authorization: `Basic ${Buffer.from('bob:ü').toString('base64')}` },
      { line: 'GET /subjects?deleted=true', authorization: 'Bearer abc' },
    ]);
    await expect(new RegistryClient({ url: withLogin }).deleteSubject('s')).rejects.toThrow(`at ${url} cannot`);
    expect(() => new RegistryClient({ url: 'ann:secret@host' })).toThrow(
      /^the address of the schema registry is not a URL/,
    );
  });
});
