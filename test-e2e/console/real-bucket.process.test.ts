import { SEAWEED, seaweedBucket, startSeaweed } from '@moldau/bench';
import { startConsole } from '@moldau/console';
import { pinoLogger } from '@moldau/host';
import { expect, test } from 'vitest';
import { installConda } from '../support/conda.ts';
import { required } from '../support/installed.ts';
import { untilSeaweedTakesObjects } from '../support/seaweed.ts';
import { TestCluster, valuesOf } from '../support/test-cluster.ts';
import { browserOfFile } from './browser.ts';
import { confirm, openDialog, shown, visit } from './site.ts';

const [open, seaweed] = await Promise.all([browserOfFile(), installConda(SEAWEED.name, SEAWEED.packages)]);

test.skipIf(seaweed.missing !== undefined)(
  'console with an S3 bucket: a topic that is deleted right after a write comes back with all its records',
  async (context) => {
    await using stack = new AsyncDisposableStack();
    const { port } = stack.adopt(await startSeaweed(required(seaweed)), (server) => server.stop());
    const settings = new Map(Object.entries(await seaweedBucket(port, 'history')));
    await untilSeaweedTakesObjects(port, 'history');
    const cluster = stack.adopt(await TestCluster.start({ brokers: 2, settings }), (started) => started.close());
    const auditLogger = pinoLogger({ level: 'error' });
    const client = { bootstrap: cluster.local.bootstrap };
    const web = stack.use(await startConsole({ client, listen: '127.0.0.1:0', auditLogger }));
    const page = await open(context, `${web.url}/#/backups`);
    await confirm(await openDialog(page, 'Switch on'), 'Switch on');
    await cluster.client.admin().createTopics([{ name: 'orders', partitions: 2 }]);
    const values = valuesOf('order', 1_000);

    await visit(page, '/topics/orders/partitions');
    const deletion = await openDialog(page, 'Delete topic', { 'Type orders to confirm': 'orders' });
    await shown(page, 'the records are kept for');
    await cluster.send('orders', values);
    await confirm(deletion, 'Delete');
    await visit(page, '/topics/orders/partitions');
    await page.getByRole('link', { name: 'undelete it' }).click();
    const undeletion = await openDialog(page, 'Undelete orders');
    await shown(page, 'Its records and configs come back.');
    await confirm(undeletion, 'Undelete');
    await page.getByRole('link', { name: 'Offset 999 of partition 0' }).waitFor();
    expect(await cluster.read('orders')).toEqual(values);
    // The page would go on asking a console that has ended.
    await page.close();
  },
);
