import { WALL_ORIGIN_MS } from '@moldau/sim-host';
import {
  type Command,
  commandsOf,
  commandText,
  concerns,
  type History,
  hasGot,
  holds,
  includes,
  isAlwaysMirrored,
  otherSide,
  overlap,
  rowsOf,
  type Side,
  type Span,
  type Write,
} from '../history.ts';
import { DAY_MS } from '../stage.ts';

/** `status` shows the last report of a copier, and calls it current for 15 s. That report may be of an earlier round. */
export const REPORT_MS = 20_000;

/** A printed number of records, with the numbers that were true while its command ran. */
interface Count {
  readonly command: Command;
  readonly what: string;
  readonly printed: string;
  readonly min: number;
  readonly max: number;
}

/** `3` must be true, `3+` must not be too high, and `unknown` claims nothing. */
export function* countsAreTrue(history: History): Generator<string> {
  for (const { command, what, printed, min, max } of printedCounts(history)) {
    const count = Number.parseInt(printed, 10);
    if (printed === 'unknown' || (count <= max && (count >= min || printed.endsWith('+')))) continue;
    yield `${commandText(command)} has printed ${printed} for ${what}, but there were ${min} to ${max}`;
  }
}

export function* printedCounts(history: History): Generator<Count> {
  const ended = ({ code }: Command): boolean => code !== undefined;
  for (const command of [...commandsOf(history, 'failover'), ...commandsOf(history, 'drill')].filter(ended))
    yield* missingCounts(history, command);
  for (const command of history.commands.filter(({ line }) => line.startsWith('mirror failback')).filter(ended))
    yield* savedCounts(history, command);
  for (const command of commandsOf(history, 'status').filter(({ code }) => code === 0))
    yield* lagCounts(history, command);
}

/** Tables count offsets. A sentence says whether it counts offsets or records. */
function* missingCounts({ writes, markers }: History, command: Command): Generator<Count> {
  const offsets = [...writes, ...markers];
  const rows = rowsOf(command);
  // A drill counts what a forced failover would remove, which the standby has got after its consistent point.
  const [, point] = /consistent point of (\S+)/.exec(command.line.startsWith('mirror drill') ? command.err : '') ?? [];
  const pointMs = point === undefined ? Infinity : (Date.parse(point) - WALL_ORIGIN_MS) % DAY_MS;
  const span = { ...command, startMs: Math.min(pointMs, command.startMs) };
  for (const row of rows) {
    const range = missingIn(command.side, writesOf(offsets, row), span);
    yield {
      command,
      what: `MISSING of ${row['TOPIC']}/${row['PARTITION']}`,
      printed: String(row['MISSING']),
      ...range,
    };
  }
  const [, atLeast, sum, unit] = /(at least )?(\d+) (record|offset)s? missing/.exec(command.err) ?? [];
  if (sum === undefined && command.code !== 0) return;
  const printed = sum === undefined && command.err.includes('unknown') ? 'unknown' : `${sum}${atLeast ? '+' : ''}`;
  const moved = new Set(
    writes.filter((each) => each.side === command.side && each.atMs < command.endMs).map(({ topic }) => topic),
  );
  const isListed = (topic: string): boolean => rows.some((row) => row['TOPIC'] === topic);
  // A topic that has moved alone was counted then.
  const isDue = (topic: string): boolean => isAlwaysMirrored(topic) && concerns(command, topic) && !moved.has(topic);
  const counted = (unit === 'offset' ? offsets : writes).filter(({ topic }) => isListed(topic) || isDue(topic));
  yield { command, what: 'the missing records', printed, ...missingIn(command.side, counted, span) };
}

function* savedCounts({ writes, markers }: History, command: Command): Generator<Count> {
  const { side, startMs, endMs } = command;
  for (const row of rowsOf(command)) {
    const own = writesOf([...writes, ...markers], row).filter(
      ({ offset }) => offset >= Number(row['FROM']) && offset < Number(row['END']),
    );
    const min = own.filter(
      (each) => each.isAcknowledged && holds(side, each, startMs) && !hasGot(otherSide(side), each, endMs),
    ).length;
    const max = own.filter(({ stays }) => stays.some((stay) => stay.side === side && overlap(stay, command))).length;
    yield {
      command,
      what: `the tail of ${row['TOPIC']}/${row['PARTITION']}`,
      printed: String(row['OFFSETS'] ?? row['RECORDS']),
      min,
      max,
    };
  }
  for (const [, printed = '', topic] of command.err.matchAll(/saved (\d+) records? of .*?consume (\S+)/g)) {
    const isSaved = ({ stays }: Write): boolean =>
      stays.some((stay) => stay.side === side && stay.topic === topic && overlap(stay, command));
    // A forced failover aborts an open transaction, which the other cluster may still commit and acknowledge.
    const isAborted = (write: Write): boolean =>
      write.isTransactional &&
      markers.find((each) => isSaved(each) && each.partition === write.partition && each.offset > write.offset)
        ?.isAbort === true;
    const saved = writes.filter((write) => isSaved(write) && !isAborted(write));
    const min = saved.filter(({ isAcknowledged }) => isAcknowledged).length;
    yield { command, what: `the records in ${topic}`, printed, min, max: saved.length };
  }
}

/** A report may also be from before a removal in the source, so the lag has only a lower bound. */
function* lagCounts({ writes }: History, command: Command): Generator<Count> {
  if (command.err.includes('the lag may be larger')) return;
  const reported = { startMs: command.startMs - REPORT_MS, endMs: command.endMs };
  for (const row of rowsOf(command).filter((each) => each['STATE'] !== 'failed-over')) {
    const { min } = missingIn(command.side, writesOf(writes, row), reported);
    yield { command, what: `LAG of ${row['TOPIC']}`, printed: String(row['LAG']), min, max: Infinity };
  }
}

/** Counts the records of the other side that this one lacked all the time, and those that it lacked at some time. */
function missingIn(side: Side, writes: readonly Write[], span: Span): Pick<Count, 'min' | 'max'> {
  const lacked = (write: Write): boolean[] =>
    [span.startMs, ...write.stays.flatMap(({ startMs, endMs }) => [startMs, endMs])]
      .filter((atMs) => includes(span, atMs))
      .map((atMs) => holds(otherSide(side), write, atMs) && !hasGot(side, write, atMs));
  return {
    min: writes.filter((write) => write.isAcknowledged && lacked(write).every(Boolean)).length,
    max: writes.filter((write) => lacked(write).some(Boolean)).length,
  };
}

function writesOf(writes: readonly Write[], row: ReturnType<typeof rowsOf>[number]): Write[] {
  return writes.filter(
    ({ topic, partition }) => topic === row['TOPIC'] && partition === Number(row['PARTITION'] ?? partition),
  );
}
