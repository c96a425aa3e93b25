import { present } from '@moldau/base';
import type { fetch, RequestOf } from '@moldau/kafka-protocol';
import { EMPTY_IMAGE } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { FetchSessions } from '../../src/kafka/fetch-sessions.ts';
import { BrokerWorld } from '../support/broker-world.ts';

const CONDITIONS = { image: EMPTY_IMAGE, isConfirmed: true, isCommittedOnly: false, rackId: '' };

test('fetch sessions: another principal can neither use nor close a session', () => {
  const { clock, random } = new BrokerWorld('sessions').client;
  const sessions = new FetchSessions(clock, random);
  const topics = [{ topic: 'orders', partitions: [{ partition: 0 }] }];
  const open = (principal: string, sessionId: number, sessionEpoch: number) => {
    const request: unknown = { sessionId, sessionEpoch, topics, forgottenTopicsData: [] };
    return sessions.open(request as RequestOf<typeof fetch>, 12, principal, CONDITIONS);
  };
  const first = open('User:ann', 0, 0);
  const sessionId = first.kind === 'full' ? (first.session?.sessionId ?? 0) : 0;
  expect(open('User:bob', sessionId, 1)).toEqual({ kind: 'rejected', code: 'FETCH_SESSION_ID_NOT_FOUND' });
  open('User:bob', sessionId, -1);
  expect(open('User:ann', sessionId, 1).kind).toBe('incremental');
});

test('fetch sessions: epoch 1 follows the highest epoch', () => {
  const { clock, random } = new BrokerWorld('sessions').client;
  const sessions = new FetchSessions(clock, random);
  const topics = [{ topic: 'orders', partitions: [{ partition: 0 }] }];
  const open = (sessionId: number, sessionEpoch: number) => {
    const request: unknown = { sessionId, sessionEpoch, topics, forgottenTopicsData: [] };
    return sessions.open(request as RequestOf<typeof fetch>, 12, 'User:ann', CONDITIONS);
  };
  const first = open(0, 0);
  const session = present(first.kind === 'full' ? first.session : undefined, 'a new session');
  session.epoch = 2 ** 31 - 2;
  for (const epoch of [2 ** 31 - 2, 2 ** 31 - 1, 1, 2]) expect(open(session.sessionId, epoch).kind).toBe('incremental');
});
