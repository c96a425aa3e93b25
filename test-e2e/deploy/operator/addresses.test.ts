import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createServer } from 'node:tls';
import { initAuthority } from '@moldau/cli/authority';
import { expect, onTestFinished, test } from 'vitest';
import { Addresses } from '../../../deploy/chart/operator/addresses.mts';
import { tlsSecret } from '../chart/secrets.ts';
import { brokerOf } from './views.ts';

test('operator addresses: each run of a broker must answer once, with a certificate for its address', async () => {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-addresses-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await initAuthority({ directory, nodes: ['inner', '127.0.0.1'] });
  const filesOf = (host: string) => {
    const files = tlsSecret({ folder: path.join(directory, 'nodes', host) });
    return { ca: files['ca.crt'], cert: files['tls.crt'], key: files['tls.key'] };
  };
  const server = createServer(filesOf('inner'), (socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const grpcAddress = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const addresses = new Addresses(() => filesOf('inner'));
  const faultOf = async (fields = {}) => (await addresses.faults([brokerOf(7, { grpcAddress, ...fields })])).get(7);
  expect(await faultOf()).toContain('ERR_TLS_CERT_ALTNAME_INVALID');
  server.setSecureContext(filesOf('127.0.0.1'));
  expect(await faultOf()).toBeUndefined();
  await once(server.close(), 'close');
  expect(await faultOf()).toBeUndefined();
  expect(await faultOf({ brokerEpoch: 2 })).toContain('ECONNREFUSED');
  expect(await faultOf({ brokerEpoch: 2, fenced: true })).toBeUndefined();
});
