import type { Acl } from '@moldau/client';
import type { NewLink } from '../../src/index.ts';
import type { MirrorWorld, Site } from './mirror-world.ts';

const EVERYBODY = new Set(['User:ANONYMOUS']);
const OPEN = { export: EVERYBODY, import: EVERYBODY, tlsListeners: new Set(['GRPC', 'KAFKA']) };
export const WORLD = {
  superUsers: { east: [...EVERYBODY], west: [...EVERYBODY] },
  userCopies: { east: OPEN, west: OPEN },
};
const READ = { operation: 'read', resourceType: 'topic', resourceName: 'pay.a' } as const;
export const WIDE = { resourceName: '*' };
export const OF_TEAM = { principal: 'Group:staff' };
export const staff = (user: string) => ({ team: 'staff', user });

export function acl(user: string, more: Partial<Acl> = {}): Acl {
  return { ...READ, patternType: 'literal', principal: `User:${user}`, host: '*', permission: 'allow', ...more };
}

export async function mayRead({ admin }: Site, user: string): Promise<boolean> {
  return (await admin.checkAccess({ ...READ, principal: `User:${user}` })).allowed;
}

let passwordCount = 0;

/** Each password is a new one, because setting the same again changes nothing. */
export function setPassword({ admin }: Site, name: string) {
  return admin.setPassword({ name, password: `secret ${++passwordCount}`, mechanisms: ['scram-sha-256'] });
}

export async function start(world: MirrorWorld, link: Partial<NewLink> = {}): Promise<void> {
  await world.east.admin.createTopics(['pay.a', 'pay.b'].map((name) => ({ name, partitions: 1 })));
  await world.link({ topics: ['pay.*'], ...link });
  world.copier();
  await world.sleep(3_000);
}
