/** Runs the commands and programs of the pages on HTTP against `moldau gateway`. Only the address differs. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { promisify } from 'node:util';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { browserOfFile } from '../console/browser.ts';
import { onPath } from '../deploy/chart/tools.ts';
import { CommandProcess } from '../support/command.ts';
import { until } from '../support/until.ts';

/** In this order, because the offsets that each page shows continue those of the one before. */
const GUIDE = ['guide/http.md', 'reference/gateway.md']
  .map((page) => readFileSync(path.join(import.meta.dirname, '../../docs', page), 'utf8'))
  .join('\n');
const env = { ...process.env, no_proxy: '*', NO_PROXY: '*' };
const openPage = await browserOfFile();
const site = createServer((_request, response) => {
  const page = `<!doctype html><link rel="icon" href="data:,"><script type="module">${blocks('js').join('')}globalThis.rows = rows;</script><body>`;
  response.setHeader('content-type', 'text/html').end(page);
});
let cluster: Cluster;
let gateway: CommandProcess;
let origin: string;
let address: string;

function blocks(language: string): string[] {
  const found = GUIDE.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'));
  return [...found].map(([, text = '']) => text.replaceAll('localhost:8082', address));
}

/** Returns each shell command with the output that the page shows after it, or '' if it shows none. */
function commands(): { command: string; shown: string }[] {
  const found = GUIDE.matchAll(/^```sh\n([^`]*)^```\n(?:\n```text\n([^`]*)\n```)?/gm);
  return [...found].map(([, text = '', shown = '']) => ({
    command: text.replaceAll('localhost:8082', address),
    shown,
  }));
}

async function startGateway(): Promise<void> {
  gateway = new CommandProcess([
    'gateway',
    '-b',
    cluster.bootstrap.join(),
    '--listen',
    '127.0.0.1:0',
    '--cors-origin',
    origin,
  ]);
  await gateway.untilSaid(/http:\/\/\S+\n/);
  address = /http:\/\/(\S+)/.exec(gateway.out)?.[1] ?? '';
}

beforeAll(async () => {
  await once(site.listen(0, '127.0.0.1'), 'listening');
  origin = `http://127.0.0.1:${(site.address() as AddressInfo).port}`;
  cluster = await startCluster({ settings: { 'group.initial.rebalance.delay.ms': 0 } });
  await startGateway();
});

afterAll(async () => {
  site.close().closeAllConnections();
  await gateway.kill();
  await cluster.close();
});

describe.skipIf(onPath('curl') === undefined)('guide of HTTP', () => {
  test('each command of curl prints what the page shows', async () => {
    const steps = commands();
    expect(steps).toHaveLength(11);
    for (const { command, shown } of steps.filter((each) => !each.command.includes('event-stream'))) {
      const { stdout } = await promisify(execFile)('sh', ['-c', command], { env });
      const pattern = shown.split('...').map(RegExp.escape);
      expect(stdout.trim(), command).toMatch(
        shown === '' ? /"topic_name":"orders"/ : new RegExp(`^${pattern.join('.*')}$`),
      );
    }
    const stream = steps.find(({ command }) => command.includes('event-stream'));
    const curl = spawn('sh', ['-c', `exec ${stream?.command}`], { env });
    let events = '';
    curl.stdout.on('data', (part) => {
      events += part;
    });
    await until('the event has come', () => /id: 8\ndata: .*"data":"x"/.test(events)).finally(() => curl.kill());
  });

  test.skipIf(onPath('python3') === undefined)('the program in Python reads and acknowledges all records', async () => {
    let printed = '';
    // The program ends after a silence, which a busy machine can also cause.
    await until('it has read all', async () => {
      printed += (await promisify(execFile)('python3', ['-c', blocks('python').join('')], { env })).stdout;
      return printed.endsWith('8 x\n');
    });
    expect(printed).toBe("0 {'total': 12}\n1 a\n2 b\n3 1\n4 2\n5 //4=\n6 once\n7 {'total': 3}\n8 x\n");
    const group = await cluster.client().admin().describeGroup('billing');
    expect(group).toMatchObject({ members: [], partitions: [{ committedOffset: 9n }] });
  });

  test('the page of another origin writes a record, gets its event, and follows a table', async (context) => {
    const page = await openPage(context, origin);
    await page.getByText('"from a page"').waitFor();
    expect((await page.textContent('body'))?.trim().replaceAll('\n', ' ')).toBe(
      '{"total":12} "a" "b" "1" "2" "//4=" "once" {"total":3} "x" "from a page"',
    );
    const rows = () => page.evaluate('[...globalThis.rows?.values() ?? []]');
    await expect.poll(rows, { timeout: 20_000 }).toEqual([{ balance: 100 }]);
    await fetch(`http://${address}/topics/accounts/keys?key=ann`, {
      method: 'DELETE',
      headers: { 'if-match': '"1@0"' },
    });
    await expect.poll(rows, { timeout: 20_000 }).toEqual([]);
  });

  test('SIGTERM ends the gateway cleanly, and a new process knows its keys', async () => {
    gateway.child.kill('SIGTERM');
    expect([await gateway.ended, gateway.err]).toEqual([0, '']);
    await startGateway();
    const again = blocks('sh').find((block) => block.includes('Idempotency-Key')) ?? '';
    expect((await promisify(execFile)('sh', ['-c', again], { env })).stdout).toMatch(/^\{"partition_id":0,"offset":6,/);
  });
});
