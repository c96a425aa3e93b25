import { type Declaration, itemsOf, type Option, type OptionValue } from './declarations.ts';
import { textOf } from './tokens.ts';

/** Returns the `params` of the options of confluent/meta.proto, in which converters keep what Protobuf has no word for. */
export function metaParameters({ options }: Declaration): Map<string, string> {
  const entries = options.flatMap(({ name, value }) => {
    if (/^\(\.?confluent\.\w+_meta\)\.params$/.test(name)) return itemsOf(value);
    return /^\(\.?confluent\.\w+_meta\)$/.test(name) ? partsOf(value, 'params').flatMap(itemsOf) : [];
  });
  const text = (entry: OptionValue, name: string): string => {
    const [value] = partsOf(entry, name);
    return value?.kind === 'string' ? textOf(value.bytes) : '';
  };
  return new Map(entries.map((entry) => [text(entry, 'key'), text(entry, 'value')]));
}

function partsOf(value: OptionValue, name: string): OptionValue[] {
  const entries: readonly Option[] = value.kind === 'message' ? value.entries : [];
  return entries.filter((entry) => entry.name === name).map((entry) => entry.value);
}
