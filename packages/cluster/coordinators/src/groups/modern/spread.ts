/** The partitions of one topic, and the members that may get them. */
export interface TopicToSpread {
  /** Previous owner of each partition; -1 if it has none that subscribes to the topic. */
  readonly owners: Int32Array;
  /** Subscribed members, in ascending order. */
  readonly subscribers: readonly number[];
  /** Number of partitions of other topics that each member has. */
  readonly loads: Int32Array;
}

/**
 * Returns the new owners of the partitions of one topic. The loads of the subscribers become as equal as this topic
 * permits, and no more partitions move than necessary.
 *
 * The partitions are poured on the loads like water: the lowest members rise to a common level, and the partitions that
 * are left raise some of them by one more. Members that already have that one more keep it. So a spread of its own
 * result changes nothing.
 */
export function spread({ owners, subscribers, loads }: TopicToSpread): Int32Array {
  const owned = new Int32Array(loads.length);
  for (const owner of owners) if (owner >= 0) owned[owner] = at(owned, owner) + 1;
  const { level, left } = levelOf(owners.length, subscribers, loads);
  const room = new Int32Array(loads.length);
  for (const member of subscribers) room[member] = Math.max(0, level - at(loads, member));
  let extra = left;
  for (const keepsOneMore of [true, false]) {
    for (const member of subscribers) {
      if (extra === 0) break;
      const isLow = at(loads, member) <= level && at(room, member) === level - at(loads, member);
      if (!isLow || (keepsOneMore && at(owned, member) <= at(room, member))) continue;
      room[member] = at(room, member) + 1;
      extra--;
    }
  }
  return handOut(owners, subscribers, room);
}

/** Returns the level to which the partitions raise the lowest members, and the number of partitions left above it. */
function levelOf(
  partitions: number,
  subscribers: readonly number[],
  loads: Int32Array,
): { readonly level: number; readonly left: number } {
  let lowest = Number.POSITIVE_INFINITY;
  for (const member of subscribers) lowest = Math.min(lowest, at(loads, member));
  const counts = new Int32Array(partitions + 2);
  for (const member of subscribers) {
    const above = at(loads, member) - lowest;
    if (above < counts.length) counts[above] = at(counts, above) + 1;
  }
  let raised = at(counts, 0);
  let above = 0;
  let left = partitions;
  while (left >= raised) {
    left -= raised;
    above++;
    raised += at(counts, above);
  }
  return { level: lowest + above, left };
}

function handOut(owners: Int32Array, subscribers: readonly number[], room: Int32Array): Int32Array {
  const next = owners.map((owner) => {
    if (owner < 0 || at(room, owner) === 0) return -1;
    room[owner] = at(room, owner) - 1;
    return owner;
  });
  let turn = 0;
  for (let partition = 0; partition < next.length; partition++) {
    if (at(next, partition) >= 0) continue;
    while (at(room, subscribers[turn] ?? 0) === 0) turn++;
    const member = subscribers[turn] ?? 0;
    room[member] = at(room, member) - 1;
    next[partition] = member;
  }
  return next;
}

function at(array: Int32Array, index: number): number {
  return array[index] ?? 0;
}
