export { sqlSink } from './sql/sink.ts';
export { sqlSource } from './sql/source.ts';
