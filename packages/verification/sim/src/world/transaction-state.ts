import { topicByName } from '@moldau/metadata';
import { newestImage } from '../checkers/partition-state.ts';
import { partitionKey } from '../ghost/partition-key.ts';
import type { TransactionStep } from '../ghost/transaction-history.ts';
import { LEDGER_TOPIC, TRANSACTIONS_TOPIC } from './observe/transaction-ghosts.ts';
import type { World } from './world.ts';

const ENDED = ['Empty', 'CompleteCommit', 'CompleteAbort'];

/** Returns whether all transactions can end: every partition that they need must have a leader. */
export function areTransactionsPromised(world: World): boolean {
  return keysOf(world, TRANSACTIONS_TOPIC, LEDGER_TOPIC).every((key) => world.ghost.promised(key) !== undefined);
}

/** Returns what keeps transactions open, at their coordinators and in partitions; empty if all have ended. */
export function openTransactions(world: World): string[] {
  if (!areTransactionsPromised(world)) return [];
  const found: string[] = [];
  const coordinated = new Set<number>();
  for (const { node } of world.brokers.values()) {
    for (const { partition, answers, transactions } of node?.transactions.inspect() ?? []) {
      if (!answers) continue;
      coordinated.add(partition);
      for (const [transactionalId, { state }] of transactions) {
        if (!ENDED.includes(state)) found.push(`${transactionalId} is in ${state}`);
      }
    }
  }
  for (const index of keysOf(world, TRANSACTIONS_TOPIC).keys()) {
    if (!coordinated.has(index)) found.push(`no broker coordinates partition ${index} of ${TRANSACTIONS_TOPIC}`);
  }
  const inLedger = new Set(keysOf(world, LEDGER_TOPIC));
  for (const { brokerId, replicas } of world.watch.observation.brokers) {
    for (const { key, lastStableOffset, highWatermark } of replicas) {
      if (inLedger.has(key) && lastStableOffset < highWatermark)
        found.push(`broker ${brokerId}: ${key} is stable up to ${lastStableOffset} of ${highWatermark}`);
    }
  }
  return found;
}

/** Returns the differences between what the coordinators hold in memory and a replay of their logs. */
export function forgottenTransactions(world: World): string[] {
  if (!areTransactionsPromised(world)) return [];
  const last = new Map<string, TransactionStep>();
  for (const event of world.ghost.transactions.events)
    if (event.kind === 'step') last.set(event.transactionalId, event);
  const known = new Map<string, string>();
  for (const { node } of world.brokers.values()) {
    for (const { answers, transactions } of node?.transactions.inspect() ?? []) {
      if (!answers) continue;
      for (const [transactionalId, transaction] of transactions) known.set(transactionalId, describe(transaction));
    }
  }
  const names = new Set([...last.keys(), ...known.keys()]);
  return [...names].flatMap((name) => {
    const step = last.get(name);
    const [replayed, held] = [step && describe(step), known.get(name)];
    return replayed === held ? [] : [`${name}: the coordinator has ${held}, its log has ${replayed}`];
  });
}

function describe(state: Pick<TransactionStep, 'state' | 'producerId' | 'producerEpoch'>): string {
  return `${state.state} of producer ${state.producerId} epoch ${state.producerEpoch}`;
}

function keysOf(world: World, ...topics: readonly string[]): string[] {
  const image = newestImage(world.watch.observation);
  return topics.flatMap((name) => {
    const topic = image && topicByName(image, name);
    return (topic?.partitions ?? []).map(({ partition }) => partitionKey(topic?.topicId ?? '', partition));
  });
}
