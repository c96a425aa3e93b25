import { VOTER_SILENT_MS } from '@moldau/admin-plans';
import type { QuorumDescription, QuorumMember } from '@moldau/client';
import { CliError, EXIT, explain } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { describeQuorum } from './cluster.ts';

/** A voter that runs answers three heartbeats in this time. */
const ANSWERING_MS_MAX = 500;

/**
 * Gives the vote of a controller that lost its disk to the same node with its new directory. The quorum changes one
 * voter at a time, so this takes two steps. A second run after the first step only takes the second. The
 * cluster's own repair may take either step first.
 */
export async function replaceVoter(context: Context, { id }: { readonly id: number }): Promise<number> {
  const admin = await context.admin();
  const quorum = await admin.describeQuorum(context.call);
  const lost = quorum.voters.find(({ nodeId }) => nodeId === id);
  if (lost !== undefined && isInPlace(quorum, lost)) {
    context.note(`controller ${id} already votes with directory ${lost.directoryId}: there is nothing to replace`);
    return await describeQuorum(context);
  }
  const { directoryId, address } = successorOf(quorum, id, lost);
  const instead =
    lost === undefined
      ? '. To undo it, use cluster quorum remove'
      : `; its directory ${lost.directoryId} is given up for good, which cannot be undone`;
  if (await context.mayChange(`controller ${id} at ${address} votes with directory ${directoryId}${instead}`)) {
    if (lost !== undefined) {
      const voter = { nodeId: id, directoryId: lost.directoryId, isReplaced: true };
      await admin.removeVoter(voter, context.call).catch((error: unknown) => {
        if (explain(error)?.code !== 'VOTER_NOT_FOUND') throw error;
      });
      context.note(`directory ${lost.directoryId} no longer votes; if the next step fails, run this command again`);
    }
    await admin.addVoter({ nodeId: id, directoryId, address }, context.call).catch(async (error: unknown) => {
      if (explain(error)?.code !== 'DUPLICATE_VOTER') throw error;
      const { voters } = await admin.describeQuorum(context.call);
      if (!voters.some((voter) => voter.directoryId === directoryId)) throw error;
    });
    context.note(`controller ${id} is a voter again`);
  }
  return await describeQuorum(context);
}

/** Whether the voter runs, and any other directory of its node is one that it has replaced. */
function isInPlace({ observers }: QuorumDescription, voter: QuorumMember): boolean {
  const others = observers.filter((each) => each.nodeId === voter.nodeId && silentMs(each) <= VOTER_SILENT_MS);
  return (
    silentMs(voter) <= ANSWERING_MS_MAX &&
    others.every((each) => each.address === voter.address && silentMs(each) > silentMs(voter))
  );
}

/** @throws CliError unless the node follows with a new directory, and the old one is silent */
function successorOf({ observers }: QuorumDescription, id: number, lost: QuorumMember | undefined): QuorumMember {
  // The leader still lists directories that followed a short time ago.
  const [successor] = observers
    .filter((each) => each.nodeId === id && silentMs(each) <= VOTER_SILENT_MS)
    .sort((left, right) => silentMs(left) - silentMs(right));
  if (successor === undefined) {
    throw new CliError('FAILED', `controller ${id} does not follow the quorum with a new directory`, {
      exitCode: EXIT.someFailed,
      hint: 'start it with an empty metadata.log.dir; npx moldau cluster quorum then shows it as an observer',
    });
  }
  // At one address only one process listens: the one that answered last.
  const aliveMs = lost?.address === successor.address ? silentMs(successor) : VOTER_SILENT_MS;
  if (lost === undefined || silentMs(lost) > aliveMs) return successor;
  throw new CliError('FAILED', `controller ${id} still votes with directory ${lost.directoryId} at ${lost.address}`, {
    exitCode: EXIT.someFailed,
    hint: 'if that directory is to be given up, stop its process and try again in a few seconds',
  });
}

function silentMs({ lastContactMs }: QuorumMember): number {
  return lastContactMs < 0 ? Number.POSITIVE_INFINITY : lastContactMs;
}
