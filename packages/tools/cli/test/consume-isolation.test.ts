import { createClient, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { runCommand } from './run-command.ts';

test('consume: its isolation decides whether a partition ends at an open transaction', async () => {
  await using cluster = await startCluster();
  const client = cluster.client();
  await client.admin().createTopics([{ name: 't' }]);
  await client.producer({ value: string() }).send('t', { value: 'plain' });
  const read = async (flags: string): Promise<string> =>
    (await runCommand(['-b', cluster.bootstrap.join(), 'consume', 't', ...flags.split(' ')], {}, createClient)).out;

  await client.producer({ transactionalId: 'id', value: string() }).transaction(async (transaction) => {
    await transaction.send('t', { value: 'open' });
    expect(await read('--until-end')).toBe('plain\n');
    expect(await read('--until-end --isolation read-uncommitted')).toBe('plain\nopen\n');
    expect(await read('--offset=-1 -n 1 --isolation read-uncommitted')).toBe('open\n');
  });
});
