/**
 * The operator's process. It is ready only while the nodes are as the rendering CHECKSUM declares them. So whatever
 * waits for its Deployment waits for the end of the rollout, which a StatefulSet with OnDelete does not show.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { Cluster } from './cluster.mts';
import { ApiError, Kubernetes } from './kubernetes.mts';
import { metricsOf, type Progress, progressAfter } from './metrics.mts';
import { type Report, runRound } from './round.mts';

const PORT = 19644;
const PAUSE_MS = 2000;
/** Each round reads all partitions. With 100,000 of them, the pause is 10 s longer. */
const PAUSE_MS_PER_PARTITION = 0.1;
const COMMAND_TIMEOUT_MS = 120_000;
/** Above the sum of the deadlines in a round. */
const ROUND_MS_MAX = 600_000;
const CLIENT_OF_IMAGE = '/opt/moldau/lib/client.js';

const { CHECKSUM, CERTIFICATES, MOLDAU_BOOTSTRAP_SERVER = '' } = process.env;
const { createClient }: typeof import('@moldau/client') = await import(CLIENT_OF_IMAGE);
const api = new Kubernetes(process.env);
const read = (file: string): string => readFileSync(`${CERTIFICATES}/${file}`, 'utf8');
const certificates = CERTIFICATES
  ? () => ({ ca: read('ca.crt'), cert: read('tls.crt'), key: read('tls.key') })
  : undefined;
const cluster = new Cluster({
  certificates,
  connect() {
    const locked = certificates ? { tls: certificates() } : {};
    return createClient({ bootstrap: MOLDAU_BOOTSTRAP_SERVER.split(','), clientId: 'moldau-operator', ...locked });
  },
  async command(argv) {
    const child = spawn('moldau', ['--command-config', '/etc/moldau/chart/client.properties', ...argv], {
      stdio: ['ignore', 'ignore', 'pipe'],
      timeout: COMMAND_TIMEOUT_MS,
    });
    const [said, [code, signal]] = await Promise.all([text(child.stderr), once(child, 'close')]);
    if (code !== 0) throw new Error(`moldau ended with ${code ?? signal}: ${said.trim()}`);
  },
});

let report: Report = { phase: 'Waiting', message: 'starting', checksum: '', held: [], partitionCount: 0 };
let roundAtMs = performance.now();
let progress: Progress = { atMs: roundAtMs, messages: [] };

// Process 1 ignores a signal without a handler. A round may end at any point.
process.on('SIGTERM', () => process.exit(0));
createServer(({ url }, response) => {
  const reply = (status: number, body: string): void => {
    response.writeHead(status, { 'content-type': 'text/plain; version=0.0.4' }).end(body);
  };
  if (url === '/metrics') reply(200, metricsOf(report, performance.now() - progress.atMs));
  else if (url === '/livez') reply(performance.now() - roundAtMs < ROUND_MS_MAX ? 200 : 503, '');
  else if (url === '/readyz')
    reply(report.phase === 'Settled' && report.checksum === CHECKSUM ? 200 : 503, report.phase);
  else reply(404, '');
}).listen(PORT);

for (;;) {
  let retryAfterMs = 0;
  const next = await runRound(api, cluster).catch((error: unknown): Report => {
    if (!(error instanceof ApiError)) throw error;
    retryAfterMs = error.retryAfterMs;
    return { ...report, phase: 'Waiting', message: error.isConflict ? report.message : error.message };
  });
  roundAtMs = performance.now();
  progress = progressAfter(progress, next, roundAtMs);
  if (next.message !== report.message || (next.clusterError && !report.clusterError)) {
    const fields = { phase: next.phase, message: next.message, clusterError: next.clusterError || undefined };
    process.stdout.write(`${JSON.stringify({ level: 'info', time: new Date(), ...fields, event: 'status' })}\n`);
  }
  report = next;
  await delay(Math.max(PAUSE_MS + report.partitionCount * PAUSE_MS_PER_PARTITION, retryAfterMs));
}
