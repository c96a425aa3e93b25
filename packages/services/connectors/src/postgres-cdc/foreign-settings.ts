import type { ForeignSettings } from '@moldau/connect';

const names = (list: string): string[] => list.split(/\s+/);

/** The settings of Debezium's connector for PostgreSQL, 1.1 to 3.6, that are no fields here. */
export const FOREIGN: ForeignSettings = {
  noBearing: [
    { names: ['plugin.name'], why: 'The connector always uses pgoutput, which each server has.' },
    {
      names:
        names(`max.queue.size max.queue.size.in.bytes queue.provider.type poll.interval.ms poll.dispatch.interval.ms
        query.fetch.size snapshot.fetch.size snapshot.max.threads snapshot.max.threads.multiplier legacy.snapshot.max.threads
        snapshot.tables.order.by.row.count topic.cache.size memory.management.*
        executor.shutdown.timeout.ms`),
      why: "They tune Debezium's threads and buffers. Here `max.batch.size` and the worker bound the memory.",
    },
    {
      names: names(`slot.max.retries slot.retry.delay.ms retriable.restart.connector.wait.ms
        connection.validation.timeout.ms database.tcpKeepAlive status.update.interval.ms lsn.flush.timeout.* xmin.fetch.interval.ms`),
      why: 'The connector sends its status each second, and the worker starts it again after a lost connection.',
    },
    { names: ['snapshot.isolation.mode'], why: 'A snapshot is always one consistent view.' },
    {
      names: names(`schema.refresh.mode table.ignore.builtin include.schema.changes schema.history.* database.history
        database.history.* database.server.id database.include.list database.exclude.list database.whitelist database.blacklist`),
      why: "A slot streams the users' tables of one database, with their columns. There is no history of schemas.",
    },
    {
      names: names(`incremental.snapshot.* signal.* read.only notification.sink.* topic.transaction transaction.topic
        transaction.metadata.factory snapshot.mode.* snapshot.custom.class snapshot.*.custom.name openlineage.*
        guardrail.collections.limit.action message.prefix.exclude.list`),
      why: 'They are details of features that this connector lacks. The setting that turns one on is reported.',
    },
    {
      names: names('custom.metric.tags statistics.metrics.enabled custom.sanitize.pattern'),
      why: "They concern Debezium's JMX metrics and its log.",
    },
  ],
  warned: [
    {
      names: names('unavailable.value.placeholder toasted.value.placeholder'),
      why: 'An event leaves out a value that PostgreSQL did not send.',
    },
    {
      names: names('snapshot.delay.ms streaming.delay.ms'),
      why: 'The snapshot and the stream begin at once.',
      harmless: ['0'],
    },
    {
      names: ['errors.max.retries'],
      why: 'The worker tries a lost connection again without a limit.',
      harmless: ['-1'],
    },
    {
      names: names('snapshot.locking.mode snapshot.lock.timeout.ms'),
      why: 'A snapshot always locks its tables against ALTER TABLE, and waits up to database.query.timeout.ms for that.',
      harmless: ['shared'],
    },
    {
      names: names('include.unknown.datatypes money.fraction.digits'),
      why: 'A column of the type money or of an unknown type is always read as its text.',
      harmless: ['true'],
    },
    {
      names: names('schema.name.adjustment.mode field.name.adjustment.mode sanitize.field.names'),
      why: 'The converters adjust names, if they have scrub.invalid.names=true.',
      harmless: ['none', 'false'],
    },
    {
      names: names(`column.propagate.source.type datatype.propagate.source.type include.schema.comments
        extended.headers.enabled openlineage.integration.enabled`),
      why: 'An event tells its origin only in the field source.',
      harmless: ['false'],
    },
  ],
  unsupported: [
    {
      names: names('snapshot.select.statement.overrides snapshot.select.statement.overrides.*'),
      instead: 'Give the publication a row filter or a column list, which the snapshot follows.',
    },
    {
      names: names('column.mask.* column.truncate.*'),
      instead:
        'Write column.mask.with.N.chars, column.mask.hash.v2.ALGORITHM.with.salt.SALT or column.truncate.to.N.chars.',
      protects: true,
    },
    {
      names: names('database.sslrootcert database.sslcert database.sslkey database.sslpassword database.sslfactory'),
      instead:
        'Put the PEM text into ssl.truststore.certificates, ssl.keystore.certificate.chain and ssl.keystore.key.',
      harmless: ['org.postgresql.ssl.NonValidatingFactory'],
    },
    {
      names: names('database.initial.statements database.connection.factory.class slot.stream.params'),
      instead: 'Remove it. ALTER ROLE ... SET gives the sessions of the user their settings.',
    },
    {
      names: names('signal.data.collection signal.enabled.channels notification.enabled.channels'),
      instead: 'Remove it. The connector reads new tables by itself, and snapshot.mode=always reads all of them again.',
      harmless: ['source'],
    },
    {
      names: names('slot.drop.on.stop slot.drop_on_stop'),
      instead: 'Call pg_drop_replication_slot after you have deleted the connector.',
      harmless: ['false'],
    },
    {
      names: names('flush.lsn.source lsn.flush.mode'),
      instead: 'Remove it. The connector always moves its slot to what the cluster has committed.',
      harmless: ['true', 'connector', 'connector_and_driver'],
    },
    {
      names: ['offset.mismatch.strategy'],
      instead: 'Set snapshot.mode=when_needed to go on when the slot is ahead of the offset.',
      harmless: ['trust_offset'],
    },
    { names: ['replica.identity.autoset.values'], instead: 'Run ALTER TABLE ... REPLICA IDENTITY yourself.' },
    { names: ['truncate.handling.mode'], instead: 'Set skipped.operations=t.', harmless: ['include'] },
    { names: ['snapshot.query.mode'], instead: 'Give the publication a row filter.', harmless: ['select_all'] },
    { names: ['guardrail.collections.max'], instead: 'Name the tables in table.include.list.', harmless: ['0'] },
    { names: ['message.prefix.include.list'], instead: 'Write the messages to a captured table.' },
    { names: ['provide.transaction.metadata'], instead: 'Group the events by source.txId.', harmless: ['false'] },
    {
      names: names('event.processing.failure.handling.mode event.converting.failure.handling.mode'),
      instead: 'Set errors.tolerance=all.',
      harmless: ['fail'],
    },
    {
      names: names('topic.naming.strategy topic.heartbeat.name'),
      instead: 'Rename the topics with the transform RegexRouter.',
      harmless: ['io.debezium.schema.SchemaTopicNamingStrategy'],
    },
    {
      names: names('converters post.processors sourceinfo.struct.maker source.struct.version'),
      instead: 'Change the events with a transform. REPLICA IDENTITY FULL gives them all large values.',
      harmless: ['v2', 'io.debezium.connector.postgresql.PostgresSourceInfoStructMaker'],
    },
  ],
};
