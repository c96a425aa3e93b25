// A test loads this module with `require`, which fails if one of the libraries has a top-level await.
import '@moldau/connect';
import '@moldau/streams';
import 'moldau/connectors';
import { Client } from '@moldau/client';
import { startCluster } from '@moldau/testing';

startCluster()
  .then((cluster) => {
    process.stdout.write(`is a Client: ${cluster.client() instanceof Client}\n`);
    return cluster.close();
  })
  .catch((error) => {
    process.stderr.write(`${error.stack}\n`);
    process.exit(1);
  });
