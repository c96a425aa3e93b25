import { copyFileSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { expect } from 'vitest';
import { DatabaseServer } from '../support/databases.ts';
import { until } from '../support/until.ts';
import { type Options, Running, run } from '../support/user-program.ts';

const SHOP = path.join(import.meta.dirname, '../../packages/tools/example/shop/shop.ts');
const COMMAND = 'node_modules/.bin/moldau';
const DEV_UP = 'dev up --no-example --connect --port 0 --brokers 1 --controllers 1 --data shop-data';
const LINES_MAX = 200;

/** Follows docs/tutorial/shop.md in a project that has the packed files, `pg` and `zod`. */
export async function checkShop(postgresFolder: string, project: Options & { readonly cwd: string }): Promise<void> {
  expect(readFileSync(SHOP, 'utf8').split('\n').length).toBeLessThanOrEqual(LINES_MAX);
  copyFileSync(SHOP, path.join(project.cwd, 'shop.mts'));
  await using cleanup = new AsyncDisposableStack();
  const up = cleanup.adopt(new Running(COMMAND, DEV_UP.split(' '), project), (each) => each.stop());
  await using postgres = await DatabaseServer.postgres(postgresFolder, ['fsync=off']);
  const [, broker = ''] = await up.says(/^ready in .* grpc ([\d.:]+)/m);
  const [, workerUrl = ''] = await up.says(/^connect (\S+) /m);
  await using client = createClient({ bootstrap: [broker], logger: pinoLogger({ level: 'silent' }) });
  const env = {
    ...{ DATABASE_URL: postgres.url, MOLDAU_BOOTSTRAP_SERVER: broker, MOLDAU_CONNECT_URL: workerUrl },
    ...{ PORT: '0', REMIND_AFTER_MS: '3600000', REPORT_CRON: '* * * * * *' },
  };
  const shop = new Running('node', ['shop.mts'], { ...project, env });
  const linesOf = (part: string): string[] => shop.output.split('\n').filter((line) => line.startsWith(`${part}: `));
  const idsOf = (part: string) => linesOf(part).map((line) => line.split(' ')[2]);
  const ids = ['001', '002', '003'];
  try {
    await run(COMMAND, ['outbox', 'create'], { ...project, env });
    const [, url] = await shop.says(/^the shop is open at (\S+)$/m);
    const post = async (target: string): Promise<number> => (await fetch(url + target, { method: 'POST' })).status;
    const statuses: number[] = [];
    // The second checkout of 001 writes its events, and rolls back.
    for (const id of ['', '001', ...ids]) statuses.push(await post(`/checkout?id=${id}&customer=ann&item=tea`));
    expect(statuses).toEqual([400, 201, 409, 201, 201]);

    const reminders = { group: 'shop-reminders', topic: 'shop-reminders' };
    const delayed = async () =>
      (await client.admin().listJobs({ ...reminders, state: 'delayed' })).jobs.map(({ id }) => id);
    await until('the reminders wait', async () => (await delayed()).length === ids.length);
    expect(await post('/pay?id=001')).toBe(200);
    await shop.says(/^payment: order 001 is paid, and its reminder is cancelled$/m);
    expect(await delayed()).toEqual(['002', '003']);
    await client.admin().runJob({ ...reminders, id: '002' });
    await shop.says(/^reminder: order 002 is not paid$/m);
    await shop.says(/^report for sales: 1 of 3 orders are paid$/m);
    await until('each queue has each order', () =>
      ['shipping', 'stock', 'mail'].every((part) => linesOf(part).length >= ids.length),
    );
  } finally {
    await shop.stop();
  }
  expect(await shop.ended, shop.output).toBe(0);
  expect([idsOf('shipping'), idsOf('stock').sort(), idsOf('reminder')]).toEqual([ids, ids, ['002']]);
  expect(linesOf('mail').sort()).toEqual(ids.map((id) => `mail: order ${id} is confirmed in attempt 2`));
}
