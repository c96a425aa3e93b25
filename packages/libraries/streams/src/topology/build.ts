import { present } from '@moldau/base';
import { TopologyError } from '../topology-error.ts';
import { describeSteps, outlineOf } from './describe.ts';
import type { Graph } from './graph.ts';
import { connectedSteps } from './lineage.ts';
import { checkDeclaredPartitions } from './partition-counts.ts';
import { createTask } from './step-task.ts';
import { planTime } from './time-plan.ts';
import type { Subtopology, Topology } from './topology.ts';

/** Splits the steps into subtopologies. @throws TopologyError */
export function buildTopology(graph: Graph, cacheBytesMax: number): Topology {
  const subtopologies: Subtopology[] = [];
  const globals: Subtopology[] = [];
  for (const steps of connectedSteps(graph.steps)) {
    const readers = steps.flatMap((step) => step.source ?? []);
    const sources = readers.map(({ topic }) => topic).sort(byName);
    const sinks = new Map(steps.flatMap(({ sink }) => (sink ? [[`${sink.isInternal} ${sink.name}`, sink]] : [])));
    (readers.some(({ isGlobal }) => isGlobal) ? globals : subtopologies).push({
      name: present(sources[0], 'a source').name,
      sources,
      sinks: [...sinks.values()],
      stores: [...new Set(steps.flatMap((step) => step.stores ?? []))],
      copartitioned: graph.copartitioned.filter((topics) => topics.some((topic) => sources.includes(topic))),
      createTask: (host) => createTask(steps, host, { cacheBytesMax, time }),
    });
  }
  if (subtopologies.length + globals.length === 0) {
    throw new TopologyError('the topology reads no topic: begin with stream() or table()');
  }
  const time = planTime(graph.steps, subtopologies);
  const outline = outlineOf(graph.steps);
  const topology = {
    subtopologies: writersFirst(subtopologies.sort(byName)),
    globals,
    time,
    outputs: [...new Set(graph.steps.flatMap(({ output }) => output ?? []))],
    outline,
    describe: () => describeSteps(outline),
  };
  checkDeclaredPartitions(topology);
  graph.seal();
  return topology;
}

function writersFirst(subtopologies: readonly Subtopology[]): Subtopology[] {
  const seen = new Set<Subtopology>();
  const visit = (reader: Subtopology): Subtopology[] => {
    if (seen.has(reader)) return [];
    seen.add(reader);
    const writers = subtopologies.filter(({ sinks }) =>
      sinks.some((sink) => reader.sources.some((it) => it.name === sink.name && it.isInternal === sink.isInternal)),
    );
    return [...writers.flatMap(visit), reader];
  };
  return subtopologies.flatMap(visit);
}

function byName(left: { readonly name: string }, right: { readonly name: string }): number {
  return left.name < right.name ? -1 : 1;
}
