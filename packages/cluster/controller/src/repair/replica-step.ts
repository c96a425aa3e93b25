/**
 * One step of everything that the controller moves by itself. It depends only on its input, and the marks of the replicas
 * tell which moves are its own. So another controller continues where this one ended.
 */
import { NO_ERROR, type NodeId, present } from '@moldau/base';
import { aboutBroker, markedIncarnationId, type PartitionState, problemOf } from '@moldau/metadata';
import type { ClusterProblem, MetadataRecord } from '@moldau/proto';
import type { DecisionContext } from '../managers/decision.ts';
import { alterPartitionReassignments } from '../managers/reassignments.ts';
import { type BalanceStep, balanceStep } from './balance-step.ts';
import { brakeOf } from './brakes.ts';
import { type Copies, followOwnMoves, noCopies, ownAdditions } from './own-moves.ts';
import { rebuildReplicas } from './rebuild-replicas.ts';
import { relieveDisks } from './relieve-disks.ts';
import { RepairFacts, type StepInput, targetIdsOf } from './repair-facts.ts';
import { RepairPlan } from './repair-plan.ts';
import { addReplicas, giveBack, spreadOverZones } from './restore-placement.ts';

export interface ReplicaStep {
  /** No two change the same partition. */
  readonly batches: readonly { readonly records: readonly MetadataRecord[]; readonly cause: string }[];
  readonly problems: readonly ClusterProblem[];
  readonly balance: BalanceStep;
  readonly copies: Copies;
  /** Whether the result depends on reports of space. */
  readonly needsSpace: boolean;
  /** Until this time in Unix ms, the same input gives the same result. */
  readonly wakeMs: number;
  readonly partitionCount: number;
}

export function replicaStep(input: StepInput, context: DecisionContext): ReplicaStep {
  const facts = new RepairFacts(input);
  const plan = new RepairPlan(facts);
  let copies = noCopies();
  let isGivingBack = false;
  if (input.mode !== 'off') {
    const brake = brakeOf(input.image);
    copies = followOwnMoves(plan);
    rebuildReplicas(plan, brake);
    addReplicas(plan, brake);
    spreadOverZones(plan, brake);
    relieveDisks(plan, brake);
    isGivingBack = giveBack(plan, brake);
  }
  const balance = balanceStep(plan, { isRepairing: isGivingBack || plan.moves.size > 0 });
  const throttle = balance.state === 'starting' ? [balance.throttle] : [];
  const batches = batchesOf(plan, context).map((each) => ({ ...each, records: [...throttle, ...each.records] }));
  const replaced = [...input.image.brokers.keys()].filter((id) => facts.isReplaced(id));
  const problems = [...plan.problems, ...replaced.map(replacedNote)];
  const { needsSpace, wakeMs, partitions } = facts;
  return { batches, problems, balance, copies, needsSpace, wakeMs, partitionCount: partitions.length };
}

function batchesOf(plan: RepairPlan, context: DecisionContext): ReplicaStep['batches'] {
  const { facts, moves } = plan;
  const incarnationIdOf = (state: PartitionState, brokerId: NodeId): string => {
    const { task, brokerIds: after = [] } = present(moves.get(state), 'the move of a partition');
    if (task.reason === 'grow') return markedIncarnationId({ reason: 'grow', replacedId: 0 }, context.random);
    const before = targetIdsOf(state);
    const at = after.filter((id) => !before.includes(id)).indexOf(brokerId);
    const replacedId = present(before.filter((id) => !after.includes(id))[at], 'a replica that a move replaces');
    // A replica that takes over from a failed target continues its move.
    const failed = ownAdditions(state).find((each) => each.brokerId === replacedId);
    return markedIncarnationId(failed ?? { reason: task.reason, replacedId }, context.random);
  };
  const own = { ...context, incarnationIdOf, keepsUnregistered: true };
  return [...Map.groupBy([...moves.values()], ({ cause }) => cause)]
    .map(([cause, alike]) => {
      const reassignments = alike.map(({ state, brokerIds }) => ({
        topic: facts.topicOf(state),
        partition: state.partition,
        replicas: brokerIds && { brokerIds },
      }));
      const request = { reassignments, allowReplicationFactorChange: true };
      const { records, respond } = alterPartitionReassignments(facts.image, request, own);
      const { outcomes } = respond(facts.image.offset);
      for (const [index, { state, task }] of alike.entries())
        if (outcomes[index]?.errorCode !== NO_ERROR) plan.held(task, state, 'rejected');
      return { cause, records };
    })
    .filter(({ records }) => records.length > 0);
}

function replacedNote(brokerId: NodeId): ClusterProblem {
  return problemOf('broker-replaced', {
    ...aboutBroker(brokerId),
    summary: `broker ${brokerId} is down, and all replicas are on other brokers`,
    nextStep: `start it, with its disk or an empty one, or unregister it with \`moldau broker remove ${brokerId}\``,
  });
}
