export { fileSink } from './files/file-sink.ts';
export { fileSource } from './files/file-source.ts';
