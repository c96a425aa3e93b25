import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Hook } from '../../../deploy/chart/operator/hook.mts';
import type { ApiResponse } from '../../../deploy/chart/operator/kubernetes.mts';
import { ApiServer, DENIED } from './api-server.ts';
import { DECLARED } from './views.ts';

const SAME = { ...DECLARED, sizes: { data: '1Gi' }, isOnDelete: true };
const WISH = 'PATCH configmaps/m-status';
const CLAIMS = [0, 1, 2].map((ordinal) => `PATCH persistentvolumeclaims/data-m-broker-${ordinal}`);
const [DELETION, CREATION] = ['DELETE statefulsets/m-broker', 'POST statefulsets'];
const OWNERS = ['PATCH statefulsets/m-controller', 'PATCH statefulsets/m-broker'];
const GROWN = { spec: { volumeClaimTemplates: [{ spec: { resources: { requests: { storage: '2Gi' } } } }] } };

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'], now: 0 }));
afterEach(() => void vi.useRealTimers());

/** Runs the hook for larger volumes of the brokers. Its pauses only move the clock. */
async function enlarge({ api }: ApiServer): Promise<{ code: number; log: string }> {
  const lines: string[] = [];
  const code = await new Hook(api, {
    roles: { controller: SAME, broker: { ...SAME, sizes: { data: '2Gi' } } },
    levelOfImage: 19,
    print: (line) => lines.push(line),
    pause: async (ms) => void vi.setSystemTime(Date.now() + ms),
  }).run();
  return { code, log: lines.join('\n') };
}

test('operator hook: larger volumes take these writes', async () => {
  const server = new ApiServer();
  expect(await enlarge(server)).toMatchObject({ code: 0 });
  expect(new Set(server.writes)).toEqual(new Set([WISH, ...CLAIMS, DELETION, CREATION, ...OWNERS]));
  expect(server.get('statefulsets/m-broker')).toMatchObject(GROWN);
});

test.each([...CLAIMS, DELETION, CREATION])(
  'operator hook: it changes nothing if admission refuses %s',
  async (write) => {
    const server = new ApiServer();
    server.refuses = (each) => each === write;
    expect(await enlarge(server)).toEqual({ code: 2, log: expect.stringMatching(`^Refused: .*${DENIED}`) });
    expect(server.writes).toEqual([]);
  },
);

test.each([WISH, ...OWNERS])(
  'operator hook: it fails, and leaves a StatefulSet, if admission refuses %s',
  async (write) => {
    const server = new ApiServer();
    server.refuses = (each) => each === write;
    expect(await enlarge(server)).toEqual({ code: 1, log: expect.stringContaining(DENIED) });
    expect(server.get('statefulsets/m-broker')).toBeDefined();
  },
);

test('operator hook: it keeps the StatefulSet if a policy arrives while the volumes grow', async () => {
  const server = new ApiServer();
  server.refuses = (each) => each === CREATION && server.writes.length > 0;
  expect(await enlarge(server)).toMatchObject({ code: 2 });
  expect(server.writes).not.toContain(DELETION);
});

const ABSENCES: [string, () => ApiResponse][] = [
  ['is down', down],
  ['is behind a proxy that fails', () => ({ status: 502, body: '<html>Bad Gateway</html>' })],
  ['is overloaded', () => ({ status: 429, body: 'Too many requests, please try again later.\n' })],
];

function down(): never {
  throw new Error('connect ECONNREFUSED');
}

test.each(ABSENCES)(
  'operator hook: after the deletion it waits ten minutes for a server that %s',
  async (_, answer) => {
    const server = new ApiServer();
    server.interfere = () => (server.writes.includes(DELETION) && Date.now() < 600_000 ? answer() : undefined);
    expect(await enlarge(server)).toMatchObject({ code: 0 });
    expect(server.get('statefulsets/m-broker')).toMatchObject(GROWN);
  },
);

test('operator hook: it gives up on a server that does not return', async () => {
  const server = new ApiServer();
  server.interfere = () => (server.writes.length > 0 ? down() : undefined);
  expect(await enlarge(server)).toMatchObject({ code: 1 });
});

test('operator hook: it soon names the network policy if the server has never answered', async () => {
  const server = new ApiServer();
  server.interfere = down;
  expect(await enlarge(server)).toEqual({ code: 1, log: expect.stringContaining('check operator.apiEgress') });
  expect(Date.now()).toBeLessThan(60_000);
});

test('operator hook: it quotes an overloaded server, and waits as long as that asks', async () => {
  const server = new ApiServer();
  const callsMs: number[] = [];
  const overload = { status: 429, body: 'Too many requests\n', retryAfter: '8' };
  server.interfere = () => (callsMs.push(Date.now()) === 1 ? overload : undefined);
  expect(await enlarge(server)).toEqual({
    code: 0,
    log: expect.stringMatching(/^the API server answers 429: Too many requests\n/),
  });
  expect(callsMs.slice(0, 2)).toEqual([0, 8000]);
});
