/** A web shop on PostgreSQL and Moldau. Any number of instances can run side by side. */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import process from 'node:process';
import { createClient, defineQueue, defineTopic } from '@moldau/client';
import pg from 'pg';
import { z } from 'zod';

const { DATABASE_URL, MOLDAU_BOOTSTRAP_SERVER = '127.0.0.1:19100', PORT = '3000' } = process.env;
const { REMIND_AFTER_MS = '30000', REPORT_CRON = '* * * * *' } = process.env;

// The id of a job may not begin with @, and these names are safe in a log.
const Name = z.string().regex(/^[\w-]{1,40}$/);
const Order = z.object({ id: Name, customer: Name, item: Name });

// Each of the three queues gets every order. The key is the customer, whose parcels leave one after the other.
const orders = defineTopic('shop-orders', { value: Order, partitions: 3 });
const shipping = defineQueue('shop-shipping', { topic: orders, orderBy: 'key' });
const stock = defineQueue('shop-stock', { topic: orders });
const mail = defineQueue('shop-mail', { topic: orders, retries: 5, timeout: '10s' });
const reminders = defineQueue('shop-reminders', { value: Order });
const reports = defineQueue('shop-reports', { value: z.string() });

const client = createClient({ bootstrap: MOLDAU_BOOTSTRAP_SERVER.split(',') });
const outbox = client.outbox();
const pool = new pg.Pool({ connectionString: DATABASE_URL });
pool.on('error', (error) => say(`an idle connection to the database has failed: ${error.message}`));

await pool.query(`
  CREATE TABLE IF NOT EXISTS shop_orders (id text PRIMARY KEY, customer text, item text, paid boolean DEFAULT false);
  CREATE TABLE IF NOT EXISTS shop_reservations (order_id text PRIMARY KEY, item text)`);

/** Stores the order, its event and its reminder: all three or none. Returns false if the order exists. */
async function checkout(order: z.infer<typeof Order>): Promise<boolean> {
  const { id, customer, item } = order;
  const tx = await pool.connect();
  try {
    await tx.query('BEGIN');
    // With this lock the customer's orders keep their order even if the outbox loses its slot.
    await tx.query('SELECT pg_advisory_xact_lock(hashtext($1))', [customer]);
    await outbox.send(tx, orders, { key: customer, value: order });
    await outbox.sendJob(tx, reminders, order, { id, delay: Number(REMIND_AFTER_MS) });
    const added = await tx.query('INSERT INTO shop_orders VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
      id,
      customer,
      item,
    ]);
    await tx.query(added.rowCount === 1 ? 'COMMIT' : 'ROLLBACK');
    return added.rowCount === 1;
  } catch (error) {
    await tx.query('ROLLBACK');
    throw error;
  } finally {
    tx.release();
  }
}

/** Returns false if there is no such order. */
async function pay(id: string): Promise<boolean> {
  const { rowCount } = await pool.query('UPDATE shop_orders SET paid = true WHERE id = $1', [id]);
  if (rowCount === 0) return false;
  const { outcome } = await client.queue(reminders).cancel(id);
  say(`payment: order ${id} is paid, and its reminder is ${outcome === 'changed' ? 'cancelled' : outcome}`);
  return true;
}

const workers = [
  client.worker(shipping, { concurrency: 8 }, ({ value }) =>
    say(`shipping: order ${value.id} goes to ${value.customer}`),
  ),

  // A job runs again if its worker crashes, so its effect must bear a repetition.
  client.worker(stock, { concurrency: 8 }, async ({ value }) => {
    await pool.query('INSERT INTO shop_reservations VALUES ($1, $2) ON CONFLICT DO NOTHING', [value.id, value.item]);
    say(`stock: order ${value.id} reserves ${value.item}`);
  }),

  // This stands for a mail server that turns each first attempt away. Shipping and stock do not wait for it.
  client.worker(mail, { concurrency: 8 }, ({ value, attempt }) => {
    if (attempt === 1) throw new Error('451 try again later');
    say(`mail: order ${value.id} is confirmed in attempt ${attempt}`);
  }),

  // A payment cannot cancel a reminder that has started, or that is still in the outbox. So the database decides.
  client.worker(reminders, {}, async ({ value }) => {
    const { rowCount } = await pool.query('SELECT FROM shop_orders WHERE id = $1 AND NOT paid', [value.id]);
    if (rowCount === 1) say(`reminder: order ${value.id} is not paid`);
  }),

  client.worker(reports, {}, async ({ value }) => {
    const sql = 'SELECT count(*) AS placed, count(*) FILTER (WHERE paid) AS paid FROM shop_orders';
    const [counts] = (await pool.query<{ placed: string; paid: string }>(sql)).rows;
    say(`report for ${value}: ${counts?.paid} of ${counts?.placed} orders are paid`);
  }),
];
await Promise.all(workers.map(({ ready }) => ready));

// Each tick makes one job, however many instances set this schedule.
await client.queue(reports).schedules.set('sales', { cron: REPORT_CRON, timeZone: 'Europe/Prague', value: 'sales' });

/** Serves a request, and returns the status of its response. */
async function serve({ method, url = '' }: IncomingMessage): Promise<number> {
  const { pathname, searchParams } = new URL(url, 'http://shop');
  if (method !== 'POST') return 405;
  if (pathname === '/pay') return (await pay(searchParams.get('id') ?? '')) ? 200 : 404;
  if (pathname !== '/checkout') return 404;
  const order = Order.safeParse(Object.fromEntries(searchParams)).data;
  if (order === undefined) return 400;
  return (await checkout(order)) ? 201 : 409;
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}

const server = createServer((request, response) => {
  serve(request).then(
    (status) => response.writeHead(status).end(),
    (error: unknown) => {
      say(`a request has failed: ${String(error)}`);
      response.writeHead(500).end();
    },
  );
});
await once(server.listen(Number(PORT), '127.0.0.1'), 'listening');
say(`the shop is open at http://127.0.0.1:${(server.address() as AddressInfo).port}`);

// A worker that fails for good ends the process. After a signal, requests and jobs that have started come to their end.
await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM'), ...workers.map(({ closed }) => closed)]);
await once(server.close(), 'close');
await client.close();
await pool.end();
