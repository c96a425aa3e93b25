import { createClient, defineQueue, string } from '@moldau/client';
import { startConsole } from '@moldau/console';
import { pinoLogger } from '@moldau/host';
import { expect, test } from 'vitest';
import { startLockedCluster } from '../support/locked-cluster.ts';
import { until } from '../support/until.ts';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { fill, offered, press, shown, visit } from './site.ts';

const open = await browserOfFile();
const PATIENT = { timeout: 30_000 };

test('console sign-in: a link opens after it, with the rights of the user, until the session ends', async (context) => {
  await using stack = new AsyncDisposableStack();
  const cluster = stack.adopt(await startLockedCluster(), (started) => started.close());
  const { bootstrap, kafkaBootstrap } = cluster.local;
  const own = stack.use(createClient({ bootstrap, tls: cluster.tls('admin') }));
  const admin = own.admin();
  const login = { User: 'ann', Password: 'long enough' };
  await admin.createTopics([{ name: 'hers' }, { name: 'secret' }]);
  await admin.setPassword({ name: login.User, password: login.Password });
  await admin.createAcls([
    { principal: 'User:ann', operation: 'describe', resourceType: 'topic', resourceName: 'hers' },
  ]);
  await until('the broker has the ACL, and so the user', async () => (await admin.describeAcls()).length === 1);
  const auditLogger = pinoLogger({ level: 'error' });
  const web = stack.use(
    await startConsole({ client: { bootstrap, tls: cluster.tls() }, listen: '127.0.0.1:0', auditLogger }),
  );

  const page = await open(context, `${web.url}/#/topics`);
  await fill(page, { ...login, Password: 'wrong' });
  await press(page, 'Sign in');
  await page.getByRole('alert').waitFor();
  expect(await accessibilityFaults(page)).toEqual([]);
  expect(await overflowOnPhone(page)).toBe(0);
  await fill(page, login);
  await press(page, 'Sign in');
  await page.getByRole('link', { name: 'hers' }).waitFor();
  expect(await page.getByText('secret').count()).toBe(0);
  await visit(page, '/topics/hers/partitions');
  await shown(page, 'Partition 0');
  expect(await offered(page)).toEqual(['Show in flow']);
  await visit(page, '/topics/hers/produce');
  await shown(page, 'You are not allowed to produce');
  await visit(page, '/acls');
  await shown(page, 'You are not allowed to see this');

  await admin.createAcls([
    { principal: 'User:ann', operation: 'create', resourceType: 'topic', resourceName: 'h', patternType: 'prefixed' },
  ]);
  login.Password = 'longer still';
  await admin.setPassword({ name: login.User, password: login.Password });
  await visit(page, '/topics/hers/partitions');
  await shown(page, 'You were signed out: the brokers no longer accept your login');
  await fill(page, login);
  await press(page, 'Sign in');
  await expect.poll(() => offered(page), PATIENT).toEqual(['Show in flow', 'Fork topic']);

  // To send a letter back needs Write on the queue's topic, and to discard it does not.
  const mails = defineQueue('mails', { value: string(), partitions: 1, retries: 0 });
  await own.queue(mails).send('hello');
  stack.use(own.worker(mails, {}, () => Promise.reject(new Error('no address'))));
  await admin.createAcls(
    (['read', 'delete', 'describe-configs'] as const).flatMap((operation) =>
      (['topic', 'group'] as const).flatMap((resourceType) =>
        ['mails', 'dlq.mails', 'moldau-resent-dlq.mails'].map((resourceName) => {
          return { principal: 'User:ann', operation, resourceType, resourceName };
        }),
      ),
    ),
  );
  await visit(page, '/queues/mails');
  await page.getByRole('button', { name: /^Discard/ }).waitFor(PATIENT);
  expect(await page.getByRole('button', { name: /^Send/ }).count()).toBe(0);
  await Promise.all([page.waitForEvent('load'), press(page, 'Sign out')]);
  await shown(page, 'Sign in to Moldau');

  // The Kafka protocol has no forks, and tells the other rights in its own way.
  await admin.createAcls([{ principal: 'User:ann', operation: 'alter', resourceType: 'topic', resourceName: 'hers' }]);
  const client = { bootstrap: kafkaBootstrap.map((address) => `kafka://${address}`), tls: cluster.tls() };
  const overKafka = stack.use(
    await startConsole({ client, mechanism: 'scram-sha-256', listen: '127.0.0.1:0', auditLogger }),
  );
  await page.goto(`${overKafka.url}/#/topics/hers/produce`);
  await fill(page, login);
  await press(page, 'Sign in');
  await shown(page, 'You are not allowed to produce');
  await visit(page, '/topics/hers/partitions');
  await expect.poll(() => offered(page), PATIENT).toEqual(['Show in flow', 'Add partitions']);
  // The page would go on asking a console that has ended.
  await page.close();
});
