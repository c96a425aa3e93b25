import { assert } from '@moldau/base';
import type { RaftCore } from '../core.ts';
import type { Envelope, SnapshotChunk } from '../messages.ts';
import { type SnapshotMeta, sameSnapshot } from '../snapshot/snapshot-meta.ts';
import { acknowledge, follow } from './follower.ts';

/**
 * The follower's side of a snapshot transfer. The transfer survives a change of leader, and continues if the next
 * leader offers the same bytes.
 *
 *   idle -> writing         a chunk arrived that begins where the last one ended
 *   writing -> idle         the chunk is written, more follow
 *   writing -> installing   the last chunk is written
 *   writing -> none         the log has caught up with the snapshot meanwhile
 *   installing -> none      installed, or damaged: then the transfer starts over
 */
export function onSnapshotChunk(core: RaftCore, { from }: Envelope, chunk: SnapshotChunk): void {
  const role = follow(core, from);
  const { snapshot } = chunk;
  if (core.incoming?.state === 'installing') {
    reportProgress(core);
    return;
  }
  const agrees = hasLastEntry(core, snapshot);
  if (agrees) role.matchedIndex = Math.max(role.matchedIndex, snapshot.index);
  if (agrees || snapshot.index <= core.commitIndex) {
    core.incoming = undefined;
    if (agrees) core.commitTo(snapshot.index);
    acknowledge(core);
    return;
  }
  if (
    core.incoming === undefined ||
    (core.incoming.state === 'idle' && !sameSnapshot(core.incoming.snapshot, snapshot))
  ) {
    core.incoming = { snapshot, receivedBytes: 0, state: 'idle' };
  }
  const { incoming } = core;
  const fits = sameSnapshot(incoming.snapshot, snapshot) && chunk.positionBytes === incoming.receivedBytes;
  if (incoming.state === 'idle' && fits && chunk.bytes.length > 0) {
    const { positionBytes, bytes } = chunk;
    assert(positionBytes + bytes.length <= snapshot.sizeBytes, 'a chunk lies within its snapshot', { positionBytes });
    core.incoming = { ...incoming, state: 'writing' };
    core.outputs.push({ kind: 'writeSnapshot', snapshot, positionBytes, bytes });
  } else reportProgress(core);
}

export function onSnapshotWritten(core: RaftCore, snapshot: SnapshotMeta, endBytes: number): void {
  const { incoming } = core;
  if (incoming?.state !== 'writing' || !sameSnapshot(incoming.snapshot, snapshot)) return;
  // Appends may have arrived during the write. None is accepted once the installation begins.
  const isCovered = hasLastEntry(core, snapshot) || snapshot.index <= core.commitIndex;
  if (isCovered) {
    core.incoming = undefined;
    return;
  }
  const complete = endBytes === snapshot.sizeBytes;
  core.incoming = { snapshot, receivedBytes: endBytes, state: complete ? 'installing' : 'idle' };
  if (complete) core.outputs.push({ kind: 'installSnapshot', snapshot });
  reportProgress(core);
}

/** @param damaged the bytes did not match the checksum, so they must be sent again */
export function onSnapshotInstalled(core: RaftCore, snapshot: SnapshotMeta, damaged: boolean): void {
  assert(core.incoming?.state === 'installing', 'a snapshot is being installed');
  core.incoming = undefined;
  if (damaged) return;
  core.replaceLog(snapshot);
  acknowledge(core);
}

/**
 * Whether the log already has the snapshot's last entry. The entries after it may be acknowledged and must be kept
 * (paper, section 7, rule 6), so the snapshot is not needed.
 */
function hasLastEntry(core: RaftCore, snapshot: SnapshotMeta): boolean {
  return core.log.termAt(snapshot.index) === snapshot.term;
}

function reportProgress(core: RaftCore): void {
  const { role, incoming } = core;
  if (incoming === undefined || role.kind !== 'follower' || role.leader === undefined) return;
  const { snapshot, receivedBytes, state } = incoming;
  core.send(role.leader, { kind: 'snapshotProgress', snapshot, positionBytes: receivedBytes, busy: state !== 'idle' });
}
