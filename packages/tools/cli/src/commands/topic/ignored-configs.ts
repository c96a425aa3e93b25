import type { Context } from '../../context.ts';

/** A config that the cluster has accepted for a new topic, and has not applied. */
interface IgnoredConfig {
  readonly name: string;
  readonly code: 'INVALID_CONFIG';
  readonly message: string;
  readonly hint: string;
}

/** Reads the configs of a new topic back, and returns an error for each that has had no effect. */
export async function ignoredConfigs(
  context: Context,
  { name, topicId }: { readonly name: string; readonly topicId: string },
  configs: Readonly<Record<string, string>>,
): Promise<IgnoredConfig[]> {
  // Moldau and Kafka apply all configs that they accept. A cluster without topic ids may be neither.
  if (topicId !== '' || Object.keys(configs).length === 0) return [];
  const { describedConfigs, isSameConfigValue } = await import('@moldau/client/parts');
  const actual = await describedConfigs(await context.client(), name, context.call);
  if (actual === undefined) {
    context.note(`the configs of topic ${name} are not checked: the cluster does not describe them`);
    return [];
  }
  return Object.entries(configs)
    .filter(([config, value]) => !isSameConfigValue({ name: config, value }, actual[config]))
    .map(([config]) => ({
      name,
      code: 'INVALID_CONFIG',
      message: `topic ${name} is created, but the cluster describes it with ${config in actual ? `${config}=${actual[config]}` : `no ${config}`}`,
      hint: 'set it with the tools of the provider, if it has that config',
    }));
}
