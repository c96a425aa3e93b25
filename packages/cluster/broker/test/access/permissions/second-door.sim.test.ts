import { string } from '@moldau/client';
import type { Acl } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { AclWorld, allow, EVERYTHING } from './acl-world.ts';

const DENIED = 'TOPIC_AUTHORIZATION_FAILED';
const ALL_TOPICS = allow('all', 'topic');

function deny(operation: Acl['operation'], name: string, principal?: string): Acl {
  const acl = allow(operation, 'topic', name);
  return { ...acl, permission: 'deny', principal: principal ?? acl.principal };
}

/** One client plays the administrator and the user, under other ACLs. */
async function scene(topics: Record<string, Record<string, string>>) {
  const world = await AclWorld.open();
  const client = world.client('gRPC');
  const admin = client.admin();
  await world.setAcls(EVERYTHING);
  const create = async (name: string, configs: Record<string, string> = {}): Promise<void> => {
    await world.settle(
      admin.createTopics([{ name, partitions: 1, configs: { 'remote.storage.enable': 'true', ...configs } }]),
    );
    await world.settle(client.producer({ value: string() }).send(name, { value: 'secret' }));
  };
  for (const [name, configs] of Object.entries(topics)) await create(name, configs);
  const point = async (): Promise<string> => {
    await world.settle(admin.alterConfigs([{ type: 'cluster', name: '', setting: 'backup.enable', value: 'true' }]));
    return (await world.settle(admin.createBackup())).id;
  };
  const outcome = (call: Promise<unknown>): Promise<string> =>
    world.settle(
      call.then(
        () => 'done',
        (error: { code: string; message: string }) => `${error.code}: ${error.message}`,
      ),
    );
  const deleted = async () => (await world.settle(admin.listDeletedTopics())).map(({ name }) => name);
  return { world, admin, create, point, outcome, deleted };
}

describe('no second door', () => {
  test('records get into another name only with Write, and past its validation only with AlterConfigs', async () => {
    const { world, admin, outcome } = await scene({ mine: {}, gone: {} });
    await world.settle(admin.deleteTopics(['gone']));
    await world.setAcls([ALL_TOPICS, deny('write', 'payments'), deny('alter-configs', 'checked')]);
    const lacksWrite = /lacks the permission write on topic payments/;
    expect(await outcome(admin.forkTopic({ source: 'mine', name: 'payments' }))).toMatch(lacksWrite);
    expect(await outcome(admin.undeleteTopic({ name: 'gone', newName: 'payments' }))).toMatch(lacksWrite);
    const configs = { 'confluent.value.schema.validation': 'true' };
    expect(await outcome(admin.forkTopic({ source: 'mine', name: 'checked', configs }))).toMatch(
      /alter-configs on topic checked/,
    );
    const { warnings } = await world.settle(admin.forkTopic({ source: 'mine', name: 'free', configs }));
    expect(warnings.join()).toContain('were not validated');
  });

  test('a deleted topic keeps its ACLs when they are removed', async () => {
    const { world, admin, outcome, deleted } = await scene({ unread: {}, unseen: {}, held: {} });
    const held = [deny('delete', 'held'), deny('alter-configs', 'held')];
    await world.setAcls([...EVERYTHING, deny('read', 'unread'), deny('all', 'unseen'), ...held]);
    await world.settle(admin.deleteTopics(['unread', 'unseen', 'held']));
    await world.setAcls([ALL_TOPICS]);
    expect((await deleted()).sort()).toEqual(['held', 'unread']);
    for (const newName of ['unread', 'copy'])
      expect(await outcome(admin.undeleteTopic({ name: 'unread', newName }))).toContain(DENIED);
    const unknown = await outcome(admin.undeleteTopic({ name: 'absent' }));
    expect(await outcome(admin.undeleteTopic({ name: 'unseen' }))).toBe(unknown.replace('absent', 'unseen'));
    expect(await outcome(admin.undeleteTopic({ name: 'held', configs: { 'retention.bytes': '0' } }))).toContain(DENIED);
    for (const topic of await world.settle(admin.listDeletedTopics()))
      expect(await outcome(admin.purgeDeletedTopic(topic))).toContain(topic.name === 'held' ? DENIED : 'done');
    expect(await outcome(admin.undeleteTopic({ name: 'held' }))).toBe('done');

    await world.setAcls(EVERYTHING);
    const { warnings } = await world.settle(admin.undeleteTopic({ name: 'unseen' }));
    expect(warnings).toEqual([expect.stringContaining('let users read it who could not')]);
  });

  test('a name that has served others since takes old records only with Write', async () => {
    const { world, admin, create, outcome } = await scene({ twice: {}, opened: {} });
    await world.settle(admin.deleteTopics(['twice', 'opened']));
    await create('twice');
    await world.settle(admin.deleteTopics(['twice']));
    const [, first] = (await world.settle(admin.listDeletedTopics())).filter(({ name }) => name === 'twice');
    const reader = { ...allow('read', 'topic', 'opened'), principal: 'User:eve' };
    await world.setAcls([ALL_TOPICS, deny('write', '*'), reader]);
    expect(await outcome(admin.undeleteTopic({ name: 'twice', topicId: first?.topicId }))).toContain(
      'permission write',
    );
    expect(await outcome(admin.undeleteTopic({ name: 'opened' }))).toContain('permission write');
    const { warnings } = await world.settle(admin.undeleteTopic({ name: 'twice' }));
    expect(warnings).toEqual([expect.stringContaining('the last of 2 deleted topics')]);
  });

  test('a restore point shows a new reader only what the living topic has, and no message names it', async () => {
    const topics = { erased: { 'undelete.retention.ms': '0' }, trimmed: {}, intact: {} };
    const { world, admin, create, point, outcome } = await scene(topics);
    await world.setAcls([...EVERYTHING, deny('read', '*')]);
    const pointId = await point();
    await world.settle(admin.deleteTopics(['erased']));
    await world.settle(admin.deleteRecords([{ topic: 'trimmed', partition: 0, before: 1n }]));
    await world.run(1000);
    const timeMs = Math.floor(world.boot('clock').clock.wallMs());
    await world.run(1000);
    await create('erased');
    await world.setAcls([ALL_TOPICS]);
    const fork = (source: string, id = pointId) =>
      outcome(admin.forkTopic({ source, name: `${source}-copy`, pointId: id }));
    for (const source of ['erased', 'trimmed', 'absent'])
      expect(await fork(source)).toContain('lacked the permission read');
    expect(await fork('intact')).toBe('done');
    expect(await fork('erased', 'none')).toContain('There is no such restore point');
    const early = () => outcome(admin.forkTopic({ source: 'erased', name: 'early', timeMs }));
    expect(await early()).toMatch(/or a restore point\.$/);
    await world.setAcls(EVERYTHING);
    expect(await early()).toContain('the last one before is');
    expect(await fork('erased')).toBe('done');
  });
});
