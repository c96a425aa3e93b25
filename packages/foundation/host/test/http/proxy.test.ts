import { once } from 'node:events';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { HttpTimeoutError, httpRequest } from '../../src/http/index.ts';
import { proxyFor, usesProxies } from '../../src/http/proxy-settings.ts';
import { PAIR, serve, setProxy, startProxy } from './servers.ts';

const BOUNDS = { timeoutMs: 30_000, responseBytesMax: 100, tls: { ca: PAIR.cert } };
const LOGIN = `Basic ${btoa('ann:s@cret')}`;
/** Does not count as loopback, but a direct connection to it stays on this machine. */
const ELSEWHERE = '0.0.0.0';

afterEach(() => vi.unstubAllEnvs());

describe('proxy', () => {
  test('a request without TLS goes to the proxy with its whole URL and both logins', async () => {
    const { seen } = await startProxy();
    const response = await httpRequest(new URL('http://bob:pw@service.test:81'), { ...BOUNDS, path: '/a?b' });
    expect(response.body.toString()).toBe('proxy');
    expect(seen).toEqual([
      { line: 'GET http://service.test:81/a?b', login: LOGIN, authorization: `Basic ${btoa('bob:pw')}` },
    ]);
  });

  test.each(['service.test', ELSEWHERE])(
    'requests with TLS to %s share a tunnel, and each side sees only its login',
    async (host) => {
      const { seen } = await startProxy();
      const { port } = await serve(
        ({ headers }, response) => response.end(`${headers.authorization} ${headers['proxy-authorization']}`),
        {
          tls: { ...PAIR, clientCa: PAIR.cert },
        },
      );
      const options = { ...BOUNDS, tls: { ca: PAIR.cert, ...PAIR }, headers: { authorization: 'secret' } };
      for (const newConnection of [false, false, true]) {
        const response = await httpRequest(new URL(`https://${host}:${port}`), { ...options, newConnection });
        expect(response.body.toString()).toBe('secret undefined');
      }
      const tunnel = { line: `CONNECT ${host}:${port}`, login: LOGIN, authorization: undefined };
      expect(seen).toEqual([tunnel, tunnel]);
    },
  );

  test('within a tunnel the certificate must be trusted, and have the name of the target', async () => {
    await startProxy();
    const { port } = await serve((_, response) => response.end(), { tls: PAIR });
    const untrusted = httpRequest(new URL(`https://service.test:${port}`), { ...BOUNDS, tls: {} });
    await expect(untrusted).rejects.toMatchObject({ code: 'DEPTH_ZERO_SELF_SIGNED_CERT' });
    const misnamed = httpRequest(new URL(`https://other.test:${port}`), BOUNDS);
    await expect(misnamed).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  });

  test('loopback, a peer, a host in NO_PROXY, and any host without the switch are reached directly', async () => {
    await startProxy();
    const { url, port } = await serve((_, response) => response.end('server'));
    const elsewhere = new URL(`http://${ELSEWHERE}:${port}`);
    const responder = async (to: URL, direct = false) => (await httpRequest(to, { ...BOUNDS, direct })).body.toString();
    expect(await responder(elsewhere)).toBe('proxy');
    expect(await responder(url)).toBe('server');
    expect(await responder(elsewhere, true)).toBe('server');
    vi.stubEnv('NO_PROXY', ELSEWHERE);
    expect(await responder(elsewhere)).toBe('server');
    vi.stubEnv('NO_PROXY', '').stubEnv('NODE_USE_ENV_PROXY', '');
    expect(await responder(elsewhere)).toBe('server');
  });

  test.each([
    ['https', 403, 'allow the host there, or add it to NO_PROXY'],
    ['https', 407, 'check the login in its URL'],
    ['http', 407, 'check the login in its URL'],
  ])('for %s, the status %i of the proxy is an error and no response of the server', async (scheme, status, advice) => {
    const { address } = await startProxy(status);
    const message = `the proxy ${address} responded with ${status} for service.test: ${advice}`;
    await expect(httpRequest(new URL(`${scheme}://service.test`), BOUNDS)).rejects.toMatchObject({ message });
  });

  test.each(['http', 'https'])('for %s, the error names a proxy that is gone', async (scheme) => {
    const { server, address } = await startProxy();
    await once(server.close(), 'close');
    const message = `the connection to the proxy ${address} failed: connect ECONNREFUSED ${address}`;
    await expect(httpRequest(new URL(`${scheme}://service.test`), BOUNDS)).rejects.toMatchObject({ message });
  });

  test('the deadline ends the wait for a tunnel, and closes its connection', async () => {
    const { tunnels } = await startProxy(0);
    const url = new URL('https://service.test');
    await expect(httpRequest(url, { ...BOUNDS, timeoutMs: 20 })).rejects.toThrow(HttpTimeoutError);
    const controller = new AbortController();
    await expect.poll(() => tunnels.size).toBe(0);
    const waiting = httpRequest(url, { ...BOUNDS, signal: controller.signal });
    await expect.poll(() => tunnels.size).toBeGreaterThan(0);
    controller.abort(new Error('enough'));
    await expect(waiting).rejects.toThrow('enough');
    await expect.poll(() => tunnels.size).toBe(0);
  });

  test('a proxy with TLS needs a trusted certificate of its own', async () => {
    const { url } = await serve((_, response) => response.end(), { tls: PAIR });
    setProxy(url.host);
    vi.stubEnv('https_proxy', url.origin);
    await expect(httpRequest(new URL('https://service.test'), BOUNDS)).rejects.toThrow(
      `the connection to the proxy ${url.host} failed: self-signed certificate`,
    );
  });
});

describe('proxy settings', () => {
  test.each([
    [{}, [], false],
    [{ NODE_USE_ENV_PROXY: '0' }, [], false],
    [{ NODE_USE_ENV_PROXY: '1' }, [], true],
    [{}, ['--use-env-proxy'], true],
    [{ NODE_OPTIONS: '--no-warnings --use-env-proxy' }, [], true],
    [{ NODE_USE_ENV_PROXY: '1' }, ['--no-use-env-proxy'], false],
  ])('%j with the flags %j switches proxies on: %s', (env, flags, isOn) => {
    expect(usesProxies(env, flags)).toBe(isOn);
  });

  test.each([
    ['*', 'a.test', true],
    ['b.test, A.test', 'a.test', true],
    ['a.test', 'x.a.test', true],
    ['.a.test', 'a.test', true],
    ['*.a.test', 'x.a.test', true],
    ['a.test', 'xa.test', false],
    ['a.test:80', 'a.test', true],
    ['a.test:81', 'a.test', false],
    ['10.0.0.0/8', '10.1.2.3', true],
    ['10.0.0.0/8', '11.1.2.3', false],
    ['10.0.0.1-10.0.0.9', '10.0.0.9', true],
    ['2.3', '10.1.2.3', false],
    ['fd00::1', '[fd00::1]', true],
    ['[fd00::1]:80', '[fd00::1]', true],
    ['fd00::/8', '[fd00::1]', true],
    ['', '[::1]', true],
    ['', 'a.test', false],
  ])('with NO_PROXY=%s, %s is direct: %s', (list, host, isDirect) => {
    const proxy = proxyFor(new URL(`http://${host}`), { HTTP_PROXY: 'proxy.test:3128', NO_PROXY: list });
    expect(proxy?.origin).toBe(isDirect ? undefined : 'http://proxy.test:3128');
  });

  test('each scheme has its variable, and the name in lower case counts first', () => {
    const env = { https_proxy: 'http://lower.test', HTTPS_PROXY: 'http://upper.test' };
    expect(proxyFor(new URL('https://a.test'), env)?.host).toBe('lower.test');
    expect(proxyFor(new URL('http://a.test'), env)).toBeUndefined();
  });

  test('a value that cannot be used is an error that shows no password', () => {
    const url = new URL('http://10.0.0.1');
    expect(() => proxyFor(url, { HTTP_PROXY: 'socks5://ann:secret@proxy.test' })).toThrow(
      /^HTTP_PROXY is not the URL of an HTTP proxy: write http:\/\/HOST:PORT or https:\/\/HOST:PORT$/,
    );
    expect(() => proxyFor(url, { HTTP_PROXY: 'proxy.test', NO_PROXY: '10.0.0.0/33' })).toThrow('not a range');
  });
});
