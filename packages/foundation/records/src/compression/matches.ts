/**
 * Searches one block for repeated sequences, for the compressors of snappy and LZ4. The tables belong to the module, so
 * that a small batch allocates none. No search depends on what an earlier one has left in them.
 */

export const MATCH_BYTES_MIN = 4;
/** Positions, distances and lengths within such a block fit into 16 bits. */
const BLOCK_BYTES_MAX = 64 * 1024;
const HASH_BITS_MAX = 13;

/** For each hash of four bytes, their latest position. */
const latest = new Uint16Array(1 << HASH_BITS_MAX);
/** For each position, the previous one with the same hash. */
const before = new Uint16Array(BLOCK_BYTES_MAX);
const matches = new Uint16Array((3 * BLOCK_BYTES_MAX) / MATCH_BYTES_MIN);

/** Three numbers for each match: its position, its distance, and its length. They are valid until the next search. */
export type Matches = Uint16Array;

/** The limits that a format sets for the matches of a block. */
export interface MatchLimits {
  /** Each match begins before this position, which leaves at least four bytes of the block. */
  readonly startBefore: number;
  /** No match goes beyond this position. */
  readonly end: number;
}

/**
 * Takes the first match at each position.
 *
 * @param patience after each 2^patience positions without a match, the search skips one more byte in each step
 */
export function quickMatches(block: DataView, { startBefore, end }: MatchLimits, patience: number): Matches {
  const shift = clearHashes(block);
  const [table, found] = [latest, matches];
  let count = 0;
  let literal = 0;
  let misses = 1 << patience;
  for (let position = 1; position < startBefore; ) {
    const four = block.getInt32(position, true);
    const hash = hashOf(four, shift);
    const candidate = table[hash] ?? 0;
    table[hash] = position;
    if (block.getInt32(candidate, true) !== four) {
      position += misses++ >>> patience;
      continue;
    }
    const distance = position - candidate;
    const matchEnd = endOfMatch(block, position + 4, distance, end);
    const first = Math.max(literal, distance);
    while (position > first && block.getUint8(position - 1) === block.getUint8(position - 1 - distance)) position--;
    found[count] = position;
    found[count + 1] = distance;
    found[count + 2] = matchEnd - position;
    count += 3;
    position = matchEnd;
    literal = matchEnd;
    misses = 1 << patience;
  }
  return found.subarray(0, count);
}

/** Takes the longest of several matches at each position. */
export function longMatches(block: DataView, { startBefore, end }: MatchLimits, tries: number): Matches {
  const shift = clearHashes(block);
  let count = 0;
  let entered = 0;
  for (let position = 1; position < startBefore; ) {
    for (; entered <= position; entered++) {
      const hash = hashOf(block.getInt32(entered, true), shift);
      before[entered] = latest[hash] ?? 0;
      latest[hash] = entered;
    }
    let distance = 0;
    let longest = 0;
    // Each chain ends at position 0.
    for (let left = tries, candidate = position; left > 0 && candidate > 0 && position + longest < end; left--) {
      candidate = before[candidate] ?? 0;
      // A longer match must also have the same byte at this position.
      if (block.getUint8(candidate + longest) !== block.getUint8(position + longest)) continue;
      const length = endOfMatch(block, position, position - candidate, end) - position;
      if (length <= longest) continue;
      distance = position - candidate;
      longest = length;
    }
    if (longest < MATCH_BYTES_MIN) position++;
    else {
      matches[count++] = position;
      matches[count++] = distance;
      matches[count++] = longest;
      position += longest;
    }
  }
  return matches.subarray(0, count);
}

/** Clears as much of the table as a block of this size uses. Returns the shift for {@link hashOf}. */
function clearHashes(block: DataView): number {
  const shift = Math.max(Math.clz32(block.byteLength), 32 - HASH_BITS_MAX);
  latest.fill(0, 0, 1 << (32 - shift));
  return shift;
}

function hashOf(four: number, shift: number): number {
  return Math.imul(four, 0x9e37_79b1) >>> shift;
}

/** Returns the first position from `start` on whose byte differs from the one `distance` before it, or `end`. */
function endOfMatch(block: DataView, start: number, distance: number, end: number): number {
  let at = start;
  for (; at + 4 <= end; at += 4) {
    const difference = block.getInt32(at) ^ block.getInt32(at - distance);
    if (difference !== 0) return at + (Math.clz32(difference) >>> 3);
  }
  while (at < end && block.getUint8(at) === block.getUint8(at - distance)) at++;
  return at;
}
