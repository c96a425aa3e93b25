/** Measures simulated nodes that share one process, by a snapshot of its heap. */
import { json } from 'node:stream/consumers';
import { getHeapSnapshot } from 'node:v8';

/** Classes of the simulator, behind which lie disks, the bucket and other nodes. */
const OUTSIDE = /^(Sim[A-Z]\w*|Scheduler|Machine|Measured|LogRing|FileImage|Tree|StoreContents|Wire)$/;
/** Every object leads to these, and they lead to everything. */
const GLOBAL = /^system \/ (NativeContext|SourceTextModule)|^global$/;

export interface Memory {
  readonly heapBytes: number;
  readonly bufferBytes: number;
}

interface Snapshot {
  snapshot: { meta: { node_fields: string[]; node_types: [string[]]; edge_types: [string[]] } };
  nodes: number[];
  edges: number[];
  strings: string[];
}

/** Marks a node. The caller must keep it. */
export class Measured {
  readonly name: string;
  readonly node: unknown;

  constructor(name: string, node: unknown) {
    // A flat string, so that the snapshot has its text.
    this.name = Buffer.from(name).toString();
    this.node = node;
  }
}

/** Returns what each {@link Measured} node can reach, without compiled code. */
export async function reachableMemory(): Promise<Record<string, Memory>> {
  const { snapshot, nodes, edges, strings } = (await json(getHeapSnapshot())) as Snapshot;
  const { node_fields: fields, node_types: nodeTypes, edge_types: edgeTypes } = snapshot.meta;
  const field = (at: number, name: string): number => nodes[at + fields.indexOf(name)] ?? 0;
  const typeOf = (at: number): string => nodeTypes[0][field(at, 'type')] ?? '';
  const nameOf = (at: number): string => strings[field(at, 'name')] ?? '';
  const firstEdges = new Map<number, number>();
  for (let at = 0, edge = 0; at < nodes.length; edge += 3 * field(at, 'edge_count'), at += fields.length)
    firstEdges.set(at, edge);
  const edgesOf = (at: number) =>
    Array.from({ length: field(at, 'edge_count') }, (_, index) => {
      const [type = 0, name = 0, to = 0] = edges.slice(
        (firstEdges.get(at) ?? 0) + 3 * index,
        (firstEdges.get(at) ?? 0) + 3 * index + 3,
      );
      return { type: edgeTypes[0][type], name: strings[name], to };
    });

  const measure = (root: number): [string, Memory] => {
    const reached = new Set([root]);
    let [heapBytes, bufferBytes] = [0, 0];
    for (const at of reached) {
      if (GLOBAL.test(nameOf(at))) continue;
      if (typeOf(at) === 'code' || (at !== root && typeOf(at) === 'object' && OUTSIDE.test(nameOf(at)))) continue;
      if (nameOf(at).endsWith('JSArrayBufferData')) bufferBytes += field(at, 'self_size');
      else heapBytes += field(at, 'self_size');
      for (const { type, to } of edgesOf(at)) if (type !== 'weak') reached.add(to);
    }
    const name = edgesOf(root).find((edge) => edge.type === 'property' && edge.name === 'name');
    return [nameOf(name?.to ?? 0), { heapBytes, bufferBytes }];
  };
  const roots = [...firstEdges.keys()].filter((at) => typeOf(at) === 'object' && nameOf(at) === 'Measured');
  return Object.fromEntries(roots.map(measure));
}
