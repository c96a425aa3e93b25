import { type RunOptions, runTopology } from '../node/run.ts';
import type { Application } from '../runtime/application.ts';
import { type GlobalTable, globalTable, latestValues } from '../steps/tables.ts';
import { byKey, keepValued, readTopic, type SourceOptions } from '../steps/topics.ts';
import { buildTopology } from '../topology/build.ts';
import { describeSteps, outlineOf } from '../topology/describe.ts';
import { Graph } from '../topology/graph.ts';
import { type SourceTopic, sourceOf } from '../topology/topic.ts';
import type { Topology } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import type { StoreOptions } from './aggregations.ts';
import { Stream, streamOf } from './stream.ts';
import { Table } from './table.ts';

export interface BuilderOptions {
  /** Estimated memory in bytes for the decoded state of each task. Default 32 MiB; 0 writes after each record. */
  readonly cacheBytesMax?: number | undefined;
}

/** Collects the steps of a topology. Its methods throw a `TopologyError` that says what to change. */
export class Builder {
  readonly #graph = new Graph();
  readonly #cacheBytesMax: number;

  constructor({ cacheBytesMax = 32 * 2 ** 20 }: BuilderOptions = {}) {
    if (!(Number.isSafeInteger(cacheBytesMax) && cacheBytesMax >= 0)) {
      throw new TopologyError(`cacheBytesMax must be a whole number of at least 0, not ${cacheBytesMax}`);
    }
    this.#cacheBytesMax = cacheBytesMax;
  }

  /** Reads a topic as a stream. Tombstones are dropped and counted, unless `tombstones` is true. */
  stream<K, V>(
    from: SourceTopic<K, V>,
    options?: SourceOptions<K, V> & { readonly tombstones?: false },
  ): Stream<K | null, V>;
  stream<K, V>(
    from: SourceTopic<K, V>,
    options: SourceOptions<K, V> & { readonly tombstones: boolean },
  ): Stream<K | null, V | null>;
  stream<K, V>(
    from: SourceTopic<K, V>,
    { timestamp, partitioner, tombstones }: SourceOptions<K, V> & { readonly tombstones?: boolean } = {},
  ): Stream<K | null, V | null> {
    const flow = readTopic(
      this.#graph,
      { ...sourceOf(from), partitioner, needsTombstones: tombstones === true },
      { kind: 'stream', timestamp },
    );
    return new Stream<K | null, V | null>(tombstones ? flow : keepValued(flow, from.name));
  }

  /** Reads a topic as a table. The default name of its store is that of the topic. */
  table<K, V>(from: SourceTopic<K, V>, options: SourceOptions<K, V> & StoreOptions = {}): Table<K, V> {
    const { store = from.name, timestamp, partitioner } = options;
    const rows = byKey(
      readTopic(this.#graph, { ...sourceOf(from), partitioner, needsTombstones: true }, { kind: 'table', timestamp }),
      store,
    );
    return new Table<K, V>(latestValues(rows, 'materialize', store), streamOf);
  }

  /** Reads all partitions of a topic in every instance, so that a stream can join it by any key. */
  globalTable<K, V>(from: SourceTopic<K, V>, { store = from.name }: StoreOptions = {}): GlobalTable<K, V> {
    return globalTable(this.#graph, sourceOf(from), store);
  }

  /** Draws the topology as a Mermaid flowchart. */
  describe(): string {
    return describeSteps(outlineOf(this.#graph.steps));
  }

  /** Returns the topology. No step can be added afterwards. */
  build(): Topology {
    return buildTopology(this.#graph, this.#cacheBytesMax);
  }

  /** Builds the topology, and runs it as one instance of an application: see {@link runTopology}. */
  async run(options: RunOptions): Promise<Application> {
    return await runTopology(this.build(), options);
  }
}

/** Begins a topology. */
export function streams(options?: BuilderOptions): Builder {
  return new Builder(options);
}
