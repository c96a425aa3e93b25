/** What change capture promises, against real servers. */

import { afterEach, beforeAll, beforeEach, describe } from 'vitest';
import { installConda } from '../../support/conda.ts';
import { DatabaseServer, installPostgres, installPostgres18, PASSWORD } from '../../support/databases.ts';
import { IS_NIGHTLY } from '../../support/tier.ts';
import { untilReleased } from './fixture.ts';
import { harmCases } from './harm-cases.ts';
import { migrationCases } from './migration-cases.ts';
import { serverCases } from './server-cases.ts';
import { settingCases } from './setting-cases.ts';
import { tableCases } from './table-cases.ts';

const NIGHTLY_VERSIONS = IS_NIGHTLY ? ['14.23', '16.14', '17.10'] : [];
const servers = [{ version: 18, installed: await installPostgres18() }];
// A newer Debian has a newer server, which passes the cases of 15 too.
if (IS_NIGHTLY) servers.push({ version: 15, installed: await installPostgres() });
for (const full of NIGHTLY_VERSIONS) {
  servers.push({
    version: Number.parseInt(full, 10),
    installed: await installConda('postgresql', [`postgresql=${full}`]),
  });
}

describe.each(servers)('change capture on PostgreSQL $version', ({ version, installed }) => {
  let server: DatabaseServer;
  if (installed.missing !== undefined) beforeEach((context) => context.skip(installed.missing));
  else {
    beforeAll(async () => {
      server = await DatabaseServer.postgres(installed.folder, ['fsync=off', 'autovacuum=off']);
      await server.sql(`CREATE ROLE reader LOGIN REPLICATION PASSWORD '${PASSWORD}'`);
      return () => server[Symbol.asyncDispose]();
    });
    afterEach(async () => {
      await untilReleased(server);
      await server.sql(`SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots; DROP PUBLICATION IF EXISTS p;
        DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO reader; ALTER ROLE reader RESET ALL`);
    });
  }
  harmCases(() => server, version);
  tableCases(() => server);
  settingCases(() => server);
  serverCases(() => server, version);
  migrationCases(() => server, IS_NIGHTLY ? 20 : 1);
});
