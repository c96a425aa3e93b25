/** Checks the settings of all Kafka clients. Arguments: the cluster as JSON, and the folder with their libraries. */

import { createClient } from '@moldau/client';
import type { Cluster } from '../../services.ts';
import { Topic } from '../../topics.ts';
import { PARTITIONS } from './driver.ts';
import { openDriver } from './open-driver.ts';
import { checkWireSettings } from './wire-settings.ts';

const [json = '', folder = ''] = process.argv.slice(2);
const cluster: Cluster = JSON.parse(json);
const admin = createClient({ bootstrap: cluster.bootstrap });
for (const name of ['kafka://', 'kafkajs', '@platformatic/kafka'] as const) {
  const { name: topic } = await Topic.create(admin, { partitions: PARTITIONS });
  const client = name === 'kafka://' ? 'moldau' : name;
  await checkWireSettings(await openDriver(name, cluster, folder), { client, address: cluster.kafka, topic });
}
process.exit(0);
