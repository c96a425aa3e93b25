import { createClient } from '@moldau/client';
import type { Cluster } from '../../services.ts';
import type { ClientDriver } from './driver.ts';
import { kafkaJsDriver } from './kafkajs-driver.ts';
import { moldauDriver } from './moldau-driver.ts';
import { platformaticDriver } from './platformatic-driver.ts';

/** The first two are `@moldau/client`. */
export type ClientName = 'gRPC' | 'kafka://' | 'kafkajs' | '@platformatic/kafka';

/** @param folder has the libraries of the peers */
export async function openDriver(
  name: ClientName,
  { bootstrap, kafka }: Cluster,
  folder: string,
): Promise<ClientDriver> {
  if (name === 'kafkajs') return kafkaJsDriver({ address: kafka, folder });
  if (name === '@platformatic/kafka') return await platformaticDriver({ address: kafka, folder });
  return moldauDriver(createClient({ bootstrap: name === 'gRPC' ? bootstrap : [`kafka://${kafka}`] }));
}
