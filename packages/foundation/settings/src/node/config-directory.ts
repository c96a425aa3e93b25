import { ConfigError, PATH_NAME } from './setting.ts';

/** At the start of a path in a node's file, it stands for the folder of that file. Such a folder works wherever it is copied. */
// biome-ignore lint/suspicious/noTemplateCurlyInString: users write this text into their files
export const CONFIG_DIRECTORY = '${config.dir}';

/** Replaces {@link CONFIG_DIRECTORY} in the paths of a setting. @throws ConfigError */
export function withConfigDirectory(
  { name, value }: { readonly name: string; readonly value: string },
  directory: string,
): string {
  if (!PATH_NAME.test(name)) return value;
  const isList = name.endsWith('.dirs');
  const paths = (isList ? value.split(',') : [value]).map((path) => {
    if (!path.trimStart().startsWith(CONFIG_DIRECTORY)) return path;
    if (isList && directory.includes(','))
      throw new ConfigError(
        `${name} is a list, so it cannot name ${directory}. Move the folder to a path without a comma`,
      );
    return path.replace(CONFIG_DIRECTORY, () => directory);
  });
  return paths.join();
}
