/** `make-passwords.mts TOKEN_FILE NAMESPACE SECRET KEY...` gives a secret a random password for each key that it lacks. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import process from 'node:process';
import { json } from 'node:stream/consumers';

interface Secret {
  readonly metadata: { readonly resourceVersion: string };
  readonly data?: Readonly<Record<string, string>>;
}

const API_TIMEOUT_MS = 10_000;
const PASSWORD_BYTES = 24;

const [tokenFile = '', namespace, name, ...keys] = process.argv.slice(2);
const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port, API_CA = '' } = process.env;

const { metadata, data = {} } = await ask({ method: 'GET' });
const missing = keys.filter((key) => !(key in data));
if (missing.length > 0) {
  const stringData = Object.fromEntries(missing.map((key) => [key, randomBytes(PASSWORD_BYTES).toString('hex')]));
  // With the version, this fails if another job has made passwords meanwhile.
  await ask({
    method: 'PATCH',
    body: JSON.stringify({ metadata: { resourceVersion: metadata.resourceVersion }, stringData }),
  });
  process.stdout.write(`made passwords for ${missing.join(', ')}\n`);
}

async function ask({ method, body }: { readonly method: string; readonly body?: string }): Promise<Secret> {
  const sent = request({
    host,
    port,
    method,
    path: `/api/v1/namespaces/${namespace}/secrets/${name}`,
    headers: {
      authorization: `Bearer ${readFileSync(tokenFile, 'utf8')}`,
      'content-type': 'application/merge-patch+json',
    },
    ca: readFileSync(API_CA),
    allowPartialTrustChain: true,
    signal: AbortSignal.timeout(API_TIMEOUT_MS),
  }).end(body);
  const [response] = await once(sent, 'response').catch((cause: unknown) => {
    throw new Error('the API server did not answer: check the network policies, or set loginSecret', { cause });
  });
  if (response.statusCode !== 200)
    throw new Error(`${method} of the secret ${name} got the status ${response.statusCode}`);
  return (await json(response)) as Secret;
}
