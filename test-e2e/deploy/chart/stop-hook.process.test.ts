import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { Running } from '../../support/user-program.ts';

const HOOK = path.join(import.meta.dirname, '../../../deploy/chart/scripts/may-stop.mts');

const BREAK: RequestListener = (request) => request.socket.destroy();
const answer =
  (status: number, body: string): RequestListener =>
  (_, response) =>
    response.writeHead(status).end(body);

test.each([
  ['asks again until it has an answer', '60', [BREAK, answer(429, 'busy'), answer(200, 'may stop')], 0, /^may stop$/],
  ['fails with a no', '60', [answer(503, 'must not stop')], 1, /^must not stop$/],
  ['gives up at the end of its time', '1', [], 1, /did not say whether it may stop: .*hang up/],
])('the preStop hook %s', async (_, seconds, steps, code, output) => {
  await using node = createServer((request, response) => (steps.shift() ?? BREAK)(request, response));
  await once(node.listen(0, '127.0.0.1'), 'listening');
  const { port } = node.address() as AddressInfo;
  const hook = new Running(process.execPath, [HOOK, String(port), seconds], { env: { POD_IP: '127.0.0.1' } });
  expect(await hook.ended).toBe(code);
  expect(hook.output).toMatch(output);
});
