import { deferred, errorNumber } from '@moldau/base';
import { ApiService, JoinGroupResponse, SyncGroupResponse } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { ClassicProtocol } from '../../src/group/classic-protocol.ts';
import { groupSettings } from '../../src/group/group-settings.ts';
import { Ending, throwIfAborted } from '../../src/waiting.ts';

// A coordinator stores a generation only with its assignment, so its successor may use the same number for other members.
test('classic protocol: a leader that has joined again does not send the assignment of its earlier join', async () => {
  const counts = deferred();
  const synced: string[][] = [];
  let other = 'gone';
  const coordinator = {
    async ask(method, request, _codeOf, { signal }) {
      throwIfAborted(signal);
      if (method === ApiService.syncGroup) {
        synced.push(request.assignments.map(({ memberId }) => memberId).sort());
        return SyncGroupResponse.create({});
      }
      if (method === ApiService.groupHeartbeat) return { errorCode: errorNumber('ILLEGAL_GENERATION') };
      const [{ name, metadata }] = request.protocols;
      const members = ['me', other].map((memberId) => ({ memberId, instanceId: '', metadata }));
      return JoinGroupResponse.create({ memberId: 'me', leader: 'me', generation: 4, protocol: name, members });
    },
  };
  const protocol = new ClassicProtocol({
    source: { ports: { clock: { nowMs: () => 0 }, logger: { debug: vi.fn(), info: vi.fn() } } },
    settings: groupSettings({ group: 'g', topics: ['t'] }),
    coordinator,
    topics: { names: ['t'], counts: () => counts.promise, fingerprint: () => '' },
    signal: new Ending(),
  });

  const [firstSync] = await protocol.send(protocol.member.start(0)[0]);
  const late = protocol.send(firstSync);
  await protocol.send({ kind: 'heartbeat' });
  other = 'new';
  const [secondSync] = await protocol.send(protocol.member.tick(1_000)[0]);
  const current = protocol.send(secondSync);
  counts.resolve(new Map([['t', 2]]));

  expect(await late).toEqual([]);
  await current;
  expect(synced).toEqual([['me', 'new']]);
  expect(protocol.member.state).toBe('stable');
});
