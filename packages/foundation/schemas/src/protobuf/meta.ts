import { type Declaration, itemsOf, type Option, type OptionValue } from './declarations.ts';
import { textOf } from './tokens.ts';

/** Returns the `params` of the options of confluent/meta.proto, in which converters keep what Protobuf has no word for. */
export function metaParameters(declaration: Declaration): Map<string, string> {
  const entries = metaItems(declaration, 'params');
  const text = (entry: OptionValue, name: string): string => {
    const [value] = partsOf(entry, name);
    return value?.kind === 'string' ? textOf(value.bytes) : '';
  };
  return new Map(entries.map((entry) => [text(entry, 'key'), text(entry, 'value')]));
}

/** Returns the `tags` of those options. */
export function metaTags(declaration: Declaration): string[] {
  return metaItems(declaration, 'tags').flatMap((tag) => (tag.kind === 'string' ? textOf(tag.bytes) : []));
}

function metaItems({ options }: Declaration, part: string): OptionValue[] {
  return options.flatMap(({ name, value }) => {
    const rest = /^\(\.?confluent\.\w+_meta\)(.*)/.exec(name)?.[1];
    if (rest === `.${part}`) return itemsOf(value);
    return rest === '' ? partsOf(value, part).flatMap(itemsOf) : [];
  });
}

function partsOf(value: OptionValue, name: string): OptionValue[] {
  const entries: readonly Option[] = value.kind === 'message' ? value.entries : [];
  return entries.filter((entry) => entry.name === name).map((entry) => entry.value);
}
