import { METADATA_VERSION_DEFAULT } from '@moldau/metadata';
import type { Context } from '../../context.ts';
import { packageCommit, packageVersion } from '../../package-version.ts';

export async function version(context: Context): Promise<number> {
  return await context.show({
    kind: 'Version',
    items: [
      {
        moldau: packageVersion(),
        node: process.versions.node,
        commit: await packageCommit(),
        metadataVersionMax: METADATA_VERSION_DEFAULT,
      },
    ],
    columns: [
      { header: 'MOLDAU', value: (item) => item.moldau },
      { header: 'NODE', value: (item) => item.node },
      { header: 'COMMIT', value: (item) => item.commit },
      { header: 'HIGHEST-METADATA-VERSION', value: (item) => item.metadataVersionMax },
    ],
  });
}
