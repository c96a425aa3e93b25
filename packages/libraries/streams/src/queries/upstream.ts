import { present } from '@moldau/base';
import type { TopicRef } from '../task/topic-ref.ts';
import type { StepOutline, Topology } from '../topology/topology.ts';

/** A source on the way to a store. */
export interface Hop {
  readonly source: TopicRef;
  readonly isGlobal: boolean;
  /** The sources whose records the topology passes on to this one. Where topics form a circle, it is cut. */
  readonly feeders: readonly Hop[];
}

/**
 * Returns the sources from which the steps of a store get their records; without a store, all sources. It follows steps
 * and not subtopologies, because those of a foreign-key join feed one another.
 */
export function hopsOf(topology: Topology, store?: string): readonly Hop[] {
  const steps = present(topology.outline, 'the steps of the topology');
  const sourcesBefore = (last: readonly StepOutline[]): TopicRef[] => {
    const found = new Set(last);
    for (const step of found) for (const input of step.inputs) found.add(present(steps[input], 'a step'));
    return [...found].flatMap(({ source }) => source ?? []);
  };
  /** undefined while its feeders are visited. */
  const hops = new Map<TopicRef, Hop | undefined>();
  const visit = (source: TopicRef): Hop | [] => {
    if (!hops.has(source)) {
      hops.set(source, undefined);
      const writers = steps.filter(({ sink }) => sink?.name === source.name && sink.isInternal === source.isInternal);
      const isGlobal = topology.globals.some(({ sources }) => sources.includes(source));
      hops.set(source, { source, isGlobal, feeders: sourcesBefore(writers).flatMap(visit) });
    }
    return hops.get(source) ?? [];
  };
  if (store === undefined) return sourcesBefore(steps).flatMap(visit);
  const global = topology.globals.find(({ stores }) => stores.some(({ name }) => name === store));
  return (global?.sources ?? sourcesBefore(steps.filter(({ stores }) => stores.includes(store)))).flatMap(visit);
}

/** Returns these hops and all before them. */
export function withFeeders(last: readonly Hop[]): Hop[] {
  const found = new Set(last);
  for (const hop of found) for (const feeder of hop.feeders) found.add(feeder);
  return [...found];
}
