/** `node finish-upgrade.ts BOOTSTRAP` raises metadata.version unless the cluster is new, and then requires two zones for each write. */
import process from 'node:process';
import { createClient } from '@moldau/client';

await using client = createClient({ bootstrap: (process.argv[2] ?? '').split(',') });
const admin = client.admin();
await admin.updateFeatures('metadata.version', 19);
await admin.alterConfigs([{ type: 'cluster', name: '', setting: 'min.insync.zones', value: '2' }]);
