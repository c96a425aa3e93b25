/** The plugin of the example's worker. The thread of each task imports this file. */
export { sqlSink } from '@moldau/connectors';
export { priceSource } from './price-source.ts';
