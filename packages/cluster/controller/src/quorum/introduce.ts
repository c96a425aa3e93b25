import { type NodeId, type Ports, RequestError, RpcError } from '@moldau/base';
import { QuorumService } from '@moldau/proto';
import type { Introduction, VoterAddress } from './formation.ts';

const ASK_TIMEOUT_MS = 1000;
/** For a node that runs but has missed that time: a new connection takes a slow node longer. */
export const SLOW_ASK_TIMEOUT_MS = 3000;

/**
 * Asks the node at this address for its state. Returns undefined when it is down, not ready, or another node than
 * expected.
 */
export async function fetchIntroduction(
  ports: Pick<Ports, 'rpc'>,
  self: { readonly nodeId: NodeId },
  { nodeId, address }: VoterAddress,
  timeoutMs: number = ASK_TIMEOUT_MS,
): Promise<Introduction | undefined> {
  const channel = ports.rpc.connect(address, { purpose: 'formation', clientId: `controller-${self.nodeId}` });
  try {
    const request = { nodeId: self.nodeId };
    const response = await channel.call(QuorumService.introduce, request, { timeoutMs });
    if (response.nodeId !== nodeId) return undefined;
    return { ...response, clusterId: response.clusterId === '' ? undefined : response.clusterId };
  } catch (error) {
    if (error instanceof RpcError || error instanceof RequestError) return undefined;
    throw error;
  } finally {
    channel.close();
  }
}
