import { errorNumber } from '@moldau/base';
import { describeCluster } from '@moldau/kafka-protocol';
import { clusterOperations, OPERATIONS_NOT_REQUESTED } from '../authorized-operations.ts';
import { type KafkaContext, kafkaNode } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

const BROKERS = 1;
const CONTROLLERS = 2;

export function describeClusterHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(describeCluster, (request, call) => {
    const { listener } = call;
    const image = context.requests.image();
    const { clusterId, brokers, restoreId } = image;
    const { endpointType } = request;
    if (endpointType !== BROKERS) {
      const code = endpointType === CONTROLLERS ? 'MISMATCHED_ENDPOINT_TYPE' : 'UNSUPPORTED_ENDPOINT_TYPE';
      const errorMessage = 'a broker can only list brokers: controllers do not support the Kafka protocol';
      return { errorCode: errorNumber(code), errorMessage, endpointType, clusterId, brokers: [] };
    }
    return {
      errorCode: 0,
      endpointType,
      clusterId,
      restoreId,
      hasDelays: request.asksForDelays,
      controllerId: context.requests.nodeId,
      brokers: [...brokers.values()].flatMap((broker) => {
        const node = kafkaNode(broker, listener);
        if (node === undefined || (broker.fenced && !request.includeFencedBrokers)) return [];
        return [{ brokerId: node.nodeId, host: node.host, port: node.port, rack: node.rack, isFenced: broker.fenced }];
      }),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? clusterOperations(context.authorizer.admit(call))
        : OPERATIONS_NOT_REQUESTED,
    };
  });
}
