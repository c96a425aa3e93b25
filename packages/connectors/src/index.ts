export { CONNECTORS_ENTRY_FILE } from './entry-file.ts';
export { fileSink } from './files/file-sink.ts';
export { fileSource } from './files/file-source.ts';
