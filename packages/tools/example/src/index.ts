export { runExample } from './run-example.ts';
