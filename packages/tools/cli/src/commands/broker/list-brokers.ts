import type { BrokerDescription } from '@moldau/client';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';

export async function listBrokers(context: Context): Promise<number> {
  const { brokers, isUnconfirmed } = await (await context.admin()).describeCluster(context.call);
  if (isUnconfirmed) {
    const message = 'the broker that answered has not heard from the controllers since it started';
    throw new CliError('NOT_CONTROLLER', message, { exitCode: EXIT.unreachable, hint: 'run npx moldau why' });
  }
  const unit: Column<BrokerDescription> = { header: 'UNIT', value: (broker) => broker.unit ?? '', right: true };
  const columns: readonly Column<BrokerDescription>[] = [
    { header: 'ID', value: (broker) => broker.brokerId, right: true },
    ...(brokers.some((broker) => broker.unit !== undefined) ? [unit] : []),
    { header: 'STATE', value: stateOf },
    { header: 'GRPC', value: (broker) => broker.grpcAddress },
    { header: 'KAFKA', value: (broker) => broker.kafkaAddress },
    { header: 'HOST', value: (broker) => broker.host },
    { header: 'RACK', value: (broker) => broker.rack },
    { header: 'EPOCH', value: (broker) => broker.brokerEpoch, right: true },
  ];
  return await context.show({ kind: 'BrokerList', items: brokers, columns });
}

function stateOf(broker: BrokerDescription): string {
  if (broker.fenced) return 'fenced';
  if (broker.shuttingDown) return 'stopping';
  if (broker.demotedFor !== undefined) return 'demoted';
  return broker.cordoned ? 'cordoned' : 'active';
}
