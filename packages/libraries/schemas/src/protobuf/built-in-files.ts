/**
 * The files that Confluent's serializers import without a reference. They have only what decides the wire format, and
 * descriptor.proto only what describes proto2 and proto3.
 */

/** `'string a, repeated B b'` becomes fields that are numbered from 1. A field can set its own number with `=`. */
function message(name: string, fields: string, more = ''): string {
  const lines = fields === '' ? [] : fields.split(/,(?![^<]*>)/);
  return `message ${name} { ${lines.map((line, index) => `${line}${line.includes('=') ? '' : ` = ${index + 1}`};`).join(' ')} ${more} }`;
}

/** Like `message`, but for proto2. Fields are optional unless they are repeated. */
function message2(name: string, fields: string, more = ''): string {
  return message(name, fields.replace(/(^|,\s*)(?=\w)(?!repeated)/g, '$1optional '), more);
}

function options(name: string, fields: string, more = ''): string {
  return message2(`${name}Options`, fields, `${more} extensions 1000 to max;`);
}

function enumeration(name: string, values: string, first = 0): string {
  return `enum ${name} { ${values
    .split(' ')
    .map((value, index) => `${value} = ${first + index};`)
    .join(' ')} }`;
}

function file(path: string, imports: readonly string[], ...definitions: string[]): [string, string] {
  const name = path.slice(0, path.lastIndexOf('/')).replace('/', '.');
  const syntax = path.endsWith('descriptor') ? 'proto2' : 'proto3';
  const head = `syntax = "${syntax}"; package ${name}; ${imports.map((one) => `import "google/protobuf/${one}.proto";`).join(' ')}`;
  return [`${path}.proto`, `${head} ${definitions.join(' ')}`];
}

const FIELD_TYPES =
  'TYPE_DOUBLE TYPE_FLOAT TYPE_INT64 TYPE_UINT64 TYPE_INT32 TYPE_FIXED64 TYPE_FIXED32 TYPE_BOOL TYPE_STRING TYPE_GROUP TYPE_MESSAGE TYPE_BYTES TYPE_UINT32 TYPE_ENUM TYPE_SFIXED32 TYPE_SFIXED64 TYPE_SINT32 TYPE_SINT64';
const WRAPPERS = {
  Double: 'double',
  Float: 'float',
  Int64: 'int64',
  UInt64: 'uint64',
  Int32: 'int32',
  UInt32: 'uint32',
  Bool: 'bool',
  String: 'string',
  Bytes: 'bytes',
};
const METAS = { File: 'file', Message: 'message', Field: 'field', Enum: 'enum', EnumValue: 'enum_value' };
const RANGE = 'int32 start, int32 end';

const DESCRIPTOR = file(
  'google/protobuf/descriptor',
  [],
  message2('FileDescriptorSet', 'repeated FileDescriptorProto file'),
  message2(
    'FileDescriptorProto',
    'string name, string package, repeated string dependency, repeated DescriptorProto message_type, repeated EnumDescriptorProto enum_type, repeated ServiceDescriptorProto service, repeated FieldDescriptorProto extension, FileOptions options, repeated int32 public_dependency = 10, repeated int32 weak_dependency = 11, string syntax = 12',
  ),
  message2(
    'DescriptorProto',
    'string name, repeated FieldDescriptorProto field, repeated DescriptorProto nested_type, repeated EnumDescriptorProto enum_type, repeated ExtensionRange extension_range, repeated FieldDescriptorProto extension, MessageOptions options, repeated OneofDescriptorProto oneof_decl, repeated ReservedRange reserved_range, repeated string reserved_name',
    message2('ExtensionRange', RANGE) + message2('ReservedRange', RANGE),
  ),
  message2(
    'FieldDescriptorProto',
    'string name, string extendee, int32 number, Label label, Type type, string type_name, string default_value, FieldOptions options, int32 oneof_index, string json_name, bool proto3_optional = 17',
    enumeration('Type', FIELD_TYPES, 1) + enumeration('Label', 'LABEL_OPTIONAL LABEL_REQUIRED LABEL_REPEATED', 1),
  ),
  message2('OneofDescriptorProto', 'string name, OneofOptions options'),
  message2(
    'EnumDescriptorProto',
    'string name, repeated EnumValueDescriptorProto value, EnumOptions options, repeated EnumReservedRange reserved_range, repeated string reserved_name',
    message2('EnumReservedRange', RANGE),
  ),
  message2('EnumValueDescriptorProto', 'string name, int32 number, EnumValueOptions options'),
  message2('ServiceDescriptorProto', 'string name, repeated MethodDescriptorProto method, ServiceOptions options'),
  message2(
    'MethodDescriptorProto',
    'string name, string input_type, string output_type, MethodOptions options, bool client_streaming, bool server_streaming',
  ),
  options(
    'File',
    'string java_package = 1, string java_outer_classname = 8, OptimizeMode optimize_for = 9, bool java_multiple_files = 10, string go_package = 11, bool cc_generic_services = 16, bool java_generic_services = 17, bool py_generic_services = 18, bool java_generate_equals_and_hash = 20, bool deprecated = 23, bool java_string_check_utf8 = 27, bool cc_enable_arenas = 31, string objc_class_prefix = 36, string csharp_namespace = 37, string swift_prefix = 39, string php_class_prefix = 40, string php_namespace = 41, string php_metadata_namespace = 44, string ruby_package = 45',
    enumeration('OptimizeMode', 'SPEED CODE_SIZE LITE_RUNTIME', 1),
  ),
  options(
    'Message',
    'bool message_set_wire_format, bool no_standard_descriptor_accessor, bool deprecated, bool map_entry = 7',
  ),
  options(
    'Field',
    'CType ctype, bool packed, bool deprecated, bool lazy = 5, JSType jstype = 6, bool weak = 10, bool unverified_lazy = 15, bool debug_redact = 16',
    enumeration('CType', 'STRING CORD STRING_PIECE') + enumeration('JSType', 'JS_NORMAL JS_STRING JS_NUMBER'),
  ),
  options('Oneof', ''),
  options('ExtensionRange', ''),
  options('Enum', 'bool allow_alias = 2, bool deprecated = 3'),
  options('EnumValue', 'bool deprecated, bool debug_redact = 3'),
  options('Service', 'bool deprecated = 33'),
  options(
    'Method',
    'bool deprecated = 33, IdempotencyLevel idempotency_level = 34',
    enumeration('IdempotencyLevel', 'IDEMPOTENCY_UNKNOWN NO_SIDE_EFFECTS IDEMPOTENT'),
  ),
);

/** The text of each file by its path. */
export const BUILT_IN_FILES: ReadonlyMap<string, string> = new Map([
  DESCRIPTOR,
  file('google/protobuf/any', [], message('Any', 'string type_url, bytes value')),
  file('google/protobuf/duration', [], message('Duration', 'int64 seconds, int32 nanos')),
  file('google/protobuf/timestamp', [], message('Timestamp', 'int64 seconds, int32 nanos')),
  file('google/protobuf/empty', [], message('Empty', '')),
  file('google/protobuf/field_mask', [], message('FieldMask', 'repeated string paths')),
  file('google/protobuf/source_context', [], message('SourceContext', 'string file_name')),
  file(
    'google/protobuf/wrappers',
    [],
    ...Object.entries(WRAPPERS).map(([name, type]) => message(`${name}Value`, `${type} value`)),
  ),
  file(
    'google/protobuf/struct',
    [],
    message('Struct', 'map<string, Value> fields'),
    message(
      'Value',
      '',
      'oneof kind { NullValue null_value = 1; double number_value = 2; string string_value = 3; bool bool_value = 4; Struct struct_value = 5; ListValue list_value = 6; }',
    ),
    enumeration('NullValue', 'NULL_VALUE'),
    message('ListValue', 'repeated Value values'),
  ),
  file(
    'google/protobuf/type',
    ['any', 'source_context'],
    message(
      'Type',
      'string name, repeated Field fields, repeated string oneofs, repeated Option options, SourceContext source_context, Syntax syntax, string edition',
    ),
    message(
      'Field',
      'Kind kind, Cardinality cardinality, int32 number, string name, string type_url = 6, int32 oneof_index = 7, bool packed = 8, repeated Option options = 9, string json_name = 10, string default_value = 11',
      enumeration('Kind', `TYPE_UNKNOWN ${FIELD_TYPES}`) +
        enumeration(
          'Cardinality',
          'CARDINALITY_UNKNOWN CARDINALITY_OPTIONAL CARDINALITY_REQUIRED CARDINALITY_REPEATED',
        ),
    ),
    message(
      'Enum',
      'string name, repeated EnumValue enumvalue, repeated Option options, SourceContext source_context, Syntax syntax, string edition',
    ),
    message('EnumValue', 'string name, int32 number, repeated Option options'),
    message('Option', 'string name, Any value'),
    enumeration('Syntax', 'SYNTAX_PROTO2 SYNTAX_PROTO3 SYNTAX_EDITIONS'),
  ),
  file(
    'google/protobuf/api',
    ['source_context', 'type'],
    message(
      'Api',
      'string name, repeated Method methods, repeated Option options, string version, SourceContext source_context, repeated Mixin mixins, Syntax syntax, string edition',
    ),
    message(
      'Method',
      'string name, string request_type_url, bool request_streaming, string response_type_url, bool response_streaming, repeated Option options, Syntax syntax, string edition',
    ),
    message('Mixin', 'string name, string root'),
  ),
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
