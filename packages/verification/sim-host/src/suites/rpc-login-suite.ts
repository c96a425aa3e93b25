import { type Authenticate, RpcError, sleep, streamHandler, unaryHandler } from '@moldau/base';
import { expect, test } from 'vitest';
import { ASK, CALL_OPTIONS, EventRecorder, end, failure, type RpcWorld, type Served, TALK } from './rpc-toys.ts';
import { within } from './suite-world.ts';

const LOGIN_MS = 20;
const REJECTION = { code: 'unauthenticated', message: 'wrong password ě' } as const;

/** Starts a server that accepts the logins `ann`, `expired` and `revoked`. `handled` has the principals that reached a handler. */
async function serveLogins(
  world: RpcWorld,
  authorization: (() => Promise<string>) | undefined,
): Promise<Served & { readonly handled: string[] }> {
  const handled: string[] = [];
  const authenticate: Authenticate = async (call) => {
    await sleep(world.timers, LOGIN_MS);
    if (call.authorization === 'ann') return { principal: 'User:ann', isToken: true, tokenTeams: ['ops'] };
    if (call.authorization === 'expired') return { principal: 'User:old', expiresAtMs: 0 };
    const whenRevoked = (revoke: () => void): (() => void) => {
      const timer = world.timers.after(LOGIN_MS, revoke);
      return () => timer.cancel();
    };
    if (call.authorization === 'revoked') return { principal: 'User:old', whenRevoked };
    throw new RpcError(REJECTION);
  };
  const handlers = [
    unaryHandler(ASK, async (_, { principal, isNode, isToken, tokenTeams }) => {
      handled.push(principal);
      return { text: `node ${isNode}, token ${isToken}, teams ${tokenTeams}` };
    }),
    streamHandler(TALK, (stream, { principal }) => {
      handled.push(principal);
      return new EventRecorder((message) => stream.send(message));
    }),
  ];
  const listener = await world.server.listen({ address: world.address, listener: 'toys', handlers, authenticate });
  const channel = world.client.connect(listener.address, { purpose: 'test', clientId: 'test', authorization });
  return { listener, channel, handled };
}

export function loginSuite(make: () => Promise<RpcWorld>): void {
  test('handlers get the login, and the messages that were sent before it', () =>
    within(make, async (world) => {
      const served = await serveLogins(world, () => sleep(world.timers, LOGIN_MS).then(() => 'ann'));
      const ear = new EventRecorder();
      const stream = served.channel.open(TALK, ear);
      for (const text of ['a', 'b', 'c']) stream.send({ text });
      await ear.until(() => ear.heard.length === 3);
      expect(ear.heard).toEqual(['a', 'b', 'c']);
      expect(await served.channel.call(ASK, { text: '' }, CALL_OPTIONS)).toEqual({
        text: 'node false, token true, teams ops',
      });
      expect(served.handled).toEqual(['User:ann', 'User:ann']);
      await end(served);
    }));

  const busy = { code: 'overloaded', message: 'try <later>' } as const;
  test.each([
    ['a wrong login', () => Promise.resolve('bob'), REJECTION],
    ['no login', undefined, REJECTION],
    ['credentials that fail with a reason', () => Promise.reject(new RpcError(busy)), busy],
    [
      'credentials that fail',
      () => Promise.reject(new Error('no file')),
      { code: 'unauthenticated', message: 'the credentials are not available: no file' },
    ],
  ])('a call with %s reaches no handler', (_, authorization, reason) =>
    within(make, async (world) => {
      const served = await serveLogins(world, authorization);
      expect(await failure(served.channel.call(ASK, { text: '' }, CALL_OPTIONS))).toMatchObject(reason);
      const ear = new EventRecorder();
      served.channel.open(TALK, ear).send({ text: 'a' });
      expect(await ear.closed()).toEqual(reason);
      expect(served.handled).toEqual([]);
      await end(served);
    }),
  );

  test.each(['expired', 'revoked'])('a stream closes when its login is %s', (login) =>
    within(make, async (world) => {
      const served = await serveLogins(world, () => Promise.resolve(login));
      const ear = new EventRecorder();
      served.channel.open(TALK, ear);
      expect(await ear.closed()).toEqual({ code: 'broken', message: 'the login has expired' });
      await end(served);
    }),
  );
}
