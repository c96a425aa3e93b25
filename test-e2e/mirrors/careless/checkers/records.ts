import { type History, includes, writeText } from '../history.ts';

/** At each moment, one of the sides has each acknowledged record, in its topic or in a saved one. */
export function* noRecordVanishes({ writes }: History): Generator<string> {
  for (const write of writes.filter(({ isAcknowledged }) => isAcknowledged)) {
    const last = write.stays.find(({ endMs }) => !write.stays.some((other) => includes(other, endMs)));
    if (last !== undefined)
      yield `${last.side} has removed the last copy of ${writeText(write)} at ${Math.round(last.endMs)} ms`;
  }
}
