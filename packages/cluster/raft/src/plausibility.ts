import type { RaftCore } from './core.ts';
import type { Append, Message } from './messages.ts';

/**
 * Whether a correct replica could have sent this message. Peers are not authenticated yet: an invented message must
 * neither fail an assertion of this process nor count. Two leaders in one term cannot be detected from a single
 * message. The assertion in roles/follower.ts handles them, because continuing would mean choosing between two
 * histories.
 */
export function isPlausible(core: RaftCore, { from, term, body }: Message): boolean {
  if (core.isSelf(from)) return false;
  switch (body.kind) {
    case 'append':
      return isPieceOfLog(body, term);
    case 'snapshotChunk':
      return body.positionBytes + body.bytes.length <= body.snapshot.sizeBytes && body.snapshot.term <= term;
    case 'appendAccepted': {
      const { role, log } = core;
      // Claims from another term are not processed further.
      if (role.kind !== 'leader' || term !== core.term) return true;
      return body.matchIndex <= log.lastIndex && body.confirmRound <= role.confirmRound;
    }
    default:
      return true;
  }
}

/** Whether indexes are consecutive, terms do not decrease, and no term exceeds the leader's. */
function isPieceOfLog({ prevIndex, prevTerm, entries }: Append, term: number): boolean {
  let before = { index: prevIndex, term: prevTerm };
  for (const entry of entries) {
    if (entry.index !== before.index + 1 || entry.term < before.term) return false;
    before = entry;
  }
  return before.term <= term;
}
