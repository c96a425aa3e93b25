import { utf8Decode } from '@moldau/base';
import { WALL_ORIGIN_MS } from '@moldau/sim-host';
import { TestDriver, TopologyError } from '@moldau/streams';
import { hasOutvoted, type Input, merged } from './batch-model.ts';
import type { Case } from './cases.ts';
import { hasForeignKey, joinsComputedTable } from './plan.ts';
import { builderOf, OUTPUT, textTopic } from './topology.ts';
import type { Outcome } from './verdict.ts';

/** Runs a case in the test driver. A call has one topic, so it gets a backlog of several in the order of time. */
export function runInDriver(of: Case): Outcome {
  using driver = new TestDriver(builderOf(of).build(), { partitions: of.partitionCount, wallClockMs: WALL_ORIGIN_MS });
  try {
    for (const action of of.script) {
      if (action.act === 'close' || action.act === 'kill') driver.restart();
      else if (action.act === 'wait' || action.act === 'skip time') driver.advanceWallClock(Math.ceil(action.ms));
      else if (action.act === 'send') {
        for (const inputs of callsOf(of, action.inputs)) {
          const topic = inputs[0]?.topic ?? '';
          const hasTimeInValue = of.sources.some((source) => source.topic === topic && source.hasTimeInValue);
          const records = inputs.map((it) => ({ ...it, timestamp: hasTimeInValue ? undefined : it.timeMs }));
          driver.pipe(textTopic(topic), records);
        }
      }
    }
  } catch (error) {
    if (!(error instanceof TopologyError)) throw error;
    return { outputs: [], letters: [], stops: [String(error)], forgotten: [] };
  }
  const outputs = driver
    .read(OUTPUT)
    .map(({ key, value, timestamp }) => ({ key: key ?? '', value, timeMs: timestamp }));
  const letters = driver.deadLetters.map(({ value }) => (value === null ? '' : utf8Decode(value)));
  // Between calls, a record that a backlog would outvote counts, and the updates before its time are reported as missed.
  const isOvertaking = !of.isLive && joinsComputedTable(of.plan) && hasOutvoted(of.inputs);
  return { outputs, letters: isOvertaking ? [] : letters, stops: [], forgotten: [] };
}

/** The driver merges the partitions of one call. It cannot wait until a time has passed. */
function callsOf(of: Case, inputs: readonly Input[]): (readonly Input[])[] {
  const isOneCall = inputs.length > 0 && inputs.every(({ topic, isPast }) => topic === inputs[0]?.topic && !isPast);
  if (isOneCall) return [inputs.toSorted((left, right) => left.partition - right.partition)];
  return asBacklog(of, inputs).map((input) => [input]);
}

/** A cluster reads a joined table ahead, unless it is computed. */
function asBacklog({ plan, sources }: Case, inputs: readonly Input[]): readonly Input[] {
  if (hasForeignKey(plan)) return merged(inputs);
  const isAhead = ({ topic, isJoined }: Input): boolean =>
    isJoined === true && sources.some((source) => source.topic === topic && source.role === 'table');
  return merged(inputs).toSorted((left, right) => Number(isAhead(right)) - Number(isAhead(left)));
}
