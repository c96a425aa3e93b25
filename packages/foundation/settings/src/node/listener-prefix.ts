/** `listener.name.NAME.SETTING` gives one listener its own value of a setting (KIP-103). */
import { SETTING_DEFINITIONS } from './definitions.ts';
import { LISTENER_PREFIX, listenerPrefix, type SettingDefinition } from './setting.ts';

const PER_LISTENER = SETTING_DEFINITIONS.filter(({ perListener }) => perListener);

/** Returns the definition of a setting with a prefix, under the one spelling of its whole name. */
export function prefixedDefinition(name: string): SettingDefinition | undefined {
  if (!name.startsWith(LISTENER_PREFIX)) return undefined;
  const rest = name.slice(LISTENER_PREFIX.length);
  const definition = PER_LISTENER.find((each) => rest.endsWith(`.${each.name}`));
  if (definition === undefined) return undefined;
  // Kafka also allows the mechanism after the listener. The names of these settings contain it anyway.
  const listener = rest.slice(0, -definition.name.length - 1).replace(/\.oauthbearer$/, '');
  return { ...definition, name: listenerPrefix(listener) + definition.name };
}
