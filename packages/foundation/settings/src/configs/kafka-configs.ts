/**
 * Settings and configs that only Kafka has, each with what to do instead. A name with a final dot is a prefix, and the
 * first match counts. A test compares the lists with Kafka's own definitions.
 */
type Replacements = readonly (readonly [advice: string, names: readonly string[]])[];

const UPLOAD_INTERVAL = 'Remove it: brokers upload all new records once in each remote.log.manager.task.interval.ms';
const DECOMPRESSED_SIZE = 'Remove it: the limit for a decompressed batch is always 256 MiB';
const NO_STREAMS_GROUPS = 'Remove it, and run Kafka Streams with group.protocol=classic';
const ASSIGNS_AT_ONCE = 'Remove it: the coordinator assigns partitions when the group changes';

const OF_TOPICS: Replacements = [
  [UPLOAD_INTERVAL, ['remote.copy.lag.']],
  [DECOMPRESSED_SIZE, ['max.decompressed.message.bytes']],
  ['Use segment.bytes', ['internal.segment.bytes']],
  ['Use message.timestamp.before.max.ms and message.timestamp.after.max.ms', ['message.timestamp.difference.max.ms']],
  [
    'Remove it: batches always have format 2, and are never converted',
    ['message.format.version', 'message.downconversion.enable'],
  ],
];

const OF_GROUPS: Replacements = [
  [NO_STREAMS_GROUPS, ['streams.']],
  [
    ASSIGNS_AT_ONCE,
    ['consumer', 'share'].flatMap((kind) => [`${kind}.assignment.interval.ms`, `${kind}.assignor.offload.enable`]),
  ],
];

const OF_NODES: Replacements = [
  ['Use node.id', ['broker.id', 'broker.id.generation.enable', 'reserved.broker.max.id']],
  ['Use controller.quorum.voters, with id@host:port of each controller', ['controller.quorum.bootstrap.servers']],
  ['Moldau has controllers instead of ZooKeeper: use controller.quorum.voters', ['zookeeper.']],
  [
    'Remove it: controllers use the listener named CONTROLLER',
    ['controller.listener.names', 'control.plane.listener.name'],
  ],
  [
    'Remove it: brokers use the listener named GRPC, so add GRPC://host:port to listeners',
    ['inter.broker.listener.name'],
  ],
  ['Use listeners', ['port', 'host.name']],
  ['Use advertised.listeners', ['advertised.port', 'advertised.host.name']],
  [
    'Remove it: the level of metadata.version says what the nodes use',
    ['inter.broker.protocol.version', 'log.message.format.version'],
  ],
  [
    'Remove it: nodes authenticate with certificates, see node.principals',
    ['sasl.mechanism.inter.broker.protocol', 'sasl.mechanism.controller.protocol'],
  ],
  ['Remove it: users are in the cluster, see moldau user create', ['sasl.jaas.config']],
  [
    'Use log.message.timestamp.before.max.ms and log.message.timestamp.after.max.ms',
    ['log.message.timestamp.difference.max.ms'],
  ],
  ['Remove it: /metrics of admin.listener serves the metrics', ['metric.reporters', 'kafka.metrics.', 'metrics.']],
  [
    'Remove it: Moldau has no pools of threads to size',
    [
      'num.network.threads',
      'num.io.threads',
      'num.replica.fetchers',
      'num.recovery.threads.per.data.dir',
      'background.threads',
      'log.cleaner.threads',
      'num.replica.alter.log.dirs.threads',
      'group.coordinator.threads',
      'group.coordinator.background.threads',
      'share.coordinator.threads',
    ],
  ],
  [
    'Remove it: Moldau sizes its buffers and queues itself',
    [
      'socket.send.buffer.bytes',
      'socket.receive.buffer.bytes',
      'queued.max.requests',
      'replica.fetch.max.bytes',
      'replica.socket.receive.buffer.bytes',
      'queued.max.request.bytes',
      'socket.listen.backlog.size',
      'fetch.max.bytes',
      'max.incremental.fetch.session.cache.slots',
      'max.request.partition.size.limit',
      'log.cleaner.io.buffer.',
      'offsets.load.buffer.size',
      'transaction.state.log.load.buffer.size',
      'share.coordinator.load.buffer.size',
      ...['group', 'share'].flatMap((kind) => [
        `${kind}.coordinator.cached.buffer.max.bytes`,
        `${kind}.coordinator.append.linger.ms`,
      ]),
      ...['fetch', 'producer', 'delete.records', 'share.fetch'].map(
        (kind) => `${kind}.purgatory.purge.interval.requests`,
      ),
    ],
  ],
  [
    'Moldau needs no plugin for tiered storage: use remote.log.storage.url',
    ['remote.log.storage.manager.', 'remote.log.metadata.', 'rsm.config.', 'rlmm.config.'],
  ],
  ['Use remote.log.storage.cache.bytes', ['remote.log.index.file.cache.']],
  [
    'Remove it: tiered storage has no such pool, quota or wait',
    [
      'remote.log.manager.copy.',
      'remote.log.manager.fetch.',
      'remote.log.manager.thread.',
      'remote.log.manager.copier.',
      'remote.log.manager.expiration.',
      'remote.log.manager.follower.',
      'remote.log.manager.task.retry.',
      'remote.log.reader.',
      'remote.fetch.max.wait.ms',
      'remote.list.offsets.request.timeout.ms',
    ],
  ],
  [
    'Remove it: this is always on',
    [
      'follower.fetch.last.tiered.offset.enable',
      'delete.topic.enable',
      'log.cleaner.enable',
      'controlled.shutdown.enable',
      'transaction.partition.verification.enable',
    ],
  ],
  [UPLOAD_INTERVAL, ['log.remote.copy.lag.']],
  [DECOMPRESSED_SIZE, ['max.decompressed.message.bytes']],
  [NO_STREAMS_GROUPS, ['group.streams.']],
  [
    ASSIGNS_AT_ONCE,
    ['consumer', 'share'].flatMap((kind) =>
      [
        'assignment.interval.ms',
        'min.assignment.interval.ms',
        'max.assignment.interval.ms',
        'assignor.offload.enable',
      ].map((name) => `group.${kind}.${name}`),
    ),
  ],
  [
    'Remove it: the bounds of the configs of groups are fixed, see docs/reference/settings.md',
    ['min', 'max'].flatMap((bound) => [
      ...['heartbeat.interval.ms', 'session.timeout.ms'].flatMap((name) => [
        `group.consumer.${bound}.${name}`,
        `group.share.${bound}.${name}`,
      ]),
      ...['delivery.count.limit', 'partition.max.record.locks', 'record.lock.duration.ms'].map(
        (name) => `group.share.${bound}.${name}`,
      ),
    ]),
  ],
  [
    'Remove it: classic, consumer and share groups are always served, with the assignors uniform, range and simple',
    [
      'group.coordinator.rebalance.protocols',
      'group.consumer.assignors',
      'group.share.assignors',
      'group.share.enable',
    ],
  ],
  ['Use log.dirs', ['log.dir']],
  ['Set it on the running broker, with `moldau broker config set`', ['cordoned.log.dirs']],
  ['Use max.connections.per.ip, which applies to all addresses', ['max.connections.per.ip.overrides']],
  [
    'Remove it, and pass secrets in variables such as MOLDAU_SSL_KEY_PASSWORD',
    ['config.providers', 'config.providers.'],
  ],
  ['Use ssl.principal.mapping.rules: Moldau loads no Java classes', ['principal.builder.class']],
  ['Use ssl.enabled.protocols', ['ssl.protocol']],
  [
    'Remove it: Moldau loads no Java classes or security providers',
    [
      'alter.config.policy.class.name',
      'create.topic.policy.class.name',
      'client.quota.callback.class',
      'group.share.dlq.manager.class.name',
      'group.share.persister.class.name',
      'sasl.client.callback.handler.class',
      'sasl.server.callback.handler.class',
      'sasl.oauthbearer.jwt.',
      'security.providers',
      'ssl.engine.factory.class',
      'ssl.provider',
      'ssl.secure.random.implementation',
      'ssl.keymanager.algorithm',
      'ssl.trustmanager.algorithm',
    ],
  ],
  ['Moldau has no Kerberos: use SCRAM, OAUTHBEARER or client certificates', ['sasl.kerberos.']],
  [
    'Remove it: it is for logging in, and nodes authenticate with certificates',
    [
      'sasl.login.',
      'sasl.oauthbearer.assertion.',
      'sasl.oauthbearer.client.',
      'sasl.oauthbearer.scope',
      'sasl.oauthbearer.token.endpoint.url',
    ],
  ],
  ['Remove it: rights come from ACLs, not from scopes', ['sasl.oauthbearer.scope.claim.name']],
  [
    'Use sasl.oauthbearer.expected.audience and sasl.oauthbearer.expected.issuer',
    ['sasl.oauthbearer.allow.unverified.'],
  ],
  ['Remove it: a node takes a renewed certificate from its files, see ssl.reload.interval.ms', ['ssl.allow.']],
  ['Remove it, and add a controller with `moldau cluster quorum add`', ['controller.quorum.auto.join.enable']],
  [
    'Use controller.quorum.election.timeout.ms',
    ['controller.quorum.fetch.timeout.ms', 'controller.quorum.election.backoff.max.ms'],
  ],
  ['Use broker.session.timeout.ms, from which the interval follows', ['broker.heartbeat.interval.ms']],
  ['Remove it: leaders push records to their followers', ['replica.fetch.', 'replica.socket.timeout.ms']],
  [
    'Remove it: the topic config durability says what is on disk when a record is acknowledged',
    ['log.flush.offset.', 'log.flush.start.', 'log.flush.scheduler.', 'replica.high.watermark.checkpoint.interval.ms'],
  ],
  [
    'Remove it: controllers size, snapshot and trim the metadata log themselves',
    ['metadata.log.max.', 'metadata.log.segment.', 'metadata.max.', 'internal.metadata.'],
  ],
  [
    'Remove it: the windows over which quotas are measured are fixed',
    [
      'quota.window.',
      'replication.quota.window.',
      'controller.quota.window.',
      'alter.log.dirs.replication.quota.window.',
    ],
  ],
  [
    'Set it as a config of the internal topic, once that exists',
    [
      'offsets.topic.compression.codec',
      'share.coordinator.state.topic.compression.codec',
      'share.coordinator.state.topic.min.isr',
    ],
  ],
  [
    'Remove it: Moldau does not have this feature',
    [
      'telemetry.max.bytes',
      'transaction.two.phase.commit.enable',
      'early.start.listeners',
      'unclean.leader.election.interval.ms',
      'unstable.',
    ],
  ],
  [
    'Remove it: Moldau chooses this interval, timeout or size itself',
    [
      'add.partitions.to.txn.retry.',
      'controller.performance.',
      'controller.quorum.append.',
      'controller.quorum.fetch.',
      'controller.quorum.request.',
      'controller.quorum.retry.',
      'controller.socket.timeout.ms',
      'delegation.token.expiry.check.interval.ms',
      'group.consumer.regex.refresh.interval.ms',
      'group.share.initialize.retry.interval.ms',
      'initial.broker.registration.timeout.ms',
      'log.dir.failure.timeout.ms',
      'log.initial.task.delay.ms',
      'producer.id.expiration.check.interval.ms',
      'request.timeout.ms',
      'sasl.oauthbearer.jwks.endpoint.retry.',
      'server.max.startup.time.ms',
      'share.coordinator.cold.',
      'share.coordinator.snapshot.',
      'share.coordinator.state.topic.prune.interval.ms',
      'socket.connection.setup.',
      'transaction.abort.timed.out.transaction.cleanup.interval.ms',
      'transaction.remove.expired.transaction.cleanup.interval.ms',
    ],
  ],
];

const REPLACEMENTS: Record<'topic' | 'group' | 'node', Replacements> = {
  topic: OF_TOPICS,
  group: OF_GROUPS,
  node: OF_NODES,
};

/** Returns what to do instead of a setting that only Kafka has; undefined for any other name. */
export function insteadOfKafkaConfig(of: keyof typeof REPLACEMENTS, name: string): string | undefined {
  // The prefix of a listener may end with a mechanism of SASL.
  const own = name.startsWith('listener.name.') && name.endsWith('.sasl.jaas.config') ? 'sasl.jaas.config' : name;
  const matches = (each: string): boolean => (each.endsWith('.') ? own.startsWith(each) : own === each);
  return REPLACEMENTS[of].find(([, names]) => names.some(matches))?.[0];
}
