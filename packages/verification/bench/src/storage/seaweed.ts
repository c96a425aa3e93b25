import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { NodeProcess } from '../against/contestants/node-process.ts';

/** The packages of conda-forge. */
export const SEAWEED = { name: 'seaweedfs', packages: ['seaweedfs=4.18'] } as const;

const START_MS_MAX = 60_000;
const PORTS = ['s3', 'master', 'volume', 'filer'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);
const actions = ['Admin', 'Read', 'List', 'Write', 'Tagging'];
/** A request with a signature needs a right one. The tests themselves send none. */
const IDENTITIES = [
  { name: 'connector', credentials: [{ accessKey: 'key', secretKey: 'secret' }], actions },
  { name: 'anonymous', actions },
];

/** Starts SeaweedFS on loopback, and returns the port of its S3 API. */
export async function startSeaweed(
  installed: string,
  { parent = tmpdir(), volumeMegabytes = 8 }: { readonly parent?: string; readonly volumeMegabytes?: number } = {},
): Promise<{ port: number; pid: number; stop: () => Promise<void> }> {
  const dir = mkdtempSync(path.join(parent, 'moldau-seaweed-'));
  const port = await freePort(PORTS.length);
  writeFileSync(path.join(dir, 's3.json'), JSON.stringify({ identities: IDENTITIES }));
  const flags = Object.entries({
    dir,
    ip: '127.0.0.1',
    'ip.bind': '127.0.0.1',
    'master.telemetry': false,
    // Without an election.
    'master.peers': 'none',
    'master.volumeSizeLimitMB': volumeMegabytes,
    // Each bucket takes several volumes.
    'volume.max': 1000,
    'filer.localSocket': path.join(dir, 'filer.sock'),
    s3: true,
    's3.config': path.join(dir, 's3.json'),
    's3.localSocket': path.join(dir, 's3.sock'),
    's3.port.iceberg': 0,
    ...Object.fromEntries(PORTS.map((name, index) => [name, port + index])),
  }).map(([name, value]) => `-${name}=${value}`);
  const command = { program: path.join(installed, 'bin/weed'), argv: ['-logtostderr', 'server', ...flags] };
  const server = new NodeProcess({
    ...command,
    name: 'SeaweedFS',
    env: { HOME: dir, TMPDIR: dir },
    logFile: path.join(dir, 'log'),
  });
  server.start();
  const answers = (): Promise<boolean> =>
    fetch(`http://127.0.0.1:${port}/`, { method: 'HEAD' }).then(
      () => true,
      () => false,
    );
  for (const endMs = performance.now() + START_MS_MAX; !(await answers()); await delay(50)) {
    const { pid } = server;
    if (performance.now() > endMs) throw new DevError(`SeaweedFS (pid ${pid}) does not answer: see ${dir}/log`);
  }
  return { port, pid: server.pid, stop: () => server.kill().then(() => rmSync(dir, { recursive: true })) };
}

/** Creates a bucket, and returns the settings of a broker that uses it. */
export async function seaweedBucket(port: number, name: string): Promise<Record<string, string>> {
  const endpoint = `http://127.0.0.1:${port}`;
  const { ok, status } = await fetch(`${endpoint}/${name}`, {
    method: 'PUT',
    signal: AbortSignal.timeout(START_MS_MAX),
  });
  if (!ok) throw new DevError(`SeaweedFS answered ${status} for the new bucket ${name}`);
  return {
    'remote.log.storage.system.enable': 'true',
    'remote.log.storage.url': `s3://${name}/cluster`,
    'remote.log.storage.secrets': randomBytes(32).toString('base64'),
    'remote.log.storage.s3.endpoint': endpoint,
    'remote.log.storage.s3.access.key.id': 'key',
    'remote.log.storage.s3.secret.access.key': 'secret',
  };
}
