import { INT32_MAX } from '@moldau/base';
import { type ConfigDefinition, type ConfigType, INT64_MAX, int, long, ofNode, short } from './config-definition.ts';
import { SASL_CONFIGS } from './sasl-configs.ts';
import { STORAGE_CONFIGS } from './storage-configs.ts';
import { TLS_CONFIGS } from './tls-configs.ts';
import { REGISTRY_CONFIGS } from './validation-configs.ts';

const TEXT: ConfigType = { kind: 'text' };
const LIST: ConfigType = { kind: 'list' };
const BOOLEAN: ConfigType = { kind: 'boolean' };

/** Identity and addresses of the node. */
const IDENTITY: readonly ConfigDefinition[] = [
  ofNode(
    'process.roles',
    { kind: 'list', values: ['broker', 'controller'] },
    undefined,
    'Roles of this process: broker, controller, or both. Required.',
  ),
  ofNode('node.id', int(0), undefined, 'Unique in the cluster, over brokers and controllers. Required.'),
  ofNode(
    'cluster.id',
    TEXT,
    undefined,
    'The cluster this node belongs to: 22 characters of URL-safe base64. A new quorum uses it, or generates one if it is absent. A data directory of another cluster is rejected.',
  ),
  ofNode(
    'controller.quorum.voters',
    LIST,
    undefined,
    'Where the controllers are: id@host:port of each. The voters of a new quorum, and where brokers look for the active controller. Required.',
  ),
  ofNode(
    'listeners',
    LIST,
    undefined,
    'Addresses to listen on: GRPC://host:port for a broker, CONTROLLER://host:port for a controller, and KAFKA://host:port (usually port 9092) for a broker that Kafka clients connect to, or several of other names; port 0 lets the system choose. An empty host means all interfaces.',
  ),
  ofNode('advertised.listeners', LIST, undefined, 'Addresses that others dial, where they differ from the listeners.'),
  ofNode(
    'listener.security.protocol.map',
    LIST,
    undefined,
    'NAME:PROTOCOL for each listener that is not named after its protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. GRPC, CONTROLLER and KAFKA are PLAINTEXT unless listed.',
  ),
  ofNode(
    'admin.listener',
    TEXT,
    '127.0.0.1:0',
    'host:port of /livez, /readyz and /metrics. With https:// before it the listener has TLS, and its name in other settings is ADMIN.',
  ),
  ofNode(
    'insecure.listeners',
    BOOLEAN,
    'false',
    'Allows listeners without TLS or without authentication on addresses that other machines can reach: only for a network where everybody may read, write and delete everything.',
  ),
  ofNode(
    'broker.rack',
    TEXT,
    undefined,
    'Rack or zone of the node. Replicas of a partition are spread over racks, and the active controller leaves a drained zone.',
  ),
  ofNode(
    'broker.host',
    TEXT,
    undefined,
    'Label of the machine, when several brokers share one; replicas of a partition are kept apart where they can be.',
  ),
  ofNode(
    'broker.unit',
    int(0),
    undefined,
    'The unit of which this broker is a shard: the node.id of its first shard. The shards of a unit count as one failure domain. moldau server sets it for the shards that it starts.',
  ),
  ofNode(
    'broker.shards',
    TEXT,
    '1',
    'Number of broker processes that this node runs as one unit, from 1 to 64. auto: one for each 1.5 cores and 2 GiB of memory.',
  ),
  ofNode(
    'broker.shard.id.step',
    int(1),
    '10000',
    'Shard N, counted from 0, has the id node.id + N times this step. It must be above every node.id, and the same on all units.',
  ),
  ofNode(
    'broker.shard.port.step',
    int(1, 65_535),
    '100',
    'Shard N, counted from 0, adds N times this step to the ports of the broker in listeners and advertised.listeners. Port 0 stays 0.',
  ),
];

/** Data directories. */
const DIRECTORIES: readonly ConfigDefinition[] = [
  ofNode(
    'log.dirs',
    LIST,
    undefined,
    'Data directories of a broker, each on a disk of its own. Required for a broker.',
  ),
  ofNode(
    'metadata.log.dir',
    TEXT,
    undefined,
    'Directory of the node itself: the quorum log of a controller, the applied metadata of a broker, node.json. Not within log.dirs. Required.',
  ),
];

/** Timeouts and intervals. */
const TIMES: readonly ConfigDefinition[] = [
  ofNode(
    'broker.session.timeout.ms',
    int(500, 3_600_000),
    '4000',
    'A silent broker is fenced after this time. One whose process has ended is fenced at once.',
  ),
  ofNode(
    'log.retention.check.interval.ms',
    // The maximum delay of a timer.
    long(100, INT32_MAX),
    '30000',
    'How often a broker looks for segments that retention lets go.',
  ),
  ofNode(
    'producer.id.expiration.ms',
    int(1),
    '86400000',
    'A partition forgets an idempotent producer that has sent nothing for this long, and with it which of its batches were sent before.',
  ),
  ofNode(
    'series.step.ms',
    int(100, 60_000),
    '10000',
    'How often a broker samples traffic, lag and queues, for charts and problems. It keeps 360 steps. Give all brokers the same value.',
  ),
  ofNode(
    'log.direct.io.enable',
    BOOLEAN,
    'true',
    'Whether the journal, and busy followers that nobody reads, may bypass the page cache, and busy logs may recycle expired segment files. They can on ext4 and XFS; the metric moldau_log_direct_io shows it for each data directory.',
  ),
  ofNode(
    'log.scrub.interval.ms',
    long(1000, INT32_MAX),
    '86400000',
    'How often a broker reads all its records again, to find what its disks have changed. At most 8 MiB a second from each data directory.',
  ),
  ofNode(
    'controller.quorum.election.timeout.ms',
    int(200, 600_000),
    '1000',
    'A controller campaigns when it has not heard from a leader for a random time between one and two times this value.',
  ),
  ofNode(
    'controlled.shutdown.timeout.ms',
    int(0, 3_600_000),
    '10000',
    'A clean stop that takes longer is aborted, and the next start runs recovery. Stalls of an overloaded node lengthen the limit up to six times. A broker waits for at most 60 % of this time until its leadership has moved.',
  ),
  ofNode(
    'stop.reservation.timeout.ms',
    int(1000, 3_600_000),
    '120000',
    'A node that was told that it may stop counts as stopped for this time, unless it has restarted before. The value of the active controller applies.',
  ),
  ofNode(
    'health.in.sync.timeout.ms',
    int(0, 86_400_000),
    '600000',
    'A node that is ready but still lacks its vote or its copies after this time logs an error. /readyz?in-sync goes on waiting.',
  ),
  ofNode(
    'health.loop.lag.ms.max',
    int(100, 600_000),
    '5000',
    '/livez fails when the event loop was blocked for longer within the last seconds.',
  ),
];

/** Limits of connections. */
const LIMITS: readonly ConfigDefinition[] = [
  ofNode(
    'max.connections',
    int(1),
    '10000',
    'Connections of Kafka clients, and as many of each other listener; more are closed as they come.',
  ),
  ofNode(
    'max.connections.per.ip',
    int(1),
    '1000',
    'Of these, from one address. Raise it where many clients come through one gateway.',
  ),
];

/** Configs of the Kafka listener. */
const KAFKA: readonly ConfigDefinition[] = [
  ofNode(
    'socket.request.max.bytes',
    int(65_536),
    '104857600',
    'The largest request of a Kafka client, in bytes; a connection that sends a larger one is closed.',
  ),
  ofNode(
    'connections.max.idle.ms',
    { ...long(1000, INT32_MAX), isNegativeUnlimited: true },
    '600000',
    'A connection of a Kafka client is closed after this time without a request.',
  ),
];

/** Configs of the group coordinator. */
const GROUPS: readonly ConfigDefinition[] = [
  ofNode(
    'group.initial.rebalance.delay.ms',
    int(0, 3_600_000),
    '3000',
    'How long the first member of an empty group waits for others, in ms. 0: not at all.',
  ),
  ofNode(
    'group.min.session.timeout.ms',
    int(1, 86_400_000),
    '6000',
    'The shortest session that a member of a group may ask for, in ms.',
  ),
  ofNode(
    'group.max.session.timeout.ms',
    int(1, 86_400_000),
    '1800000',
    'The longest session that a member of a group may ask for, in ms.',
  ),
  ofNode('group.max.size', int(1, 100_000), '5000', 'Members of one group; more are rejected.'),
  ofNode(
    'group.consumer.session.timeout.ms',
    int(1000, 86_400_000),
    '45000',
    'How many ms a member with `group.protocol=consumer` may be silent before it is removed.',
  ),
  ofNode(
    'group.consumer.heartbeat.interval.ms',
    int(100, 86_400_000),
    '5000',
    'How often these members send heartbeats, in ms; at least three times in a session.',
  ),
  ofNode(
    'group.consumer.max.size',
    int(1, 100_000),
    '5000',
    'Members of one group with `group.protocol=consumer`; more are rejected.',
  ),
  ofNode(
    'group.consumer.migration.policy',
    { kind: 'choice', values: ['bidirectional', 'upgrade', 'downgrade', 'disabled'], isCaseIgnored: true },
    'bidirectional',
    'Whether a group with members may change to `group.protocol=consumer` (upgrade) and back (downgrade).',
  ),
  ofNode(
    'group.share.session.timeout.ms',
    int(1000, 86_400_000),
    '45000',
    'How many ms a member of a share group may be silent before it is removed.',
  ),
  ofNode(
    'group.share.heartbeat.interval.ms',
    int(100, 86_400_000),
    '5000',
    'How often members of share groups send heartbeats, in ms; at least three times in a session.',
  ),
  ofNode('group.share.max.size', int(1, 100_000), '200', 'Members of one share group; more are rejected.'),
  ofNode(
    'offset.metadata.max.bytes',
    int(0, 1_048_576),
    '4096',
    'Maximum size of the metadata of a committed offset, in bytes of UTF-8. More than 32767 bytes are always rejected, because the Kafka protocol cannot return them.',
  ),
  ofNode(
    'offsets.retention.minutes',
    int(1),
    String(INT32_MAX),
    'How many minutes offsets stay once their group is empty, or its members no longer read the topic. By default they stay as long as their topic.',
  ),
  ofNode(
    'offsets.retention.bytes',
    long(0),
    String(128 * 1024 * 1024),
    'Memory for the offsets that a broker coordinates. An offset counts 400 bytes, and two for each character of its metadata. Above this, the broker deletes groups that have been idle for over a week, the longest idle first.',
  ),
  ofNode(
    'offsets.retention.check.interval.ms',
    long(1000, INT32_MAX),
    '600000',
    'How often a broker looks for offsets and groups to delete, in ms.',
  ),
  ofNode(
    'offsets.commit.timeout.ms',
    int(100, 600_000),
    '5000',
    'How many ms a commit may take to be replicated before it is answered with an error.',
  ),
  ofNode(
    'offsets.topic.num.partitions',
    int(1, 1000),
    '12',
    'Partitions of __consumer_offsets when it is created; the leader of each coordinates a part of the groups. Later changes have no effect.',
  ),
  ofNode(
    'offsets.topic.replication.factor',
    short(1, 16),
    '3',
    'Replicas of __consumer_offsets. With fewer brokers it begins with fewer, and the repair adds the others.',
  ),
  ofNode(
    'offsets.topic.segment.bytes',
    int(65_536),
    '16777216',
    'Segment size of __consumer_offsets when it is created, in bytes. Trimmed records are deleted by whole segments.',
  ),
];

/** Configs of the transaction coordinator. */
const TRANSACTIONS: readonly ConfigDefinition[] = [
  ofNode(
    'transaction.max.timeout.ms',
    int(1),
    '900000',
    'The longest transaction timeout that a producer may ask for, in ms.',
  ),
  ofNode(
    'transactional.id.expiration.ms',
    long(1000),
    INT64_MAX,
    'A transactional id is deleted when it has not been used for this many ms. A broker with over 90,000 ids also deletes those that have been idle for over a week, the longest idle first.',
  ),
  ofNode(
    'transaction.state.log.num.partitions',
    int(1, 1000),
    '12',
    'Partitions of __transaction_state when it is created; the leader of each coordinates a part of the transactional ids. Later changes have no effect.',
  ),
  ofNode(
    'transaction.state.log.replication.factor',
    short(1, 16),
    '3',
    'Replicas of __transaction_state. With fewer brokers it begins with fewer, and the repair adds the others.',
  ),
  ofNode(
    'transaction.state.log.min.isr',
    int(1, 16),
    '2',
    'min.insync.replicas of __transaction_state when it is created.',
  ),
  ofNode(
    'transaction.state.log.segment.bytes',
    int(65_536),
    '16777216',
    'Segment size of __transaction_state when it is created, in bytes. Only closed segments are compacted.',
  ),
];

const SHARE_GROUPS: readonly ConfigDefinition[] = [
  ofNode(
    'group.share.max.share.sessions',
    int(1, 100_000),
    '2000',
    'Members of share groups that can fetch from this broker at the same time with the Kafka API.',
  ),
  ofNode(
    'queue.ids.max.bytes',
    int(65_536, 2_147_483_647),
    '268435456',
    'Memory of this broker for the ids of jobs within queue.id.window.ms, at 36 bytes each. At the limit, jobs with new ids are refused. The search for jobs by id may take a quarter of this in addition.',
  ),
  ofNode(
    'group.share.delayed.max.bytes',
    int(65_536, 2_147_483_647),
    '268435456',
    'Memory of this broker for the jobs of all queues that wait for their time or a retry. At the limit, queues with many such jobs get no newer ones until some are done. With a heap below 1 GiB, the default is less.',
  ),
  ofNode(
    'share.coordinator.write.timeout.ms',
    int(1, 60_000),
    '5000',
    'Time that a change of the state of a share group may take to be replicated. After that it is tried again.',
  ),
  ofNode(
    'share.coordinator.state.topic.num.partitions',
    int(1, 1000),
    '12',
    'Partitions of __share_group_state, the topic with the state of share groups, when it is created.',
  ),
  ofNode(
    'share.coordinator.state.topic.replication.factor',
    int(1, 16),
    '3',
    'Replicas of __share_group_state. With fewer brokers it begins with fewer, and the repair adds the others.',
  ),
  ofNode(
    'share.coordinator.state.topic.segment.bytes',
    int(65_536),
    '16777216',
    'Segment size of __share_group_state when it is created, in bytes. Only closed segments are compacted.',
  ),
];

const AUTHORIZATION: readonly ConfigDefinition[] = [
  ofNode(
    'authorizer.class.name',
    TEXT,
    undefined,
    'org.apache.kafka.metadata.authorizer.StandardAuthorizer, or StandardAuthorizer for short: the broker checks ACLs. Absent: every client may do everything. Give all brokers the same value.',
  ),
  ofNode(
    'super.users',
    TEXT,
    undefined,
    'Users and teams that may do everything, whatever the ACLs say, separated by semicolons: User:admin;Group:ops.',
  ),
  ofNode(
    'allow.everyone.if.no.acl.found',
    BOOLEAN,
    'false',
    'Whether every client may use a resource to which no ACL applies. This includes the cluster, and so the right to change ACLs and users.',
  ),
  ofNode(
    'trusted.proxies',
    TEXT,
    undefined,
    'IP addresses and subnets of gateways, consoles, registries and their load balancers, separated by commas. ACLs see the addresses that these pass on for their callers. Every program at such an address can claim any other. Give all brokers the same value.',
  ),
  ofNode(
    'users.export.principals',
    TEXT,
    undefined,
    'Principals that may read the SCRAM keys of all users over TLS, for a mirror of this cluster: User:mirror;User:ops. No ACL gives this right, and super users lack it. Give all brokers the same value.',
  ),
  ofNode(
    'users.import.principals',
    TEXT,
    undefined,
    'Principals that may store the SCRAM keys of another cluster over TLS, for a mirror into this cluster. No ACL gives this right, and super users lack it. Give all brokers the same value.',
  ),
];

const LOGGING: readonly ConfigDefinition[] = [
  ofNode(
    'log.level',
    { kind: 'choice', values: ['debug', 'info', 'warn', 'error'] },
    'info',
    'Lowest level of log events that are written.',
  ),
];

/** Configs of one node, read-only at run time. */
export const NODE_CONFIGS: readonly ConfigDefinition[] = [
  ...IDENTITY,
  ...DIRECTORIES,
  ...TIMES,
  ...LIMITS,
  ...TLS_CONFIGS,
  ...SASL_CONFIGS,
  ...KAFKA,
  ...GROUPS,
  ...TRANSACTIONS,
  ...SHARE_GROUPS,
  ...AUTHORIZATION,
  ...REGISTRY_CONFIGS,
  ...STORAGE_CONFIGS,
  ...LOGGING,
];
