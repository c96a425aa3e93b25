/** Transforms that add and remove headers. */

import { inferData } from '../converters/simple-header.ts';
import { builtIn, USES_DEFAULTS } from '../sdk/built-in.ts';
import { field } from '../sdk/config.ts';
import { defineTransform, type TransformPlugin } from '../sdk/plugin.ts';
import { forBothSides, identityOf, memberOf, membersOf, names, structMaker } from './members.ts';

export const HEADER_TRANSFORMS: readonly TransformPlugin[] = [
  defineTransform({
    ...builtIn('transforms.InsertHeader', 'Adds a header with a constant value.'),
    config: {
      header: field.string({ doc: 'Name of the header.' }),
      'value.literal': field.string({ doc: 'The value, read as `SimpleHeaderConverter` does.' }),
    },
    create(config) {
      const header = { name: config.header, ...inferData(config['value.literal']) };
      return (record) => ({ ...record, headers: [...(record.headers ?? []), header] });
    },
  }),
  defineTransform({
    ...builtIn('transforms.DropHeaders', 'Removes headers.'),
    config: { headers: names('Names of the headers.') },
    create: (config) => (record) => ({
      ...record,
      headers: record.headers?.filter(({ name }) => !config.headers.includes(name)),
    }),
  }),
  ...forBothSides('HeaderFrom', 'Copies or moves fields into headers.', {
    config: {
      fields: names('Names of the fields.'),
      headers: names('Names of the headers, in the same order.'),
      operation: field.choice(['copy', 'move'], { doc: 'With `move` the fields are removed.' }),
      ...USES_DEFAULTS,
    },
    check: ({ fields, headers }) =>
      fields.length === headers.length ? {} : { headers: 'The list must be as long as `fields`.' },
    create({ fields, headers, operation, 'replace.null.with.default': usesDefaults }, side) {
      const make = structMaker(identityOf);
      return (record) => {
        const data = side.get(record);
        const added = fields.map((name, index) => ({
          ...memberOf(data, name, usesDefaults),
          name: headers[index] ?? name,
        }));
        const copied = { ...record, headers: [...(record.headers ?? []), ...added] };
        if (operation === 'copy') return copied;
        return side.set(
          copied,
          make(
            membersOf(data, usesDefaults).filter(({ name }) => !fields.includes(name)),
            data,
          ),
        );
      };
    },
  }),
];
