/**
 * The mark of a replica that the controller has added by itself. It is part of the incarnation id, so it lasts exactly as
 * long as the replica, and no plan is stored:
 *
 *     9 random characters   "auto-"   reason, 1 letter   the broker that it replaces, 6 digits of base 36   1 random
 *
 * That is still a UUID. One random id in 10^11 has this shape. The start stays random, because a broker tells the
 * folders of two incarnations apart by it.
 */
import { type NodeId, type Random, randomUuid } from '@moldau/base';
import type { ReplicaState } from '../image/partition-state.ts';

const LETTERS = { rebuild: 'r', spread: 'z', relieve: 'd', 'give-back': 'g', balance: 'b', grow: 'n' } as const;
const MARK_AT = 9;
const MARK = /^auto-([a-z])([0-9a-z]{6})/;

export type MoveReason = keyof typeof LETTERS;

export interface MoveMark {
  readonly reason: MoveReason;
  /** 0 for the reason `grow`, which replaces no replica. */
  readonly replacedId: NodeId;
}

export function markedIncarnationId({ reason, replacedId }: MoveMark, random: Random): string {
  const mark = `auto-${LETTERS[reason]}${replacedId.toString(36).padStart(6, '0')}`;
  const id = randomUuid(random);
  return id.slice(0, MARK_AT) + mark + id.slice(MARK_AT + mark.length);
}

/** Returns undefined for a replica that a client has asked for. */
export function moveMarkOf({ incarnationId }: ReplicaState): MoveMark | undefined {
  const found = MARK.exec(incarnationId.slice(MARK_AT));
  if (found === null) return undefined;
  const reason = (Object.keys(LETTERS) as MoveReason[]).find((each) => LETTERS[each] === found[1]);
  return reason && { reason, replacedId: Number.parseInt(found[2] ?? '', 36) };
}
