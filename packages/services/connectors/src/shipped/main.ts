/** The module that a worker and each of its task threads import to get the shipped connectors. */
export * from '../index.ts';
