import { type RawConfig, reviewSettings } from '@moldau/connect';
import { expect, test } from 'vitest';
import { parseUrl } from '../src/sql/jdbc-url.ts';
import { sqlSink } from '../src/sql/sink/sink.ts';
import { sqlSource } from '../src/sql/source/source.ts';

const URL = { 'connection.url': 'jdbc:postgresql://db/shop?user=u&password=p' };
const SOURCE = {
  ...URL,
  'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
  mode: 'bulk',
  'table.whitelist': 't',
};
const SINK = { ...URL, 'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector', topics: 't' };

async function review(config: RawConfig, isStored = false): Promise<string[][]> {
  const { problems, warnings } = await reviewSettings([sqlSource, sqlSink], config, { isStored });
  return [Object.keys(problems), Object.keys(warnings)];
}

test.each([
  ['postgresql://h/d?ssl=true&prepareThreshold=0&stringtype=unspecified', { sslMode: 'verify-full' }],
  ['postgresql://h/d?ssl&sslfactory=org.postgresql.ssl.NonValidatingFactory', { sslMode: 'require' }],
  ['postgresql://a,b:1/d?targetServerType=master&socketTimeout=3', { role: 'primary', queryTimeoutMs: 3000 }],
  ['mysql://h?sslMode=VERIFY_IDENTITY&connectTimeout=3', { sslMode: 'verify-full', connectTimeoutMs: 3 }],
  ['mysql://h/d?useSSL=false&characterEncoding=UTF-8&password=a%26b', { sslMode: 'disable', password: 'a&b' }],
  ['mysql://h/d?useSSL=true&verifyServerCertificate=true', { sslMode: 'verify-ca' }],
  ['mysql://h/d?allowPublicKeyRetrieval=true', { allowsKeyRetrieval: true }],
  ['mariadb://h/d?useSsl=true', { sslMode: 'verify-full' }],
])('JDBC URL: %s', (url, options) => {
  expect(parseUrl(`jdbc:${url}`)).toHaveProperty('options', options);
});

test.each([
  ['postgresql://h/d?sslrootcert=/ca.pem', /"sslrootcert".*ssl.truststore.certificates/],
  ['postgresql://h/d?options=-c%20role=x', /"options"/],
  ['postgresql://h/d?sslmode=constructor', /sslmode must be one of/],
  ['postgresql://h/d?password=a&secret', /^(?!.*secret).*no value/],
  ['mysql://h/d?zeroDateTimeBehavior=round', /"zeroDateTimeBehavior"/],
  ['mysql://h/d?serverTimezone=GMT+8', /%2B/],
])('JDBC URL: %s is refused', (url, problem) => {
  expect(() => parseUrl(url)).toThrow(problem);
});

test.each([
  [SOURCE, 'query.suffix', 'LIMIT 5'],
  [SOURCE, 'transaction.isolation.mode', 'READ_UNCOMMITTED'],
  [SOURCE, 'db.timezone', 'Moon/Base'],
  [SOURCE, 'timestamp.columns.mapping', 'at'],
  [SINK, 'connection.ssl', 'true'],
  [SINK, 'dialect.name', 'OracleDatabaseDialect'],
])(
  'SQL settings: a value without its effect refuses a new connector, and warns a stored one (%#)',
  async (base, name, value) => {
    expect(await review({ ...base, [name]: value })).toEqual([[name], []]);
    expect(await review({ ...base, [name]: value }, true)).toEqual([[], [name]]);
  },
);

test('SQL settings: they are checked against each other', async () => {
  expect(
    await review({
      ...SINK,
      'max.retries': '3',
      'connection.attempts': '5',
      'dialect.name': 'PostgreSqlDatabaseDialect',
    }),
  ).toEqual([[], []]);
  expect(await review({ ...SINK, 'connection.user': 'other' })).toEqual([['connection.user'], []]);
  expect(await review({ ...SOURCE, 'table.whitelist': 'ä,ö' })).toEqual([['table.whitelist'], []]);
  expect(await review({ ...SOURCE, 'timestamp.initial': '-1' })).toEqual([[], ['timestamp.initial']]);
});
