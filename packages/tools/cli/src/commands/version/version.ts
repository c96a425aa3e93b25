import type { Context } from '../../context.ts';
import { packageVersion } from '../../package-version.ts';

export async function version(context: Context): Promise<number> {
  return await context.show({
    kind: 'Version',
    items: [{ moldau: packageVersion(), node: process.versions.node }],
    columns: [
      { header: 'MOLDAU', value: (item) => item.moldau },
      { header: 'NODE', value: (item) => item.node },
    ],
  });
}
