/**
 * The files that Confluent's serializers import without a reference. Those of google/protobuf are
 * complete. The others have only what decides the wire format.
 */

import { getOrCreate } from '@moldau/base';
import type { FileDeclaration } from './declarations.ts';
import type { FileDescriptor } from './descriptor-shape.ts';
import { WELL_KNOWN } from './gen/well-known.ts';
import { withMapFields } from './map-entries.ts';
import { parseText } from './parse-text.ts';
import { readDescriptor } from './read-descriptor.ts';

const declarations = new Map<string, FileDeclaration>();

/** Returns the built-in file of a path, if there is one. */
export function builtInFile(path: string): FileDeclaration | undefined {
  const source = BUILT_IN_FILES.get(path);
  if (source === undefined) return undefined;
  return getOrCreate(declarations, path, () =>
    path in WELL_KNOWN ? declarationOf(JSON.parse(source)) : parseText(source),
  );
}

export function isBuiltInFile(file: FileDeclaration): boolean {
  return [...declarations.values()].includes(file);
}

function declarationOf(descriptor: FileDescriptor): FileDeclaration {
  const declaration = readDescriptor(descriptor, (_kind, options) =>
    ['map_entry', 'packed'].flatMap((name) => (options?.[name] ? { name, value: { kind: 'word', text: 'true' } } : [])),
  );
  return withMapFields(declaration, 'all');
}

/** `'string a, repeated B b'` becomes fields that are numbered from 1. */
function message(name: string, fields: string, more = ''): string {
  const lines = fields === '' ? [] : fields.split(/,(?![^<]*>)/);
  return `message ${name} { ${lines.map((line, index) => `${line} = ${index + 1};`).join(' ')} ${more} }`;
}

function enumeration(name: string, values: string): string {
  return `enum ${name} { ${values
    .split(' ')
    .map((value, index) => `${value} = ${index};`)
    .join(' ')} }`;
}

function file(path: string, imports: readonly string[], ...definitions: string[]): [string, string] {
  const name = path.slice(0, path.lastIndexOf('/')).replace('/', '.');
  const head = `syntax = "proto3"; package ${name}; ${imports.map((one) => `import "google/protobuf/${one}.proto";`).join(' ')}`;
  return [`${path}.proto`, `${head} ${definitions.join(' ')}`];
}

const METAS = { File: 'file', Message: 'message', Field: 'field', Enum: 'enum', EnumValue: 'enum_value' };

/** The descriptor as JSON, or the text, of each file by its path. */
export const BUILT_IN_FILES: ReadonlyMap<string, string> = new Map<string, string>([
  ...Object.entries(WELL_KNOWN),
  file(
    'google/type/calendar_period',
    [],
    enumeration('CalendarPeriod', 'CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR'),
  ),
  file(
    'google/type/color',
    ['wrappers'],
    message('Color', 'float red, float green, float blue, google.protobuf.FloatValue alpha'),
  ),
  file('google/type/date', [], message('Date', 'int32 year, int32 month, int32 day')),
  file(
    'google/type/datetime',
    ['duration'],
    message(
      'DateTime',
      'int32 year, int32 month, int32 day, int32 hours, int32 minutes, int32 seconds, int32 nanos',
      'oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; }',
    ),
    message('TimeZone', 'string id, string version'),
  ),
  file(
    'google/type/dayofweek',
    [],
    enumeration('DayOfWeek', 'DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY'),
  ),
  file('google/type/decimal', [], message('Decimal', 'string value')),
  file('google/type/expr', [], message('Expr', 'string expression, string title, string description, string location')),
  file('google/type/fraction', [], message('Fraction', 'int64 numerator, int64 denominator')),
  file(
    'google/type/interval',
    ['timestamp'],
    message('Interval', 'google.protobuf.Timestamp start_time, google.protobuf.Timestamp end_time'),
  ),
  file('google/type/latlng', [], message('LatLng', 'double latitude, double longitude')),
  file('google/type/localized_text', [], message('LocalizedText', 'string text, string language_code')),
  file('google/type/money', [], message('Money', 'string currency_code, int64 units, int32 nanos')),
  file(
    'google/type/month',
    [],
    enumeration(
      'Month',
      'MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER',
    ),
  ),
  file(
    'google/type/phone_number',
    [],
    message(
      'PhoneNumber',
      '',
      `oneof kind { string e164_number = 1; ShortCode short_code = 2; } string extension = 3; ${message('ShortCode', 'string region_code, string number')}`,
    ),
  ),
  file(
    'google/type/postal_address',
    [],
    message(
      'PostalAddress',
      'int32 revision, string region_code, string language_code, string postal_code, string sorting_code, string administrative_area, string locality, string sublocality, repeated string address_lines, repeated string recipients, string organization',
    ),
  ),
  file('google/type/quaternion', [], message('Quaternion', 'double x, double y, double z, double w')),
  file('google/type/timeofday', [], message('TimeOfDay', 'int32 hours, int32 minutes, int32 seconds, int32 nanos')),
  file(
    'confluent/meta',
    ['descriptor'],
    message('Meta', 'string doc, map<string, string> params, repeated string tags, repeated Rule rules'),
    message('Rule', 'string name, string doc, string expr, string sql'),
    ...Object.entries(METAS).map(
      ([kind, name]) => `extend google.protobuf.${kind}Options { Meta ${name}_meta = 1088; }`,
    ),
  ),
  file('confluent/type/decimal', [], message('Decimal', 'bytes value, uint32 precision, int32 scale')),
  file('confluent/type/variant', [], message('Variant', 'bytes metadata, bytes value')),
  // The path in older clients for Python and JavaScript.
  ['confluent/types/decimal.proto', 'syntax = "proto3"; import public "confluent/type/decimal.proto";'],
]);
