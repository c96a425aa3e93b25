import { ApiService, WorkReport } from '@moldau/proto';
import { expect, test } from 'vitest';
import { AclWorld, allow, EVERYTHING } from './acl-world.ts';

test.each([
  ['connector', allow('describe-configs', 'cluster')],
  ['application', allow('describe', 'group', 'work')],
  ['mirror', allow('read', 'topic', '__mirrors')],
])('permissions: series of the scope %s need the right of its reports', async (scope, right) => {
  const world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  const reports = [WorkReport.create({ name: 'work', lag: 5 })];
  await world.call(ApiService.sendReports, { kind: scope, owner: 'work', instance: 'one', reports });
  await world.run(3_000);
  const names = async () => (await world.call(ApiService.describeSeries, { scope })).names;
  await world.setAcls([right]);
  expect(await names()).toEqual([{ name: 'work', topic: '' }]);
  await world.setAcls([...EVERYTHING, { ...right, permission: 'deny' }]);
  expect(await names()).toEqual([]);
});
