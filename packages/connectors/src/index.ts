export { postgresCdcSource } from './postgres-cdc/source.ts';
export { extractNewRecordState } from './postgres-cdc/unwrap.ts';
export { sqlSink } from './sql/sink.ts';
export { sqlSource } from './sql/source.ts';
