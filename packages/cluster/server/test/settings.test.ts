import path from 'node:path';
import { SHARE_SETTINGS_DEFAULT } from '@moldau/coordinators';
import { platformOf } from '@moldau/host/platform';
import { readSettings, type SettingSources } from '@moldau/settings';
import { describe, expect, test } from 'vitest';
import { givenNodeConfigs, groupSettings, shareSettings, transactionSettings } from '../src/broker-settings.ts';
import { initialClusterConfigs, nodeConfig } from '../src/node-config.ts';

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

const configOf = (text: string, rest?: Partial<SettingSources>): ReturnType<typeof nodeConfig> =>
  nodeConfig(read(text, rest).settings);

describe('node config', () => {
  test('broker', () => {
    const config = configOf(`${BROKER}broker.rack=z1\nadvertised.listeners=GRPC://broker-1:9999`);
    expect(config).toMatchObject({
      nodeId: 1,
      nodeDir: path.resolve('/meta'),
      logDirs: [path.resolve('/data/a'), path.resolve('/data/b')],
      rack: 'z1',
    });
    expect(config.voters).toEqual([{ nodeId: 11, address: '127.0.0.1:19090' }]);
    expect(config.listeners.roles.get('broker')).toEqual({
      name: 'GRPC',
      protocol: 'PLAINTEXT',
      listen: { host: '127.0.0.1', port: 19100 },
      advertised: 'broker-1:9999',
    });
  });

  test('broker with a listener for Kafka clients', () => {
    const sets = ['listeners=GRPC://127.0.0.1:1,KAFKA://127.0.0.1:9092', 'advertised.listeners=KAFKA://kafka-1:9092'];
    expect(configOf(BROKER, { sets }).listeners.kafka).toEqual([
      { name: 'KAFKA', protocol: 'PLAINTEXT', listen: { host: '127.0.0.1', port: 9092 }, advertised: 'kafka-1:9092' },
    ]);
    expect(configOf(BROKER).listeners.kafka).toEqual([]);
  });

  test('broker with two listeners in the syntax of Kafka', () => {
    const sets = [
      'listeners=GRPC://127.0.0.1:1, internal://127.0.0.1:9092, PLAINTEXT://127.0.0.1:29092',
      'advertised.listeners=INTERNAL://broker-1:9092,PLAINTEXT://localhost:29092',
      'listener.security.protocol.map=INTERNAL:plaintext,SSL:SSL',
    ];
    expect(configOf(BROKER, { sets }).listeners.kafka).toEqual([
      {
        name: 'INTERNAL',
        protocol: 'PLAINTEXT',
        listen: { host: '127.0.0.1', port: 9092 },
        advertised: 'broker-1:9092',
      },
      {
        name: 'PLAINTEXT',
        protocol: 'PLAINTEXT',
        listen: { host: '127.0.0.1', port: 29_092 },
        advertised: 'localhost:29092',
      },
    ]);
  });

  test('combined node', () => {
    const config = configOf(
      'process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@[::1]:1\nlisteners=GRPC://[::1]:2,CONTROLLER://[::1]:1\nlog.dirs=/d\nmetadata.log.dir=/m',
    );
    expect([...config.roles].sort()).toEqual(['broker', 'controller']);
    expect(config.nodeDir).toBe(path.resolve('/m'));
  });

  test.each<[string, string[], string]>([
    ['a missing id', ['node.id='], 'node.id (--set) must be a whole number'],
    ['an unknown role', ['process.roles=voter'], 'process.roles (--set) must be a list of broker, controller'],
    [
      'no listener for a role',
      ['process.roles=broker,controller'],
      'listeners has no CONTROLLER://host:port: a controller needs it',
    ],
    [
      'a listener without its role',
      ['listeners=GRPC://127.0.0.1:1,CONTROLLER://127.0.0.1:2'],
      'listeners has CONTROLLER, but process.roles has no controller: add the role or remove the listener',
    ],
    [
      'a listener for Kafka clients on a controller',
      ['process.roles=controller', 'node.id=11', 'listeners=CONTROLLER://127.0.0.1:19090,KAFKA://127.0.0.1:9092'],
      'listeners has KAFKA, but process.roles has no broker: add the role or remove the listener',
    ],
    [
      'a wildcard address for Kafka clients',
      ['listeners=GRPC://127.0.0.1:1,KAFKA://:9092', 'insecure.listeners=true'],
      'advertised.listeners must have an address for KAFKA: clients cannot connect to 0.0.0.0',
    ],
    [
      'an unknown listener',
      ['listeners=GRPC://127.0.0.1:1,INTERNAL://127.0.0.1:9092'],
      'listener.security.protocol.map has no protocol for it: add INTERNAL:PLAINTEXT there',
    ],
    [
      'a listener with encryption',
      ['listeners=GRPC://127.0.0.1:1,SSL://127.0.0.1:9093'],
      'the listener SSL has TLS, but ssl.keystore.location is missing',
    ],
    [
      'gRPC logins without TLS',
      ['listener.security.protocol.map=GRPC:SASL_PLAINTEXT'],
      'other nodes need TLS to authenticate there: use SASL_SSL',
    ],
    [
      'an unknown protocol',
      ['listener.security.protocol.map=CLIENT:TLS'],
      'listener.security.protocol.map must be a list of NAME:PLAINTEXT|SSL|SASL_PLAINTEXT|SASL_SSL, not "CLIENT:TLS"',
    ],
    ['a listener without an address', ['listeners=GRPC'], 'listeners must be a list of NAME://host:port, not "GRPC"'],
    ['an address off loopback', ['listeners=GRPC://10.0.0.1:1'], '10.0.0.1:1 can be reached from other machines'],
    ['an admin port off loopback', ['admin.listener=:9644'], '0.0.0.0:9644 can be reached from other machines'],
    [
      'a wildcard address for other nodes',
      ['listeners=GRPC://:1', 'insecure.listeners=true'],
      'advertised.listeners must have an address for GRPC: clients cannot connect to 0.0.0.0',
    ],
    ['the same port twice', ['admin.listener=127.0.0.1:19100'], 'port 19100 is used by two listeners of this node'],
    ['a broker with the id of a controller', ['node.id=11'], 'node.id 11 is a controller in controller.quorum.voters'],
    [
      'a voter without an id',
      ['controller.quorum.voters=127.0.0.1:1'],
      'controller.quorum.voters must be a list of id@host:port',
    ],
    [
      'an address of two voters',
      ['controller.quorum.voters=11@127.0.0.1:19090,12@127.0.0.1:19090'],
      'controller.quorum.voters has the same address twice',
    ],
    ['a port out of range', ['listeners=GRPC://127.0.0.1:70000'], 'listeners must be host:port'],
    ['a cluster id of another form', ['cluster.id=moldau'], 'cluster.id must be 16 random bytes as 22 characters'],
    ['a cluster id in another spelling', ['cluster.id=AAAAAAAAAAAAAAAAAAAAAB'], 'cluster.id must be 16 random bytes'],
    [
      'a node directory within the data',
      ['metadata.log.dir=/data/a/x'],
      `metadata.log.dir ${path.resolve('/data/a/x')} must not be in log.dirs (${path.resolve('/data/a')})`,
    ],
    ['a retention of no hours', ['log.retention.hours=0'], 'but not 0'],
    [
      'retention in two units',
      ['log.retention.ms=1', 'log.retention.hours=1'],
      'log.retention.ms and log.retention.hours set the same config',
    ],
  ])('%s is rejected', (_, sets, message) => {
    expect(() => configOf(BROKER, { sets })).toThrow(message);
  });

  const CONTROLLER = `
process.roles=controller
node.id=11
controller.quorum.voters=11@controller-1:19090
listeners=CONTROLLER://127.0.0.1:19090
metadata.log.dir=/meta
`;

  test('a controller whose listener has another port than in the voters needs an advertised listener', () => {
    expect(configOf(CONTROLLER).nodeId).toBe(11);
    const elsewhere = ['listeners=CONTROLLER://127.0.0.1:19091'];
    expect(() => configOf(CONTROLLER, { sets: elsewhere })).toThrow(
      'controller.quorum.voters has this node at controller-1:19090, but its CONTROLLER listener is at 127.0.0.1:19091',
    );
    const mapped = [...elsewhere, 'advertised.listeners=CONTROLLER://controller-1:19090'];
    expect(configOf(CONTROLLER, { sets: mapped }).nodeId).toBe(11);
  });

  test('a controller may have a rack, but no host', () => {
    expect(configOf(CONTROLLER, { sets: ['broker.rack=a'] }).rack).toBe('a');
    expect(() => configOf(CONTROLLER, { sets: ['broker.host=a'] })).toThrow('broker.host is for brokers');
  });

  test('the error of a missing required setting contains its name', () => {
    expect(() => configOf('node.id=1')).toThrow('process.roles is missing');
    expect(() => configOf(BROKER.replace(/log\.dirs.*/, ''))).toThrow('log.dirs is missing');
    expect(() => configOf(BROKER.replace(/metadata.*/, ''))).toThrow('metadata.log.dir is missing');
    expect(() =>
      configOf(
        'process.roles=controller\nnode.id=1\ncontroller.quorum.voters=1@[::1]:1\nlisteners=CONTROLLER://[::1]:1',
      ),
    ).toThrow('metadata.log.dir is missing');
  });
});

describe('initial values of a new quorum', () => {
  const initial = (text: string): [string, string][] => [...initialClusterConfigs(read(text).settings)];

  test('only settings that were set', () => {
    expect(initial('')).toEqual([]);
    expect(initial('min.insync.replicas=1\ndurability=replicated')).toEqual([
      ['min.insync.replicas', '1'],
      ['durability', 'replicated'],
    ]);
  });

  test.each([
    ['log.retention.ms=-1', '-1'],
    ['log.retention.hours=-1', '-1'],
    ['log.retention.minutes=2', '120000'],
    ['log.retention.hours=1', '3600000'],
  ])('retention in each of three units: %s', (text, retentionMs) => {
    expect(initial(text)).toEqual([['log.retention.ms', retentionMs]]);
  });
});

test('broker settings: settings of the coordinators are passed to the broker, with the values that were set', () => {
  const { settings } = configOf(BROKER, {
    sets: ['group.initial.rebalance.delay.ms=0', 'offsets.retention.minutes=5'],
  });
  expect(groupSettings(settings)).toEqual({
    initialRebalanceDelayMs: 0,
    sessionTimeoutMsMin: 6000,
    sessionTimeoutMsMax: 1_800_000,
    groupSizeMax: 5000,
    consumerSessionTimeoutMs: 45_000,
    consumerHeartbeatIntervalMs: 5000,
    consumerGroupSizeMax: 5000,
    migrationPolicy: 'bidirectional',
    shareSessionTimeoutMs: 45_000,
    shareHeartbeatIntervalMs: 5000,
    shareGroupSizeMax: 200,
    offsetMetadataBytesMax: 4096,
    offsetsRetentionMs: 300_000,
    offsetsRetentionBytes: 134_217_728,
    offsetsRetentionCheckMs: 600_000,
    commitTimeoutMs: 5000,
    topicPartitions: 12,
    topicReplicationFactor: 3,
    topicSegmentBytes: 16_777_216,
  });
  expect(transactionSettings(settings)).toEqual({
    timeoutMsMax: 900_000,
    idExpirationMs: Number.MAX_SAFE_INTEGER,
    topicPartitions: 12,
    topicReplicationFactor: 3,
    topicMinIsr: 2,
    topicSegmentBytes: 16_777_216,
  });
  const given = givenNodeConfigs(settings);
  expect(given.get('group.initial.rebalance.delay.ms')).toBe('0');
  expect(given.get('log.dirs')).toBe('/data/a,/data/b');
  expect(given.has('group.max.size')).toBe(false);
});

test('share groups: the settings of a node have the defaults of the broker', () => {
  const { statesMax: _statesMax, ...defaults } = SHARE_SETTINGS_DEFAULT;
  expect(shareSettings(configOf(BROKER).settings, 2 ** 30)).toEqual(defaults);
});

test('share groups: delayed jobs get a share of a small heap, unless their limit is set', () => {
  const limitOf = (settings: string) => shareSettings(configOf(settings).settings, 100_000_000).delayedBytesMax;
  expect(limitOf(BROKER)).toBe(27_000_000);
  expect(limitOf(`${BROKER}\ngroup.share.delayed.max.bytes=50000000`)).toBe(50_000_000);
});

test('session timeouts: the minimum must not be above the maximum', () => {
  const sets = ['group.min.session.timeout.ms=2000', 'group.max.session.timeout.ms=1000'];
  expect(() => configOf(BROKER, { sets })).toThrow(/no member could join/);
});

test.each([
  [['log.retention.minutes=2'], 'log.retention.ms', '120000'],
  [['log.retention.hours=1'], 'log.retention.ms', '3600000'],
  [['log.roll.hours=2'], 'log.roll.ms', '7200000'],
  [['log.retention.ms=9223372036854775807'], 'log.retention.ms', '9223372036854775807'],
  [['log.roll.jitter.hours=0'], 'log.roll.jitter.ms', '0'],
  [['num.partitions=4'], 'num.partitions', '4'],
  [['log.cleanup.policy=compact,delete'], 'log.cleanup.policy', 'compact,delete'],
])('initial values: %s sets %s', (sets, name, value) => {
  expect(configOf(BROKER, { sets }).initialConfigs.get(name)).toBe(value);
});

test.each([[['log.roll.hours=2', 'log.roll.ms=5']], [['log.retention.hours=2', 'log.retention.minutes=5']]])(
  'initial values: %s set the same config',
  (sets) => {
    expect(() => configOf(BROKER, { sets })).toThrow(/set the same config/);
  },
);

test.each(['/data/b', '/meta'])(
  'node config: on Windows, a path that lost its backslashes cannot replace %s',
  (old) => {
    const windows = platformOf({ platform: 'win32', arch: 'x64' });
    const withPath = (written: string) => () => nodeConfig(read(BROKER.replace(old, written)).settings, windows);
    expect(withPath('C:\\moldau\\data')).toThrow('"C:moldaudata", without a slash after the drive');
    expect(withPath('C:\\\\moldau\\\\data')).not.toThrow();
    expect(withPath('C:/moldau/data')).not.toThrow();
  },
);
