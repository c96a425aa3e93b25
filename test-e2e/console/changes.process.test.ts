import { string } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { until } from '../support/until.ts';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { confirm, fill, offered, openDialog, press, shown, siteOfFile, visit } from './site.ts';

const [open, site] = await Promise.all([browserOfFile(), siteOfFile()]);
const admin = site.client.admin();

async function send(topic: string, count: number, size = 1): Promise<void> {
  await using producer = site.client.producer({ value: string() });
  await Promise.all(
    Array.from({ length: count }, () => producer.send(topic, { value: 'x'.repeat(size), partition: 0 })),
  );
}

describe('console changes', () => {
  test('a topic is created, configured, grown, emptied as previewed, and deleted', async (context) => {
    const page = await open(context, `${site.url}/#/topics`);
    const dialog = await openDialog(page, 'Create topic', {
      Name: '<b>',
      Partitions: '2',
      'Retention in hours': '1.5',
    });
    await press(dialog, 'Create');
    await dialog.getByRole('alert').getByText('<b>').waitFor();
    await fill(dialog, { Name: 'orders' });
    // A toast leaves after some seconds, so the page keeps its text.
    await page.evaluate(`new MutationObserver(([{ target }]) => { window.toast ??= target.textContent; })
      .observe(document.querySelector('.toasts'), { childList: true })`);
    await confirm(dialog, 'Create');
    expect(await page.evaluate('window.toast')).toBe('Created the topic orders.');

    await visit(page, '/topics/orders/configs');
    await shown(page, '1 h 30 min');
    await openDialog(page, 'Edit retention.bytes', { Value: '1MiB' });
    await shown(page, 'the oldest records of each partition beyond 1');
    await fill(dialog, { Value: '9223372036854775806' });
    await confirm(dialog, 'Save');
    await shown(page, '9223372036854775806');
    await confirm(await openDialog(page, 'Reset retention.ms'), 'Reset');
    await page.getByRole('row', { name: /^retention\.ms .*Default/ }).waitFor();

    await visit(page, '/topics/orders/partitions');
    await openDialog(page, 'Add partitions', { 'New total': '3' });
    await shown(page, 'overtake its earlier ones');
    await confirm(dialog, 'Add');
    await shown(page, 'Partition 2');
    await send('orders', 5);
    await openDialog(page, 'Delete records', { 'Type orders to confirm': 'orders' });
    expect(await dialog.getByRole('button', { name: 'Delete' }).isDisabled()).toBe(true);
    await press(dialog, 'Preview');
    await shown(page, 'This deletes up to 5 records');
    await send('orders', 2);
    await confirm(dialog, 'Delete');
    await page.getByRole('row', { name: /^Partition 0 .* 5 7 / }).waitFor();

    await page.getByRole('link', { name: 'Partition 0' }).click();
    await page.getByRole('link', { name: 'Offset 5 of partition 0' }).waitFor();
    await page.waitForURL(/\?partitions=0$/);

    await openDialog(page, 'Delete topic', { 'Type orders to confirm': 'order' });
    expect(await dialog.getByRole('button', { name: 'Delete' }).isDisabled()).toBe(true);
    await fill(dialog, { 'Type orders to confirm': 'orders' });
    await confirm(dialog, 'Delete');
    await until('the topic is gone', async () => !(await admin.listTopics()).includes('orders'));
  });

  test('a dialog changes nothing after its topic was replaced, and deletes records before a time', async (context) => {
    const create = async (): Promise<void> => {
      await site.cluster.createTopic('again', { partitions: 1, configs: { 'retention.ms': '-1' } });
      await using producer = site.client.producer({ value: string() });
      for (const year of [2020, 2021, 2025]) await producer.send('again', { value: 'x', timestamp: Date.UTC(year, 5) });
    };
    await create();
    const page = await open(context, `${site.url}/#/topics/again/partitions`);
    const before = { Records: 'Before a time', Before: '2022-01-01T00:00', 'Type again to confirm': 'again' };
    const dialog = await openDialog(page, 'Delete records', before);
    await press(dialog, 'Preview');
    await shown(page, 'This deletes up to 2 records');
    await admin.deleteTopics(['again']);
    await create();
    await press(dialog, 'Delete');
    await shown(page, 'it was deleted and created again');
    await press(dialog, 'Preview');
    await confirm(dialog, 'Delete');
    await page.getByRole('row', { name: /^Partition 0 .* 2 3 / }).waitFor();

    await confirm(await openDialog(page, 'Add partitions', { 'New total': '004' }), 'Add');
    await visit(page, '/topics/again/configs');
    await openDialog(page, 'Edit cleanup.policy', { Value: 'compact' });
    await admin.alterConfigs([{ type: 'topic', name: 'again', setting: 'cleanup.policy', value: 'delete' }]);
    await press(dialog, 'Save');
    await shown(page, /policy has changed since this was planned/);
    await confirm(dialog, 'Cancel');
    await site.cluster.createTopic('endless', { configs: { 'cleanup.policy': '' } });
    await visit(page, '/topics');
    await page.getByRole('row', { name: /^endless .*Keeps all/ }).waitFor();
  });

  test('over the Kafka protocol each change of a topic that is offered works', async (context) => {
    const client = { bootstrap: site.cluster.kafka.map((address) => `kafka://${address}`) };
    const page = await open(context, `${await site.serve({ client })}/#/topics`);
    await confirm(await openDialog(page, 'Create topic', { Name: 'plain', Partitions: '1', Replicas: '1' }), 'Create');
    await visit(page, '/topics/plain/produce');
    await fill(page, { Value: 'first' });
    await press(page, 'Produce');
    await shown(page, 'offset 0 of partition 0');
    await visit(page, '/topics/plain/configs');
    await confirm(await openDialog(page, 'Edit retention.bytes', { Value: '123456789' }), 'Save');
    await visit(page, '/topics/plain/partitions');
    await shown(page, 'Partition 0');
    expect(await offered(page)).toEqual([
      'Show in flow',
      'Delete topic',
      'Add partitions',
      'Reassign',
      'Delete records',
    ]);
    const applyPreview = async (button: string, fields: Record<string, string>, submit: string): Promise<void> => {
      const dialog = await openDialog(page, button, fields);
      await press(dialog, 'Preview');
      await confirm(dialog, submit);
    };
    const typed = { 'Type plain to confirm': 'plain' };
    await confirm(await openDialog(page, 'Add partitions', { 'New total': '2' }), 'Add');
    await applyPreview('Delete records', typed, 'Delete');
    await page.getByRole('row', { name: /^Partition 0 .* 1 1 / }).waitFor();
    await applyPreview('Reassign', { Replicas: '2' }, 'Start');
    await until('each partition has two replicas', async () =>
      (await admin.describeTopics(['plain'])).every(({ partitions }) =>
        partitions.every(({ isr }) => isr.length === 2),
      ),
    );
    await visit(page, '/topics/plain/partitions');
    await confirm(await openDialog(page, 'Delete topic', typed), 'Delete');
    await until('the topic is gone', async () => !(await admin.listTopics()).includes('plain'));
  });

  test('a move that leaves one copy warns, and does not start after the replicas have changed', async (context) => {
    await site.cluster.createTopic('copies', { assignments: [{ partition: 0, brokerIds: [1, 2] }] });
    const page = await open(context, `${site.url}/#/reassignments`);
    const plan = { Goal: 'Move one partition', Topic: 'copies', Brokers: '1' };
    const dialog = await openDialog(page, 'Plan a reassignment', plan);
    await press(dialog, 'Preview');
    await shown(page, 'Only one copy of copies/0 remains');
    await admin.alterPartitionReassignments([{ topic: 'copies', partition: 0, replicas: [2, 1] }]);
    await press(dialog, 'Start');
    await shown(page, 'its replicas are 2, 1 now, not 1, 2');
    await admin.deleteTopics(['copies']);
  });

  test('a group shows exact offsets, is reset as previewed, and is deleted', async (context) => {
    const page = await open(context, `${site.url}/#/groups`);
    await site.cluster.createTopic('events', { partitions: 1 });
    await send('events', 10);
    await admin.alterGroupOffsets('a/b', [{ topic: 'events', partition: 0, offset: 2n ** 53n - 1n }]);
    await visit(page, '/groups/a%2Fb');
    await shown(page, '9,007,199,254,740,991');
    const dialog = await openDialog(page, 'Reset offsets', { 'Move to': 'An offset', Offset: '9007199254740993' });
    await press(dialog, 'Preview');
    await shown(page, 'the largest number is 9007199254740991');
    await fill(dialog, { 'Move to': 'The end' });
    await press(dialog, 'Preview');
    await shown(page, 'Reads at most 9,007,199,254,740,981 records again');
    await send('events', 3);
    await confirm(dialog, 'Reset');
    await page.getByRole('row', { name: /^events 0 3 .* 10 13 / }).waitFor();
    await confirm(await openDialog(page, 'Delete group'), 'Delete group');
    await until('the group is gone', async () => (await admin.listGroups()).every(({ groupId }) => groupId !== 'a/b'));
  });

  test('a user gets a password, ACLs, a quota and a team, and loses them', async (context) => {
    const page = await open(context, `${site.url}/#/users`);
    const dialog = await openDialog(page, 'Create user', {
      Name: '..',
      Password: 'long enough',
      'Password again': 'other',
    });
    await press(dialog, 'Save');
    await shown(page, 'The two passwords differ');
    await fill(dialog, { 'Password again': 'long enough' });
    await confirm(dialog, 'Save');
    await page
      .getByRole('row', { name: /^\.\. / })
      .getByRole('link', { name: 'ACLs' })
      .click();

    await openDialog(page, 'Create ACLs', { Resource: 'Group', Match: 'Prefix', Name: 'a&b=' });
    for (const operation of ['Read', 'Delete']) await dialog.getByLabel(operation, { exact: true }).check();
    await confirm(dialog, 'Create');
    await confirm(await openDialog(page, 'Delete: allow User:.. to delete on group prefix a&b='), 'Delete');
    await until(
      'only the ACL for reading is left',
      async () => (await admin.describeAcls()).map(({ operation }) => operation).join() === 'read',
    );
    await press(await openDialog(page, 'Check access', { Operation: 'Delete', Name: 'a&b=c' }), 'Check');
    await shown(page, 'Denied. The resource has no ACL');

    await visit(page, '/quotas');
    await confirm(await openDialog(page, 'Set quotas', { User: '..', Produce: '1MiB', Consume: '2048' }), 'Save');
    await shown(page, '1.00 MiB/s');
    await confirm(await openDialog(page, 'Edit user ..', { Produce: '' }), 'Save');
    await page.getByRole('row', { name: /– 2\.00 KiB\/s/ }).waitFor();
    await confirm(await openDialog(page, 'Remove user ..'), 'Remove');
    await shown(page, 'No quotas');
    await visit(page, '/users');
    await confirm(await openDialog(page, 'Add member', { Team: 'ops', User: '..' }), 'Add');
    await confirm(await openDialog(page, 'Remove .. from the team ops'), 'Remove');
    await shown(page, 'No members');
    await confirm(await openDialog(page, 'Delete ..'), 'Delete');
    await shown(page, 'No users');
  });

  test('a schema is registered, checked, compared, and deleted', async (context) => {
    const page = await open(context, `${site.url}/#/schemas`);
    const record = (...names: string[]): string =>
      JSON.stringify({ type: 'record', name: 'R', fields: names.map((name) => ({ name, type: 'long' })) });
    const dialog = await openDialog(page, 'Register schema', { Subject: 's', Schema: record('a') });
    await press(dialog, 'Check');
    await shown(page, 'The schema is compatible');
    await confirm(dialog, 'Register');
    await press(await openDialog(page, 'New version', { Schema: record('a', 'added') }), 'Check');
    await shown(page, 'The schema is not compatible');
    await press(dialog, 'Cancel');
    await confirm(await openDialog(page, 'Change compatibility', { Compatibility: 'Forward' }), 'Save');
    expect(await site.registry.config({ subject: 's' })).toMatchObject({ compatibilityLevel: 'FORWARD' });
    await confirm(await openDialog(page, 'New version', { Schema: record('a', 'added') }), 'Register');
    await fill(page, { 'Changes since': 'Version 1' });
    await page.locator('ins').getByText('"name": "added"').waitFor();
    await confirm(await openDialog(page, 'Change mode', { Mode: 'Read only' }), 'Save');
    expect(await site.registry.mode({ subject: 's' })).toBe('READONLY');
    await shown(page, 'Read only');
    await confirm(await openDialog(page, 'Change mode', { Mode: 'As the registry' }), 'Save');
    await confirm(await openDialog(page, 'Delete subject'), 'Delete subject');
    await confirm(await openDialog(page, 'Delete permanently: s'), 'Delete permanently');
    expect(await site.registry.subjects({ deleted: true })).toEqual([]);
  });

  test('a dialog keeps its item when a poll brings another or moves its row, and ends with its address', async (context) => {
    const page = await open(context, `${site.url}/#/nothing`);
    const register = (description: string): Promise<unknown> =>
      site.registry.register('moving', { schemaType: 'JSON', schema: JSON.stringify({ type: 'string', description }) });
    await register('first');
    await page.clock.install();
    await visit(page, '/schemas/moving');
    await shown(page, '"first"');
    const dialog = await openDialog(page, 'Delete version');
    await register('second');
    await page.clock.fastForward(30_000);
    await shown(page, '"second"');
    await confirm(dialog, 'Delete version');
    expect(await site.registry.versions('moving')).toEqual([2]);

    await visit(page, '/schemas/moving');
    await openDialog(page, 'Delete subject');
    await visit(page, '/schemas/moving?version=2');
    await dialog.waitFor({ state: 'detached' });

    await site.cluster.createTopic('sorted');
    await visit(page, '/topics/sorted/configs');
    await openDialog(page, 'Edit segment.ms');
    const altered = await fetch(`${site.url}/api/v3/clusters/-/topics/sorted/configs:alter`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'x-csrf-token': 'none' },
      body: JSON.stringify({ data: [{ name: 'segment.ms', value: '7200000' }] }),
    });
    expect(altered.ok, await altered.text()).toBe(true);
    await page.clock.fastForward(5_000);
    await page.locator('tbody tr:first-child').getByText('segment.ms').first().waitFor();
    await page.locator('dialog:modal').waitFor();
  });

  test('a connector is validated, created, mended after the error of its task, paused and deleted', async (context) => {
    const page = await open(context, `${site.url}/#/connectors`);
    await site.cluster.createTopic('lines');
    await send('lines', 1);
    const dialog = await openDialog(page, 'Create connector', {
      Name: 'out',
      Plugin: 'FileSink (sink)',
      topics: 'lines',
    });
    await press(dialog, 'Validate');
    await dialog.locator('[aria-invalid="true"]').first().waitFor();
    await press(dialog, 'Edit as JSON');
    const config = {
      name: 'out',
      'connector.class': 'FileSink',
      topics: 'lines',
      file: 'out.txt',
      'task.max': '1',
      'value.converter': 'JsonConverter',
    };
    await fill(dialog, { 'Settings as JSON': JSON.stringify(config) });
    await confirm(dialog, 'Save');
    await shown(page, '1 task failed');
    await shown(page, 'Error of task 0');
    await shown(page, 'Did you mean tasks.max?');
    await confirm(await openDialog(page, 'Edit', { 'value.converter': 'StringConverter' }), 'Save');
    await page.getByRole('row', { name: /^0 Running/ }).waitFor();
    for (const button of ['Restart task 0', 'Restart']) await confirm(await openDialog(page, button), 'Restart');
    await confirm(await openDialog(page, 'Pause'), 'Pause');
    await page.getByRole('button', { name: 'Resume' }).waitFor();
    await confirm(await openDialog(page, 'Delete'), 'Delete');
    await until(
      'the connector is gone',
      async () => (await (await fetch(`${site.workerUrl}/connectors`)).text()).trim() === '[]',
    );
  });

  test('a connector is checked for its file and topic, shows that it waits, and is not edited blindly', async (context) => {
    const page = await open(context, `${site.url}/#/connectors`);
    const [file, topic] = ['file (required)', 'topic (required)'];
    const fields = { Name: 'in', Plugin: 'FileSource (source)', [file]: '../outside.txt', [topic]: 'bad topic!' };
    const dialog = await openDialog(page, 'Create connector', fields);
    await press(dialog, 'Validate');
    await shown(page, 'has found 2 errors');
    expect(await dialog.locator('[aria-invalid="true"]').count()).toBe(2);
    await fill(dialog, { [file]: 'mistyped.txt', [topic]: 'lines' });
    await press(dialog, 'Validate');
    await shown(page, 'The settings are valid');
    await fill(dialog, { [topic]: '' });
    expect(await dialog.getByRole('alert').count()).toBe(0);
    await fill(dialog, { [topic]: 'lines' });
    await confirm(dialog, 'Save');
    await page.getByRole('row', { name: /^0 Waiting.*mistyped.txt/ }).waitFor();

    await press(await openDialog(page, 'Edit'), 'Edit as JSON');
    const config = '"connector.class": "FileSource", "file": "a.txt", "topic": "lines"';
    await fill(dialog, { 'Settings as JSON': `{"name": "other", ${config}}` });
    await press(dialog, 'Save');
    await shown(page, 'cannot be renamed');
    const request = { method: 'PATCH', headers: { 'content-type': 'application/json' }, body: '{"batch.size":7}' };
    await fetch(`${site.workerUrl}/connectors/in/config`, request);
    await fill(dialog, { 'Settings as JSON': `{${config}, "note": 1.10}` });
    await press(dialog, 'Save');
    await shown(page, 'it has other settings');
    await press(dialog, 'Cancel');
    await shown(page, 'batch.size');
    await press(await openDialog(page, 'Edit'), 'Edit as JSON');
    await fill(dialog, { 'Settings as JSON': `{${config}, "note": 1.10}` });
    await confirm(dialog, 'Save');
    await shown(page, /^1\.10$/);
    await confirm(await openDialog(page, 'Delete'), 'Delete');
  });

  test('a change of the registry is refused if its subject has changed since it was shown', async (context) => {
    const schemaOf = (title: string): string => JSON.stringify({ type: 'string', title });
    const register = (title: string) =>
      site.registry.register('raced', { schemaType: 'JSON', schema: schemaOf(title) });
    await register('first');
    const page = await open(context, `${site.url}/#/schemas`);
    const refused = async (button: string, reason: string): Promise<void> => {
      await press(page.getByRole('dialog'), button);
      await shown(page, reason);
      await confirm(page.getByRole('dialog'), 'Cancel');
    };
    await openDialog(page, 'Register schema', { Subject: 'raced', Format: 'JSON Schema', Schema: schemaOf('mine') });
    await refused('Register', 'has the version 1 now');
    await visit(page, '/schemas/raced');
    await openDialog(page, 'Delete subject');
    await register('second');
    await refused('Delete subject', 'has the versions 1, 2 now');
    await openDialog(page, 'Change compatibility', { Compatibility: 'None' });
    await site.registry.setConfig({ compatibilityLevel: 'FULL' }, { subject: 'raced' });
    await refused('Save', 'it is FULL now');
  });

  test('the preferred leaders are elected', async (context) => {
    const page = await open(context, `${site.url}/#/nothing`);
    await site.cluster.createTopic('led', { assignments: [{ partition: 0, brokerIds: [1, 2] }] });
    await admin.alterPartitionReassignments([{ topic: 'led', partition: 0, replicas: [2, 1] }]);
    await visit(page, '/');
    await confirm(await openDialog(page, 'Elect preferred leaders'), 'Elect preferred leaders');
    await until('broker 2 leads', async () => (await admin.describeTopics(['led']))[0]?.partitions[0]?.leaderId === 2);
  });

  test('a reassignment is previewed, shows its progress, and is undone', async (context) => {
    const page = await open(context, `${site.url}/#/reassignments`);
    await site.cluster.createTopic('moved', { assignments: [{ partition: 0, brokerIds: [1] }] });
    await send('moved', 100, 100_000);
    const plan = { Goal: 'Move one partition', Topic: 'moved', Brokers: '2', 'Limit in MiB/s': '0.01' };
    const dialog = await openDialog(page, 'Plan a reassignment', plan);
    await press(dialog, 'Preview');
    await dialog.getByRole('row', { name: /^moved 0 1 2 / }).waitFor();
    await confirm(dialog, 'Start');
    await page.getByRole('progressbar', { name: 'Progress of moved/0' }).waitFor();
    await openDialog(page, 'Undo the move of moved/0');
    await shown(page, 'deletes 1 new replica at once');
    await confirm(dialog, 'Undo');
    await shown(page, 'No partition is moving');
    await until(
      'only broker 1 has the partition',
      async () => (await admin.describeTopics(['moved']))[0]?.partitions[0]?.replicas.join() === '1',
    );
  });
});

// The last test, because it tiers all topics.
test('console changes: backups are switched on, and a topic is forked and undeleted, but not out of its masks', async (context) => {
  await site.cluster.createTopic('cards', { partitions: 1 });
  await site.cluster.createTopic('cache', { configs: { 'remote.storage.enable': 'false' } });
  await send('cards', 3);
  const page = await open(context, `${await site.serve({ masks: [{ topic: 'cards.*', part: 'value' }] })}/#/backups`);
  await shown(page, 'No restore points');
  await confirm(await openDialog(page, 'Switch on'), 'Switch on');
  await confirm(await openDialog(page, 'Make a point'), 'Make a point');
  await shown(page, '1 topic would be empty');

  const expectMasked = async (button: string, submit: string, name: string): Promise<void> => {
    const dialog = await openDialog(page, button, { Name: 'bare' });
    await press(dialog, submit);
    await dialog.getByRole('alert').getByText('would show what is masked').waitFor();
    await fill(dialog, { Name: name });
    await confirm(dialog, submit);
    await page.getByRole('heading', { name }).waitFor();
    await page.getByRole('link', { name: 'Offset 2 of partition 0' }).waitFor();
  };
  await visit(page, '/topics/cards/partitions');
  await expectMasked('Fork topic', 'Fork', 'cards-fork');
  const deletion = await openDialog(page, 'Delete topic', { 'Type cards-fork to confirm': 'cards-fork' });
  await shown(page, 'the records are kept for');
  await confirm(deletion, 'Delete');
  await visit(page, '/topics/cards-fork/partitions');
  await shown(page, 'undelete it');
  expect(await offered(page)).toEqual([]);
  await page.getByRole('link', { name: 'undelete it' }).click();
  await shown(page, 'cards-fork');
  expect(await accessibilityFaults(page)).toEqual([]);
  expect(await overflowOnPhone(page)).toBe(0);
  await expectMasked('Undelete cards-fork', 'Undelete', 'cards-back');

  await admin.alterConfigs([{ type: 'topic', name: 'cards', setting: 'remote.log.copy.disable', value: 'true' }]);
  await visit(page, '/topics/cards/partitions');
  await openDialog(page, 'Delete topic');
  await shown(page, /Deleting cards loses .* for good/);
});
