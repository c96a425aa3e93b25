import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:tls';
import { parseAddress } from '@moldau/base';
import { pinoLogger } from '@moldau/host';
import { Hono } from 'hono';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type HttpEnv, serveHttp } from '../src/index.ts';

function pemOf(name: string): Buffer {
  const command = `req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout - -subj /CN=${name}`;
  return execFileSync('openssl', command.split(' '), { stdio: 'pipe' });
}

test('http server: it shows a renewed certificate, and the old one while the key does not match', async () => {
  const [old, renewed] = [pemOf('old'), pemOf('renewed')];
  let key = old;
  const tls = { cert: old, key, reread: async () => ({ cert: renewed, key }) };
  const logger = pinoLogger({ level: 'silent' });
  const warn = vi.spyOn(logger, 'warn');
  const server = await serveHttp({ app: new Hono<HttpEnv>(), listen: '127.0.0.1:0', hasLogins: false, logger, tls });
  onTestFinished(() => server.close({ graceMs: 0 }));
  const shown = async () => {
    const socket = connect({ ...parseAddress(server.address), rejectUnauthorized: false });
    await once(socket, 'secureConnect');
    const { subject } = socket.getPeerCertificate();
    socket.destroy();
    return subject.CN;
  };
  await expect.poll(() => warn.mock.lastCall?.[0], { timeout: 20_000 }).toBe('http.certificate_not_renewed');
  expect(await shown()).toBe('old');
  key = renewed;
  await expect.poll(shown, { timeout: 20_000 }).toBe('renewed');
});
