import type { GroupEvent } from '../../ghost/group-history.ts';
import { isOlder } from './generation-order.ts';

interface Told {
  readonly index: number;
  readonly generation: number;
}

/** The newest generation of each group of which a member has received an assignment, by event index. */
export class AssignedGenerations {
  readonly #byGroup = new Map<string, Told[]>();

  note(index: number, event: GroupEvent): void {
    if (event.kind !== 'assigned') return;
    const told = this.#byGroup.get(event.group) ?? [];
    this.#byGroup.set(event.group, told);
    if (isOlder(told.at(-1)?.generation ?? 0, event.generation)) told.push({ index, generation: event.generation });
  }

  /** Returns the newest generation known before event `index`; 0 if there is none. */
  before(group: string, index: number): number {
    return this.#byGroup.get(group)?.findLast((told) => told.index < index)?.generation ?? 0;
  }
}
