export { Attention } from './attention.ts';
export { runExample } from './run-example.ts';
