import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { findFreePorts } from '@moldau/local-cluster';
import { startServer } from './services.ts';

const PORTS = ['s3', 'master', 'volume', 'filer'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);
const actions = ['Admin', 'Read', 'List', 'Write', 'Tagging'];
/** A request with a signature needs a right one. The tests themselves send none. */
const IDENTITIES = [
  { name: 'connector', credentials: [{ accessKey: 'key', secretKey: 'secret' }], actions },
  { name: 'anonymous', actions },
];

/** Starts SeaweedFS on loopback, and returns the port of its S3 API. */
export async function startSeaweed(installed: string): Promise<{ port: number; stop: () => Promise<void> }> {
  const dir = mkdtempSync(path.join(tmpdir(), 'moldau-seaweed-'));
  const ports = await findFreePorts(PORTS.length);
  writeFileSync(path.join(dir, 's3.json'), JSON.stringify({ identities: IDENTITIES }));
  const flags = Object.entries({
    dir,
    ip: '127.0.0.1',
    'ip.bind': '127.0.0.1',
    'master.telemetry': false,
    // Without an election.
    'master.peers': 'none',
    'master.volumeSizeLimitMB': 8,
    // Each bucket takes several volumes.
    'volume.max': 1000,
    'filer.localSocket': path.join(dir, 'filer.sock'),
    s3: true,
    's3.config': path.join(dir, 's3.json'),
    's3.localSocket': path.join(dir, 's3.sock'),
    's3.port.iceberg': 0,
    ...Object.fromEntries(PORTS.map((name, index) => [name, ports[index]])),
  }).map(([name, value]) => `-${name}=${value}`);
  const port = Number(ports[0]);
  const command = [path.join(installed, 'bin/weed'), '-logtostderr', 'server', ...flags];
  const stop = await startServer(command, { port, env: { HOME: dir, TMPDIR: dir } });
  return { port, stop: () => stop().then(() => rmSync(dir, { recursive: true })) };
}
