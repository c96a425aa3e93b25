import { base64Encode, errorNumber } from '@moldau/base';
import { ApiService, MirroredUsers, MirrorLink, ScramCredentialRecord } from '@moldau/proto';
import { expect, test } from 'vitest';
import { compareClusters, failBack, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';
import { setPassword } from './rights.ts';

const EVERYBODY = new Set(['User:ANONYMOUS']);
const OPEN = { export: EVERYBODY, import: EVERYBODY, tlsListeners: new Set(['GRPC', 'KAFKA']) };
const WORLD = {
  superUsers: { east: ['User:ANONYMOUS'], west: ['User:ANONYMOUS', 'User:root'] },
  userCopies: { east: OPEN, west: OPEN },
};

async function setPasswords(site: Site, ...names: readonly string[]): Promise<void> {
  for (const name of names) await setPassword(site, name);
}

async function keysIn(site: Site): Promise<Record<string, string>> {
  const { credentials } = await site.channel('1', 19100).call(ApiService.exportUsers, { knownDigest: '' }, CALL);
  return Object.fromEntries(credentials.map((each) => [each.user, base64Encode(ScramCredentialRecord.encode(each))]));
}

async function differences(world: MirrorWorld): Promise<string[]> {
  const found = await compareClusters(world.clusters(), (await world.status()).link, CALL);
  return found.filter(({ kind }) => kind === 'users').map(({ message }) => message);
}

test('mirror users: without the flag they are listed, and not copied', () =>
  MirrorWorld.run(WORLD, async (world) => {
    await setPasswords(world.east, 'ann', 'bob');
    await setPasswords(world.west, 'bob');
    await world.link();
    world.copier();
    await world.sleep(6_000);
    expect(await differences(world)).toEqual(['this cluster lacks these users of the source: ann']);
  }));

test('mirror users: follow the source, also back after a failback, except for own users and super users', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const { east, west } = world;
    await setPasswords(east, 'ann', 'bob', 'cyd', 'own', 'root');
    await setPasswords(west, 'own');
    const { own } = await keysIn(west);
    await world.link({ copiesUsers: true });
    world.copier();
    world.copier('copier-2');
    await world.sleep(6_000);
    expect(await keysIn(west)).toEqual({ ...(await keysIn(east)), own, root: undefined });
    expect(await world.problems()).toBe('');
    expect(await differences(world)).toEqual([
      expect.stringMatching(/^own: .* own password/),
      expect.stringMatching(/^root: .* super user/),
    ]);

    await setPasswords(west, 'cyd');
    const { cyd } = await keysIn(west);
    await east.admin.deleteUsers(['bob', 'cyd']);
    await east.admin.setPassword({ name: 'ann', password: 'new', mechanisms: ['scram-sha-512'] });
    await world.failOver(false);
    const before = await keysIn(east);
    expect(await keysIn(west)).toEqual({ ann: before['ann'], cyd, own });
    expect(await west.admin.describeUsers(['ann'])).toEqual(await east.admin.describeUsers(['ann']));

    await setPasswords(west, 'ann');
    const back = world.clusters(west, east);
    await failBack(
      back,
      await planFailback(back, { name: LINK, sourceAddresses: west.kafka, sourceProfile: '' }, CALL),
      CALL,
    );
    world.copier('copier-back', west, east);
    await world.sleep(6_000);
    expect(await keysIn(east)).toEqual({ ...before, ann: (await keysIn(west))['ann'], cyd });
  }));

test.each([
  ['east', 'tlsListeners', 'may not export users: the listener does not require TLS'],
  ['west', 'tlsListeners', 'may not import users: the listener does not require TLS'],
  ['east', 'export', 'users.export.principals'],
  ['west', 'import', 'users.import.principals'],
])('mirror users: a super user is refused if %s lacks %s', (site, lacking, message) =>
  MirrorWorld.run(
    { ...WORLD, userCopies: { ...WORLD.userCopies, [site]: { ...OPEN, [lacking]: new Set() } } },
    (world) => expect(world.link({ copiesUsers: true })).rejects.toThrow(message),
  ),
);

test('mirror users: a bad credential does not hold up the others, and fingerprints keep their form', () =>
  MirrorWorld.run(WORLD, async ({ west }) => {
    const key = new Uint8Array(32);
    const good = {
      mechanism: 'sha-256',
      iterations: 4096,
      salt: Uint8Array.of(1),
      storedKey: key,
      serverKey: key,
      declaredBy: undefined,
    } as const;
    const users = [{ user: 'root' }, { iterations: 1 }, { serverKey: key.subarray(1) }, {}].map((flaw, at) => ({
      user: `u${at}`,
      credentials: [{ ...good, user: `u${at}`, ...flaw }],
      fingerprints: [],
    }));
    const response = await west
      .channel('1', 19100)
      .call(ApiService.importUsers, { users, validateOnly: false, needsPlaceholders: undefined }, CALL);
    const bad = { outcome: { errorCode: errorNumber('UNACCEPTABLE_CREDENTIAL') } };
    expect(response.users).toMatchObject([
      bad,
      bad,
      bad,
      { fingerprints: ['GMRfGJZYHGXCjVqFKv6yt7rT3rWhWWzFe+i/iSExFO0='] },
    ]);
    expect(Object.keys(await keysIn(west))).toEqual(['u3']);
  }));

test('mirror users and schemas: the records of level 17 stay readable', () => {
  expect(MirroredUsers.decode(Buffer.from('0a060a0161120166', 'hex'))).toEqual({
    users: [{ user: 'a', fingerprints: ['f'] }],
  });
  expect(MirrorLink.decode(Buffer.from('c80101d2010173da010174', 'hex'))).toMatchObject({
    copiesUsers: true,
    sourceRegistry: 's',
    targetRegistry: 't',
  });
});
