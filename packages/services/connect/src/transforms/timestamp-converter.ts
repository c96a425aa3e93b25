import { DataError } from '../data/data-error.ts';
import { integerOf } from '../data/numbers.ts';
import type { Schema, Value } from '../data/schema.ts';
import { MS_NS, TIME_UNITS, timeFromMs, timeKindOf, timeSchema, timeToMs } from '../data/time.ts';
import type { Data } from '../data/value.ts';
import { problemOf, USES_DEFAULTS } from '../sdk/built-in.ts';
import { field } from '../sdk/config.ts';
import type { TransformPlugin } from '../sdk/plugin.ts';
import { datePattern } from './date-pattern.ts';
import { changedMembers, factsOf, forBothSides, structMaker } from './members.ts';

const UNIT_NS = { seconds: 1_000_000_000n, milliseconds: MS_NS, microseconds: 1000n, nanoseconds: 1n };
const KINDS = { Date: 'date', Time: 'time', Timestamp: 'timestamp' } as const;

export const timestampConverter: readonly TransformPlugin[] = forBothSides(
  'TimestampConverter',
  'Converts a time between text, Unix time and the logical types.',
  {
    config: {
      field: field.string({ doc: 'The field with the time. Empty: the whole data.', default: '' }),
      'target.type': field.choice(['string', 'unix', 'Date', 'Time', 'Timestamp'], {
        doc: 'The new type. Without a schema, `Date` gives days, and `Time` and `Timestamp` give ms.',
      }),
      format: field.string({
        doc: 'The date pattern of text that is read or written.',
        default: '',
        check: (text) => problemOf(() => datePattern(text)),
      }),
      'unix.precision': field.choice(['seconds', 'milliseconds', 'microseconds', 'nanoseconds'], {
        doc: 'The unit of Unix time. A schema such as `io.debezium.time.MicroTimestamp` is read in its own unit.',
        default: 'milliseconds',
        importance: 'low',
      }),
      ...USES_DEFAULTS,
    },
    check: (config) =>
      config['target.type'] === 'string' && config.format === ''
        ? { format: 'A pattern is required for the target type string.' }
        : {},
    targets: (config) => (config.field === '' ? [] : [config.field]),
    create(config, side, context) {
      const target = config['target.type'];
      const pattern = datePattern(config.format);
      const unitNs = UNIT_NS[config['unix.precision']];
      const read = ({ value, schema }: Data): bigint => {
        const kind = timeKindOf(schema);
        if (kind !== undefined) return BigInt(timeToMs(value, kind)) * MS_NS;
        if (typeof value !== 'string')
          return BigInt(integerOf(value, 'int64')) * (TIME_UNITS.get(schema?.name)?.unitNs ?? unitNs);
        if (config.format === '') throw new DataError('TimestampConverter needs `format` to read a time from text.');
        return pattern.parseNs(value);
      };
      const write = (ns: bigint): Value => {
        const restNs = ((ns % MS_NS) + MS_NS) % MS_NS;
        if (target === 'unix') return integerOf((ns - (restNs % unitNs)) / unitNs, 'int64');
        const ms = Number((ns - restNs) / MS_NS);
        if (target === 'string') return pattern.format(ms, Number(restNs));
        if (restNs > 0n && target !== 'Date')
          context?.warn(
            'precision',
            `A ${target} has whole ms, so digits are dropped. The types string and unix keep them.`,
          );
        return timeFromMs(ms, KINDS[target]);
      };
      const required: Schema =
        target === 'string' ? { type: 'string' } : target === 'unix' ? { type: 'int64' } : timeSchema(KINDS[target]);
      const optional: Schema = { ...required, optional: true };
      const convert = (data: Data): Data => ({
        value: data.value === null ? null : write(read(data)),
        schema: data.schema && (data.schema.optional === true ? optional : required),
      });
      const make = structMaker(factsOf);
      const chosen = new Map([[config.field, convert]]);
      return (record) => {
        const data = side.get(record);
        if (config.field === '') return side.set(record, convert(data));
        const { value, schema } = make(
          changedMembers({ ...data, value: data.value ?? {} }, config['replace.null.with.default'], chosen),
          data,
        );
        return side.set(record, { value: data.value === null ? null : value, schema });
      };
    },
  },
);
