import { utf8Decode } from '@moldau/base';
import { WALL_ORIGIN_MS } from '@moldau/sim-host';
import { TestDriver, TopologyError } from '@moldau/streams';
import { type Input, merged } from './batch-model.ts';
import type { Case } from './cases.ts';
import { hasForeignKey } from './plan.ts';
import { builderOf, OUTPUT, textTopic } from './topology.ts';
import type { Outcome } from './verdict.ts';

/** Runs a case in the test driver. It processes each record at once, so it gets a backlog in the order of time. */
export function runInDriver(of: Case): Outcome {
  using driver = new TestDriver(builderOf(of).build(), { partitions: of.partitionCount, wallClockMs: WALL_ORIGIN_MS });
  try {
    for (const action of of.script) {
      if (action.act === 'close' || action.act === 'kill') driver.restart();
      else if (action.act === 'wait' || action.act === 'skip time') driver.advanceWallClock(Math.ceil(action.ms));
      else if (action.act === 'send') {
        for (const { topic, key, value, partition, timeMs } of of.isLive
          ? action.inputs
          : asBacklog(of, action.inputs)) {
          const hasTimeInValue = of.sources.some((source) => source.topic === topic && source.hasTimeInValue);
          driver.pipe(textTopic(topic), { key, value, partition, timestamp: hasTimeInValue ? undefined : timeMs });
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
  return { outputs, letters, stops: [], forgotten: [] };
}

/** A cluster reads a joined table ahead, unless it is computed. */
function asBacklog({ plan, sources }: Case, inputs: readonly Input[]): readonly Input[] {
  if (hasForeignKey(plan)) return merged(inputs);
  const isAhead = ({ topic, isJoined }: Input): boolean =>
    isJoined === true && sources.some((source) => source.topic === topic && source.role === 'table');
  return merged(inputs).toSorted((left, right) => Number(isAhead(right)) - Number(isAhead(left)));
}
