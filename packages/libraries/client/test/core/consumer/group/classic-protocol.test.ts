import { errorNumber, present } from '@moldau/base';
import {
  ApiService,
  type JoinGroupRequest,
  JoinGroupResponse,
  type SyncGroupRequest,
  SyncGroupResponse,
} from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { LinkedAbortController, throwIfAborted } from '../../../../src/core/base/waiting.ts';
import type { CoordinatorOptions } from '../../../../src/core/cluster/coordinator/coordinator.ts';
import { ClassicProtocol } from '../../../../src/core/consumer/group/classic-protocol.ts';
import type { MemberEffect } from '../../../../src/core/consumer/group/group-member.ts';
import { groupSettings } from '../../../../src/core/consumer/group/group-settings.ts';
import type { MemberRequest, ProtocolParts } from '../../../../src/core/consumer/group/member-protocol.ts';

// A coordinator stores a generation only with its assignment, so its successor may use the same number for other members.
test('classic protocol: a leader that has joined again does not send the assignment of its earlier join', async () => {
  const counts = Promise.withResolvers<ReadonlyMap<string, number>>();
  const synced: string[][] = [];
  let other = 'gone';
  const coordinator = {
    async ask(
      method: unknown,
      request: JoinGroupRequest & SyncGroupRequest,
      _: unknown,
      { signal }: CoordinatorOptions,
    ) {
      throwIfAborted(signal);
      if (method === ApiService.syncGroup) {
        synced.push(request.assignments.map(({ memberId }) => memberId).sort());
        return SyncGroupResponse.create({});
      }
      if (method === ApiService.groupHeartbeat) return { errorCode: errorNumber('ILLEGAL_GENERATION') };
      const { name, metadata } = present(request.protocols[0], 'a protocol');
      const members = ['me', other].map((memberId) => ({ memberId, instanceId: '', metadata }));
      return JoinGroupResponse.create({ memberId: 'me', leader: 'me', generation: 4, protocol: name, members });
    },
  };
  const protocol = new ClassicProtocol({
    source: { ports: { clock: { nowMs: () => 0 }, logger: { debug: vi.fn(), info: vi.fn() } } },
    settings: groupSettings({ group: 'g', topics: ['t'] }),
    coordinator,
    topics: { names: ['t'], counts: () => counts.promise, fingerprint: () => '' },
    signal: new LinkedAbortController(),
  } as unknown as ProtocolParts);
  const send = ([request]: readonly MemberEffect[]) => protocol.send(request as MemberRequest);

  const late = send(await send(protocol.member.start(0)));
  await send([{ kind: 'heartbeat' }]);
  other = 'new';
  const current = send(await send(protocol.member.tick(1_000)));
  counts.resolve(new Map([['t', 2]]));

  expect(await late).toEqual([]);
  await current;
  expect(synced).toEqual([['me', 'new']]);
  expect(protocol.member.state).toBe('stable');
});
