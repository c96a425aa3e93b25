import { type ErrorCode, outcomeNumber, RequestError } from '@moldau/base';
import { findCoordinator } from '@moldau/kafka-protocol';
import { CUT_OFF_MESSAGE, doubtsCoordinator } from '../../requests/groups/cut-off-coordinators.ts';
import { type KafkaContext, kafkaNode } from '../kafka-context.ts';
import { type KafkaCall, type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

const GROUP = 0;
const TRANSACTION = 1;
/** First version with several keys. */
const BATCHED_FROM = 4;

export function findCoordinatorHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(findCoordinator, async ({ key, keyType, coordinatorKeys }, call) => {
    const find = (each: string): Promise<Found> => coordinatorOf(context, each, { keyType, call });
    if (call.apiVersion < BATCHED_FROM) return find(key);
    return { coordinators: await Promise.all(coordinatorKeys.map(find)) };
  });
}

interface Found {
  readonly key: string;
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

async function coordinatorOf(
  { groups, transactions, requests }: KafkaContext,
  key: string,
  { keyType, call }: { readonly keyType: number; readonly call: KafkaCall },
): Promise<Found> {
  if (keyType !== GROUP && keyType !== TRANSACTION)
    return errorResult(key, 'INVALID_REQUEST', `there is no coordinator of type ${keyType}`);
  const coordinator = keyType === TRANSACTION ? transactions(call) : groups(call);
  try {
    const broker = await coordinator.find(key);
    if (doubtsCoordinator(requests, keyType === GROUP ? 'group' : 'transaction', key)) {
      // After an error code alone, Java's clients ask again on the same connection.
      call.disconnect(CUT_OFF_MESSAGE);
      return errorResult(key, 'COORDINATOR_NOT_AVAILABLE', CUT_OFF_MESSAGE);
    }
    const node = kafkaNode(broker, call.listener);
    if (node === undefined) {
      return errorResult(
        key,
        'COORDINATOR_NOT_AVAILABLE',
        `broker ${broker.brokerId} has no listener for Kafka clients`,
      );
    }
    const { nodeId, host, port } = node;
    return { key, nodeId, host, port, errorCode: outcomeNumber(undefined), errorMessage: null };
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return errorResult(key, error.code, error.message);
  }
}

function errorResult(key: string, error: ErrorCode, errorMessage: string): Found {
  return { key, nodeId: -1, host: '', port: -1, errorCode: outcomeNumber(error), errorMessage };
}
