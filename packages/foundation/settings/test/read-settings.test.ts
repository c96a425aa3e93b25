import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseProperties, readSettings, SETTING_DEFINITIONS, type SettingSources } from '../src/index.ts';
import { parseSetting } from '../src/node/setting.ts';

const BROKER = `
process.roles=broker
node.id=1
controller.quorum.voters=11@127.0.0.1:19090
listeners=GRPC://127.0.0.1:19100
log.dirs=/data/a,/data/b
metadata.log.dir=/meta
`;

function read(text: string, rest: Partial<SettingSources> = {}): ReturnType<typeof readSettings> {
  return readSettings({ file: { path: 'node.properties', text }, env: {}, sets: [], ...rest });
}

describe('sources', () => {
  test('the environment overrides the file, --set overrides both, with a warning for each overridden value', () => {
    const { settings, warnings } = read(BROKER, { env: { MOLDAU_NODE_ID: '2', HOME: '/' }, sets: ['node.id=3'] });
    expect(settings.integer('node.id')).toBe(3);
    expect(warnings).toEqual([
      'node.id is set twice: environment MOLDAU_NODE_ID (2) wins over node.properties:3 (1)',
      'node.id is set twice: --set (3) wins over environment MOLDAU_NODE_ID (2)',
    ]);
  });

  test('the same value from two sources gives no warning', () => {
    expect(read(BROKER, { sets: ['node.id=1'] }).warnings).toEqual([]);
  });

  test.each<[string, Partial<SettingSources>, string]>([
    [
      'file',
      { file: { path: 'f', text: 'nod.id=1' } },
      'nod.id (f:1) is not a setting of Moldau. Did you mean node.id?',
    ],
    [
      'environment',
      { env: { MOLDAU_LOG_DIRZ: '/x' } },
      'log.dirz (environment MOLDAU_LOG_DIRZ) is not a setting of Moldau. Did you mean log.dirs?',
    ],
    ['--set', { sets: ['colour=a'] }, 'colour (--set) is not a setting of Moldau. See docs/reference/settings.md'],
    ['quotes', { sets: ['log.dirs=/a, "/var/lib/moldau/log"'] }, 'log.dirs (--set) must be a path without quotes'],
    ['home', { sets: ['metadata.log.dir=~/moldau'] }, 'because ~ and variables are not expanded, not "~/moldau"'],
    ['variable', { sets: ['listener.name.a.ssl.keystore.location=$HOME/a'] }, 'variables are not expanded'],
    [
      'file, twice',
      { file: { path: 'f', text: 'node.id=1\nnode.id=2' } },
      'node.id is set twice: f:1 and f:2. Keep one of them',
    ],
    [
      'file, no equals sign',
      { file: { path: 'f', text: 'node.id' } },
      'node.id (f:1) must be a whole number from 0 to 2147483647, not ""',
    ],
    ['--set, no equals sign', { sets: ['node.id'] }, '--set needs name=value, not "node.id"'],
  ])('%s: an invalid setting is rejected', (_, sources, message) => {
    expect(() => readSettings({ env: {}, sets: [], ...sources })).toThrow(message);
  });

  test.each([
    ['controller.quorum.bootstrap.servers', 'Use controller.quorum.voters'],
    ['inter.broker.listener.name', 'Remove it: brokers use the listener named GRPC'],
    ['controller.listener.names', 'Remove it: controllers use the listener named CONTROLLER'],
    ['num.network.threads', 'Remove it: Moldau has no pools of threads'],
    ['zookeeper.connect', 'Moldau has controllers instead of ZooKeeper'],
    ['listener.name.a.plain.sasl.jaas.config', 'Remove it: users are in the cluster'],
  ])("Kafka's %s is rejected with what to do instead", (name, advice) => {
    expect(() => read(`${name}=1`)).toThrow(
      `${name} (node.properties:1) is a setting of Kafka that Moldau does not have. ${advice}`,
    );
  });

  test('a comment after a value and quotes around it stay, as in Java, with a warning', () => {
    const { settings, doubts } = read(
      'log.dirs=/var/lib/moldau/log   # the big disk\nbroker.rack="a"\nbroker.host=a#1',
    );
    expect(settings.list('log.dirs')).toEqual(['/var/lib/moldau/log   # the big disk']);
    expect(doubts).toEqual([
      'the value of broker.rack (node.properties:2) is in quotes, which are part of the value',
      'the value of log.dirs (node.properties:1) has " #", which is part of the value: a comment needs a line of its own',
    ]);
  });

  test.each([
    ['one name', 'x.'.repeat(500_000)],
    ['one value', `node.id=${'x'.repeat(1_000_000)}`],
    ['many names', 'unknown.name\n'.repeat(80_000)],
  ])('a megabyte of %s is rejected in few words', (_, text) => {
    expect(() => read(text)).toThrow(/^.{50,8000}$/s);
  });

  test('all invalid values are reported together', () => {
    expect(() => read('node.id=x\nlog.level=loud')).toThrow(
      'node.id (node.properties:1) must be a whole number from 0 to 2147483647, not "x"\n' +
        'log.level (node.properties:2) must be one of debug, info, warn, error, not "loud"',
    );
  });

  test('properties file: comments, blank lines and continued lines', () => {
    const { settings } = read('# a\n! b\n\nlog.dirs = /a, \\\n  /b\nbroker.rack=r=1\n');
    expect(settings.list('log.dirs')).toEqual(['/a', '/b']);
    expect(settings.text('broker.rack')).toBe('r=1');
  });

  test('properties file: written by java.util.Properties', () => {
    const { settings } = read(readFileSync(new URL('./field/java.properties', import.meta.url), 'utf8'));
    expect(settings.integer('node.id')).toBe(1);
    expect(settings.list('process.roles')).toEqual(['broker', 'controller']);
    expect(settings.list('log.dirs')).toEqual([expect.stringMatching(/donn\u00e9es$/)]);
    expect(settings.list('controller.quorum.voters')).toEqual(['1@127.0.0.1:47190']);
    // The cluster takes its initial value from here.
    expect(settings.given('auto.create.topics.enable')).toBe('true');
  });

  // Expected values are those of Java 17.
  test.each([
    ['a=b', [['a', 'b']]],
    ['a b c', [['a', 'b c']]],
    [' a\\ b\\== : c ', [['a b=', ': c ']]],
    ['a\\:b:c\\\\', [['a:b', 'c\\']]],
    ['a=\\tb\\q\\u0041', [['a', '\tbqA']]],
    [
      'a=b\\\n  #c\rd',
      [
        ['a', 'b#c'],
        ['d', ''],
      ],
    ],
    [
      'a=b\\\n\nc=d',
      [
        ['a', 'b'],
        ['c', 'd'],
      ],
    ],
    ['a=b\\', [['a', 'b']]],
  ])('properties file: %j', (text, expected) => {
    expect(parseProperties(text, 'f').map(({ name, value }) => [name, value])).toEqual(expected);
  });

  test.each([
    ['log.cleanup.policy=', ''],
    ['auto.create.topics.enable= TRUE ', 'true'],
    ['compression.gzip.level=-1', '-1'],
  ])('values are normalized as in Kafka, in every source: %s', (set, kept) => {
    const [name = ''] = set.split('=');
    for (const sources of [{ sets: [set] }, { file: { path: 'f', text: set } }])
      expect(readSettings({ env: {}, sets: [], ...sources }).settings.given(name)).toBe(kept);
  });

  test('an excluded value within the bounds is rejected', () => {
    expect(() => read('compression.gzip.level=0')).toThrow('a whole number from -1 to 9, but not 0, not "0"');
  });

  test('an invalid escape is rejected', () => {
    expect(() => read('log.dirs=C:\\users')).toThrow('node.properties:1: \\u needs four hexadecimal digits');
  });

  test('the variable of the command-line tool is not a setting', () => {
    expect(() =>
      read(BROKER, { env: { MOLDAU_BOOTSTRAP_SERVER: 'x:1', MOLDAU_CONNECT_URL: 'http://x' } }),
    ).not.toThrow();
  });

  test.each(['MOLDAU', 'MOLDAU_BROKER', 'MOLDAU_EXTERNAL_0', 'MOLDAU_SERVICE'])(
    'the variables of the Kubernetes service %s are no settings',
    (service) => {
      const ofPort = ['', '_PROTO', '_PORT', '_ADDR'].map((end) => `PORT_9092_TCP${end}`);
      const names = ['SERVICE_HOST', 'SERVICE_PORT', 'SERVICE_PORT_KAFKA_TLS', 'PORT', ...ofPort];
      const env = Object.fromEntries(names.map((name) => [`${service}_${name}`, '1']));
      expect(read(BROKER, { env: { ...env, MOLDAU_BROKER_HOST: 'm1' } }).settings.given('broker.host')).toBe('m1');
      expect(() => read(BROKER, { env: { ...env, MOLDAU_NODE_IT: '1' } })).toThrow('Did you mean node.id?');
      expect(() => read(BROKER, { env: { [`${service}_PORT`]: '9092' } })).toThrow(`(environment ${service}_PORT)`);
    },
  );
});

test('setting definitions: every default is valid', () => {
  for (const definition of SETTING_DEFINITIONS) {
    if (definition.default !== undefined) parseSetting(definition, definition.default, 'default');
    expect(definition.doc).toMatch(/\.$/);
  }
  expect(new Set(SETTING_DEFINITIONS.map(({ name }) => name)).size).toBe(SETTING_DEFINITIONS.length);
});

test('units: a setting of a node counts in its own unit', () => {
  const { settings } = readSettings({
    env: { MOLDAU_OFFSETS_RETENTION_MINUTES: '1d' },
    sets: ['log.retention.hours=7d'],
  });
  expect([settings.integer('offsets.retention.minutes'), settings.given('log.retention.hours')]).toEqual([1440, '168']);
});

test('paths: they may start at the folder of the file, unless that would split a list', () => {
  const text = `log.dirs=/disk, \${config.dir}/log\nbroker.rack=\${config.dir}`;
  const read = (directory: string) =>
    readSettings({ file: { path: 'f', text, directory }, env: {}, sets: [] }).settings;
  expect(read('/a $&').list('log.dirs')).toEqual(['/disk', '/a $&/log']);
  expect(read('/a').text('broker.rack')).toContain('config.dir');
  expect(() => read('/a,b')).toThrow('without a comma');
});
