/** The headers with which a call names the cluster and the node that it is meant for. */
import type { Metadata } from '@grpc/grpc-js';
import { misdirection, type NodeIdentity, type RpcCloseReason, type RpcListenOptions } from '@moldau/base';

/** Percent-encoded. */
const CLUSTER_HEADER = 'moldau-cluster-id';
const NODE_HEADER = 'moldau-node-id';

export function setExpectedNode(metadata: Metadata, { clusterId, nodeId }: NodeIdentity): void {
  if (clusterId !== undefined) metadata.set(CLUSTER_HEADER, encodeURIComponent(clusterId));
  if (nodeId !== undefined) metadata.set(NODE_HEADER, String(nodeId));
}

export function misdirectionOf(metadata: Metadata, identity: RpcListenOptions['identity']): RpcCloseReason | undefined {
  if (identity === undefined) return undefined;
  const { clusterId, nodeId } = identity();
  const [node] = metadata.get(NODE_HEADER);
  return misdirection({
    expected: {
      clusterId: metadata.get(CLUSTER_HEADER)[0]?.toString(),
      nodeId: node === undefined ? undefined : Number(node),
    },
    actual: { clusterId: clusterId && encodeURIComponent(clusterId), nodeId },
  });
}
