/**
 * The preStop hook of a node: `may-stop.mts PORT SECONDS [CERTIFICATES]` waits until the controllers allow the stop.
 * An HTTP hook of Kubernetes cannot show the certificate that /may-stop needs. Kubernetes stops the container whatever
 * the hook's result is, so only an answer or the end of the time ends the hook. The node logs each answer.
 */
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import path from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';

/** The last question of the node to the controllers may begin just before the end of the wait. */
const RESPONSE_SECONDS_MAX = 10;
const ASK_AGAIN_MS = 1000;
/** Kubernetes copies this file into the status of the container. */
const TERMINATION_MESSAGE = '/dev/termination-log';

const [port, seconds, certificates] = process.argv.slice(2);
const { POD_IP } = process.env;

let answer = await ask();
while (answer.status !== 200 && answer.status !== 503 && secondsLeft() > 0)
  answer = await delay(ASK_AGAIN_MS).then(ask);
process.exitCode = answer.status === 200 ? 0 : 1;
process.stdout.write(answer.body);
if (existsSync(TERMINATION_MESSAGE)) writeFileSync(TERMINATION_MESSAGE, answer.body);

function secondsLeft(): number {
  return Math.max(Math.ceil(Number(seconds) - process.uptime()), 0);
}

async function ask(): Promise<{ status?: number | undefined; body: string }> {
  const signal = AbortSignal.timeout((secondsLeft() + RESPONSE_SECONDS_MAX) * 1000);
  const options = { host: POD_IP, port, path: `/may-stop?wait=${secondsLeft()}`, agent: false, signal };
  try {
    const request = certificates === undefined ? http.get(options) : https.get({ ...options, ...tlsOf(certificates) });
    const [response] = (await once(request, 'response')) as [http.IncomingMessage];
    return { status: response.statusCode, body: await text(response) };
  } catch (error) {
    return {
      body: `the node did not say whether it may stop: ${String(error)}
`,
    };
  }
}

function tlsOf(folder: string): https.RequestOptions {
  const [cert, key, ca] = ['tls.crt', 'tls.key', 'ca.crt'].map((file) => readFileSync(path.join(folder, file)));
  // The address is the pod's own, and no certificate names it.
  return { cert, key, ca, allowPartialTrustChain: true, checkServerIdentity: () => undefined };
}
