import { gauge, type MetricsSource } from '@moldau/base';
import type { NodeConfig } from '../node-config.ts';

/** The series by which rules and dashboards tell a node from other programs that use the same names of metrics. */
export function nodeInfo({ nodeId, roles }: NodeConfig): MetricsSource {
  const labels = { node_id: String(nodeId), roles: [...roles].sort().join(',') };
  return { samples: () => [gauge('moldau_node_info', 'Always 1; the labels describe the node', 1, labels)] };
}
