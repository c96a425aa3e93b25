import { startCluster } from '@moldau/testing';
import { roundTrip } from './round-trip.mjs';

const cluster = await startCluster({ brokers: 3 });
try {
  await roundTrip(cluster.bootstrap[0]);
  await cluster.stop(1);
  await cluster.start(1);
  await roundTrip(`kafka://${cluster.kafka[0]}`);
} finally {
  await cluster.close();
}
