export { fileSink } from './files/file-sink.ts';
export { fileSource } from './files/file-source.ts';
export { postgresCdcSource } from './postgres-cdc/source.ts';
export { extractNewRecordState } from './postgres-cdc/unwrap.ts';
export { sqlSink } from './sql/sink.ts';
export { sqlSource } from './sql/source.ts';
