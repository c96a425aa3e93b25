/**
 * The init container of a node: `configure-node.mts COMMON OWN` copies the settings of the file COMMON to the file OWN,
 * and adds those that differ between the pods.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import path from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';

const API_TIMEOUT_MS = 10_000;

const [common = '', own = ''] = process.argv.slice(2);
const { POD_NAME = '', NODE_NAME = '', HOST_IP = '', FIRST_NODE_ID, ADVERTISED_LISTENERS = '' } = process.env;
const { IS_BROKER, FIRST_NODE_PORT, POD_ZONE, ZONE_LABEL = '', IS_ZONE_REQUIRED, API_CREDENTIALS } = process.env;

const ordinal = Number(POD_NAME.split('-').at(-1));
const id = Number(FIRST_NODE_ID) + ordinal;
const advertised = ADVERTISED_LISTENERS.replaceAll('{pod}', POD_NAME)
  .replaceAll('{id}', String(id))
  .replaceAll('{hostIp}', HOST_IP.includes(':') ? `[${HOST_IP}]` : HOST_IP)
  .replaceAll(/\{(\d+)\+ordinal\}/g, (_, first) => String(Number(first) + ordinal))
  .replaceAll('{nodePort}', String(Number(FIRST_NODE_PORT) + ordinal));
const lines = [`node.id=${id}`, `advertised.listeners=${advertised}`];
if (IS_BROKER === 'true') lines.push(`broker.host=${NODE_NAME}`, ...(await rackLines().catch(fail)));
// A controller needs its zone only for `leader drain`.
else lines.push(...(await rackLines().catch(withoutRack)));
const added = `${lines.join('\n')}\n`;
writeFileSync(own, `${readFileSync(common, 'utf8')}\n${added}`);
process.stdout.write(added);

async function rackLines(): Promise<string[]> {
  const zone = API_CREDENTIALS === undefined ? POD_ZONE : (await machineLabels(API_CREDENTIALS))[ZONE_LABEL];
  if (zone) return [`broker.rack=${zone}`];
  const problem = `found no label ${ZONE_LABEL} of the machine ${NODE_NAME}`;
  if (IS_ZONE_REQUIRED === 'true') throw new Error(`${problem}: label the machine, and check zones.from`);
  return withoutRack(new Error(problem));
}

function withoutRack({ message }: Error): string[] {
  process.stderr.write(`${message}: the node has no rack\n`);
  return [];
}

function machineLabels(credentials: string): Promise<Readonly<Record<string, string>>> {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
  const options = {
    host,
    port,
    path: `/api/v1/nodes/${NODE_NAME}`,
    ca: readFileSync(path.join(credentials, 'ca.crt')),
    allowPartialTrustChain: true,
    headers: { authorization: `Bearer ${readFileSync(path.join(credentials, 'token'), 'utf8')}` },
    signal: AbortSignal.timeout(API_TIMEOUT_MS),
  };
  return new Promise((resolve, reject) => {
    const rejected = (why: string): void =>
      reject(new Error(`the API did not describe the machine ${NODE_NAME}: ${why}`));
    get(options, (response) => {
      if (response.statusCode === 200)
        return resolve(text(response).then((body) => JSON.parse(body).metadata.labels ?? {}));
      response.resume();
      rejected(`status ${response.statusCode}; check the ClusterRole of the release`);
    }).on('error', ({ message }) => rejected(`${message}; check the network policies`));
  });
}

/** Kubernetes starts a failed init container again. */
function fail({ message }: Error): never {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}
