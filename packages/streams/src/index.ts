export type { Topology } from './topology/topology.ts';
