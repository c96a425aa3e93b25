import { type Logger, type NodeId, type Ports, RequestError, RpcError, sleep } from '@moldau/base';
import { conversionAdvice, METADATA_VERSION, METADATA_VERSION_MIN } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import type { ActiveController, ControllerLink } from '../controller-link/controller-link.ts';

const ASK_EVERY_MS = 250;
/** The active controller first asks the voters for their versions. */
const ASK_TIMEOUT_MS = 10_000;

/**
 * Waits until the active controller has metadata of level 18 or more. Opening a data directory writes formats that older
 * versions cannot read, and they must be able to return until the metadata is converted.
 *
 * @throws RpcError when the link is closed
 */
export async function awaitConversion(
  { rpc, timers }: Pick<Ports, 'rpc' | 'timers'>,
  logger: Logger,
  link: ControllerLink,
  nodeId: NodeId,
): Promise<ActiveController> {
  let logged: string | undefined;
  for (;;) {
    const controller = await link.find();
    const reason = controller.isConverted ? undefined : await whyNotConverted(rpc, controller, nodeId);
    if (reason === undefined) return controller;
    if (reason !== logged) logger.warn('the broker waits for the conversion of the metadata', { reason });
    logged = reason;
    link.lost(controller);
    await sleep(timers, ASK_EVERY_MS);
  }
}

/**
 * Asks for the level, because a controller of 0.3.0 does not say by itself whether its metadata is converted. The client id
 * tells a converting controller that the old version has stopped here.
 */
async function whyNotConverted(
  rpc: Ports['rpc'],
  { address }: ActiveController,
  nodeId: NodeId,
): Promise<string | undefined> {
  const channel = rpc.connect(address, { purpose: 'control', clientId: `waiting-broker-${nodeId}` });
  try {
    const { levels } = await channel.call(ControllerService.describeFeatures, {}, { timeoutMs: ASK_TIMEOUT_MS });
    const level = levels.find(({ name }) => name === METADATA_VERSION)?.level ?? 0;
    return level >= METADATA_VERSION_MIN ? undefined : conversionAdvice(level);
  } catch (error) {
    if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
    return error.code === 'unimplemented' ? conversionAdvice(undefined) : error.message;
  } finally {
    channel.close();
  }
}
