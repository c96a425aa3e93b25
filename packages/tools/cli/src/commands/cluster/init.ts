import { existsSync } from 'node:fs';
import path from 'node:path';
import { counted } from '@moldau/base';
import { completeAuthority, create, folderOf, withFileErrors } from '../../authority/authority.ts';
import { propertiesText } from '../../authority/holder.ts';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { propertiesOf } from '../../input/properties.ts';
import { readSmallText } from '../../input/small-file.ts';
import type { Column } from '../../output/table.ts';
import { extendHostList, readHostList } from './init/host-list.ts';
import { type PlannedNode, planNodes, TOLERANT_MACHINES_MIN } from './init/node-settings.ts';

export interface InitOptions {
  readonly dir: string;
  readonly data?: string;
  readonly days?: number;
  readonly zones?: string;
  readonly minInsyncZones?: number;
}

interface Row extends Pick<PlannedNode, 'id' | 'roles' | 'grpcAddress'> {
  readonly state: 'new' | 'kept';
  readonly folder: string;
}

const SETTINGS_FILE = 'node.properties';

const COLUMNS: readonly Column<Row>[] = [
  { header: 'ID', value: ({ id }) => id, right: true },
  { header: 'ROLES', value: ({ roles }) => roles },
  { header: 'GRPC', value: ({ grpcAddress }) => grpcAddress },
  { header: 'STATE', value: ({ state }) => state },
  { header: 'FOLDER', value: ({ folder }) => folder },
];

/** Writes a folder with settings and certificates for each machine. It overwrites nothing. @throws CliError */
export async function initCluster(
  context: Context,
  machines: readonly string[],
  options: InitOptions,
): Promise<number> {
  const { data } = options;
  // The rule of Windows also admits the paths of POSIX, and the machines may have either system.
  if (data !== undefined && (!path.win32.isAbsolute(data) || data.includes(',')))
    throw usageError('--data must be an absolute path without a comma', 'write --data /var/lib/moldau/node');
  const items = await withFileErrors(() => writeFolders(context, machines, options));
  const code = await context.show({ kind: 'NodeFolderList', items, columns: COLUMNS });
  if (context.options.dryRun) context.note('dry run: nothing was written');
  else {
    context.note(`copy each folder to its machine, and run there: moldau server --config FOLDER/${SETTINGS_FILE}`);
    context.note('authority.pem and users/admin give full access, so keep them off the nodes');
    context.note('a new cluster has no backups: give it a bucket, and set backup.enable=true');
  }
  return code;
}

async function writeFolders(
  context: Context,
  machines: readonly string[],
  { dir, data, days, zones, minInsyncZones }: InitOptions,
): Promise<Row[]> {
  const { dryRun } = context.options;
  const directory = path.resolve(context.io.directory, dir);
  const runs = await readHostList(directory);
  const [known, foundingCount] = [runs.flat(), (runs[0] ?? machines).length];
  const nodes = planNodes(machines, foundingCount, {
    data,
    zones: zones?.split(',').map((each) => each.trim()),
    minInsyncZones,
  });
  if (known.some((host, at) => nodes[at]?.host !== host))
    throw usageError(
      `${dir} belongs to a cluster of ${known.join(' ')}`,
      'give these hosts first and in this order, or choose another --dir for another cluster',
    );
  const issued = await completeAuthority({ directory, nodes: machines, days, dryRun });
  if (!dryRun)
    await extendHostList(
      directory,
      nodes.slice(known.length).map(({ host }) => host),
    );
  if (days !== undefined && issued.length === 0)
    context.warn('--days has no effect on existing certificates; use moldau security renew');
  if (foundingCount < TOLERANT_MACHINES_MIN)
    context.warn(
      `a cluster that begins with ${counted(foundingCount, 'machine')} survives no failure. That takes three, with spaces between them`,
    );
  const rows: Row[] = [];
  for (const { id, roles, grpcAddress, holder, settings } of nodes) {
    const folder = folderOf({ directory }, holder);
    const file = path.join(folder, SETTINGS_FILE);
    const isKept = existsSync(file);
    if (isKept) await warnOfDifferences(context, file, settings);
    else if (!dryRun) await create(folder, [[SETTINGS_FILE, propertiesText('For moldau server --config.', settings)]]);
    rows.push({ id, roles, grpcAddress, state: isKept ? 'kept' : 'new', folder });
  }
  return rows;
}

async function warnOfDifferences(context: Context, file: string, settings: PlannedNode['settings']): Promise<void> {
  const kept = propertiesOf(await readSmallText(file), file);
  const names = [...settings].filter(([name, value]) => kept[name] !== value).map(([name]) => name);
  if (names.length > 0) context.warn(`${file} keeps its own ${names.join(', ')}. To write it again, delete it first`);
}
