import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import path from 'node:path';
import { CONNECTION_LIMITS, uuidFromBytes } from '@moldau/base';
import { retryWhileBusy } from '@moldau/host';
import { HttpListener, type HttpResponse, HttpTimeoutError, httpRequest, isSameSecret } from '@moldau/host/http';
import { HOST } from './cluster-plan.ts';
import { checkDataDirectory, dataOption } from './data-directory.ts';
import { DevError } from './dev-error.ts';
import type { LocalCluster } from './local-cluster.ts';
import type { NodeState } from './node-process.ts';

/** Actions that another shell may request from a running supervisor. */
export type ControlAction = 'kill' | 'stop' | 'start' | 'status' | 'down';

/** One row of `dev status`. */
export interface NodeStatus {
  readonly name: string;
  readonly state: NodeState;
  readonly pid: number | null;
  readonly grpc: string;
  /** Address for Kafka clients; empty for a controller. */
  readonly kafka: string;
  readonly admin: string;
}

/** State of all nodes after the action, and the pid of a killed node. */
export interface ControlResponse {
  readonly killedPid?: number;
  readonly nodes: readonly NodeStatus[];
  /** The URLs of the console and the other servers. */
  readonly services?: Readonly<Record<string, string>>;
}

/** Address of the supervisor of a data directory. The token prevents web pages from using it. */
interface SupervisorFile {
  readonly pid: number;
  readonly address: string;
  readonly token: string;
}

const SUPERVISOR_FILE = 'supervisor.json';
/** The longest request is a clean stop of all nodes. */
const REQUEST_TIMEOUT_MS = 60_000;
const PING_TIMEOUT_MS = 2_000;
/** Time for the last responses of a supervisor that ends. */
const LAST_RESPONSES_MS = 1_000;
/** The status of a node has some hundred bytes. */
const RESPONSE_BYTES_MAX = 1024 * 1024;

export interface ControlServer {
  readonly port: number;
  /** Call it when all nodes have ended. It answers the requests for `down`. */
  close(): Promise<void>;
}

/** Serves `dev kill|stop|start|status|down` for this cluster until it is closed. `stop.ask` must end the supervisor. */
export async function serveControl(
  data: string,
  { cluster, services }: { readonly cluster: LocalCluster; readonly services: ReadonlyMap<string, string> },
  stop: { readonly signal: AbortSignal; ask(): void },
): Promise<ControlServer> {
  const token = uuidFromBytes(randomBytes(16));
  const closing = Promise.withResolvers<void>();
  const answer = async (url: string): Promise<ControlResponse> => {
    if (url === '/down') {
      stop.ask();
      await closing.promise;
    } else if (stop.signal.aborted && url.startsWith('/start/')) throw new DevError('the cluster is stopping');
    return await perform(url, cluster);
  };
  const onRequest: RequestListener = (request, response) => {
    const reply = (status: number, body: unknown): void => {
      response.writeHead(status, { 'content-type': 'application/json', connection: 'close' });
      response.end(JSON.stringify(body));
    };
    if (request.method !== 'POST' || !isSameSecret(request.headers.authorization ?? '', token))
      return reply(403, { error: 'invalid token' });
    answer(request.url ?? '').then(
      (state) => reply(200, { ...state, services: Object.fromEntries(services) }),
      (error: unknown) => {
        if (error instanceof DevError) reply(400, { error: error.message, hint: error.hint });
        else reply(500, { error: String(error instanceof Error ? error.message : error) });
      },
    );
  };
  const listener = new HttpListener({ limits: { ...CONNECTION_LIMITS, headersMsMax: REQUEST_TIMEOUT_MS }, onRequest });
  const port = await listener.listen({ host: HOST, port: 0 }, (error) => process.emitWarning(error));
  const file = path.join(data, SUPERVISOR_FILE);
  writeFileSync(file, JSON.stringify({ pid: process.pid, address: `${HOST}:${port}`, token }), { mode: 0o600 });
  return {
    port,
    close: async () => {
      await retryWhileBusy(() => rm(file, { force: true }));
      closing.resolve();
      await listener.close({ msMax: LAST_RESPONSES_MS });
    },
  };
}

/** @throws DevError if no supervisor runs on this directory, or it rejects the request */
export async function askSupervisor(data: string, action: ControlAction, node?: string): Promise<ControlResponse> {
  checkDataDirectory(data);
  const response = await request(data, node === undefined ? `/${action}` : `/${action}/${node}`, REQUEST_TIMEOUT_MS);
  if (response) return response;
  const hint = `start it with npx moldau dev up${dataOption(data)}, or name another directory with --data DIR`;
  throw new DevError(`no cluster runs on ${data}`, { hint });
}

/** Returns the pid of the supervisor that runs on this data directory; undefined if there is none. */
export async function runningSupervisor(data: string): Promise<number | undefined> {
  const response = await request(data, '/status', PING_TIMEOUT_MS);
  return response && readSupervisorFile(data)?.pid;
}

async function request(data: string, url: string, timeoutMs: number): Promise<ControlResponse | undefined> {
  const file = readSupervisorFile(data);
  if (!file) return undefined;
  let response: HttpResponse;
  try {
    response = await httpRequest(new URL(`http://${file.address}${url}`), {
      method: 'POST',
      headers: { authorization: file.token },
      timeoutMs,
      responseBytesMax: RESPONSE_BYTES_MAX,
    });
  } catch (error) {
    if (error instanceof HttpTimeoutError) throw error;
    return undefined; // Nothing listens: the file was left by a killed supervisor.
  }
  if (response.status === 403 || response.isTruncated) return undefined; // Another program uses the port now.
  const body: ControlResponse & { error?: string; hint?: string } = JSON.parse(response.body.toString());
  if (body.error !== undefined) throw new DevError(body.error, { hint: body.hint ?? '' });
  return body;
}

async function perform(url: string, cluster: LocalCluster): Promise<ControlResponse> {
  const [, action = '', node = ''] = url.split('/');
  switch (action) {
    case 'status':
    case 'down':
      return { nodes: statusOf(cluster) };
    case 'kill':
      return { killedPid: await cluster.kill(node), nodes: statusOf(cluster) };
    case 'stop':
      await cluster.stop(node);
      return { nodes: statusOf(cluster) };
    case 'start':
      cluster.start(node);
      return { nodes: statusOf(cluster) };
    default:
      throw new DevError(`unknown action ${action}`);
  }
}

/** Returns one row for each node. */
export function statusOf(cluster: LocalCluster): NodeStatus[] {
  return cluster.nodes.map(({ plan, state, pid }) => ({
    name: plan.name,
    state,
    pid: pid ?? null,
    grpc: `${HOST}:${plan.grpcPort}`,
    kafka: plan.kafkaPort === undefined ? '' : `${HOST}:${plan.kafkaPort}`,
    admin: `${HOST}:${plan.adminPort}`,
  }));
}

function readSupervisorFile(data: string): SupervisorFile | undefined {
  try {
    return JSON.parse(readFileSync(path.join(data, SUPERVISOR_FILE), 'utf8')) as SupervisorFile;
  } catch (error) {
    // The file is missing or incomplete, so no supervisor is ready.
    if (error instanceof SyntaxError || (error instanceof Error && 'code' in error && error.code === 'ENOENT'))
      return undefined;
    throw error;
  }
}
