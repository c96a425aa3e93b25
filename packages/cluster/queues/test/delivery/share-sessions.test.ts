import { expect, test } from 'vitest';
import { ShareSessions } from '../../src/delivery/share-sessions.ts';

test('share sessions: epoch 1 follows the highest epoch', () => {
  const sessions = new ShareSessions(1, () => undefined);
  const request = { groupId: 'g', memberId: 'm', added: [], forgotten: [], whenDisconnected: () => () => undefined };
  const first = sessions.fetch({ ...request, epoch: 0 });
  if (first.kind !== 'open') throw new Error('the session is rejected');
  first.session.epoch = 2 ** 31 - 2;
  for (const epoch of [2 ** 31 - 2, 2 ** 31 - 1, 1, 2]) expect(sessions.fetch({ ...request, epoch }).kind).toBe('open');
});
