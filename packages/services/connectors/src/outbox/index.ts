export { OutboxDatabase } from './outbox-database.ts';
export { creationSql, publicationOf, slotOf } from './table.ts';
