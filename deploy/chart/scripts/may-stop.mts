/**
 * The preStop hook of a node: `may-stop.mts PORT SECONDS [CERTIFICATES]` waits until the controllers allow the stop.
 * An HTTP hook of Kubernetes cannot show the certificate that /may-stop needs. Kubernetes stops the container whatever
 * the response is, and shows the output of a failed hook as the event FailedPreStopHook.
 */
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import path from 'node:path';
import process from 'node:process';

/** The last question of the node to the controllers may begin just before the end of the wait. */
const RESPONSE_SECONDS_MAX = 10;

const [port, seconds, certificates] = process.argv.slice(2);
const { POD_IP } = process.env;
const options = {
  host: POD_IP,
  port,
  path: `/may-stop?wait=${seconds}`,
  agent: false,
  signal: AbortSignal.timeout((Number(seconds) + RESPONSE_SECONDS_MAX) * 1000),
};

(certificates === undefined ? http.get(options) : https.get({ ...options, ...tlsOf(certificates) }))
  .on('response', (response) => {
    process.exitCode = response.statusCode === 200 ? 0 : 1;
    response.pipe(process.stdout);
  })
  .on('error', ({ message }) => {
    process.exitCode = 1;
    process.stdout.write(`the node did not say whether it may stop: ${message}\n`);
  });

function tlsOf(folder: string): https.RequestOptions {
  const [cert, key, ca] = ['tls.crt', 'tls.key', 'ca.crt'].map((file) => readFileSync(path.join(folder, file)));
  // The address is the pod's own, and no certificate names it.
  return { cert, key, ca, checkServerIdentity: () => undefined };
}
