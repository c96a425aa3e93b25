/** What the tests of other packages use. */
export { GroupWorld, type Reader } from './group-world.ts';
export { NAME_PREFIX } from './requests/boundaries.ts';
export { ENDPOINTS, type Endpoint, isForNodes } from './requests/endpoints.ts';
export { RequestGenerator } from './requests/generator.ts';
export { byName } from './requests/tally.ts';
export { serveWitness, WITNESS_PREFIX } from './requests/witness.ts';
export { clientMachine, sleep } from './workloads/client-machine.ts';
export { Machine } from './world/machine.ts';
export {
  BROKER_IDS,
  brokerAddress,
  brokerHost,
  CONTROLLER_IDS,
  controllerAddress,
  controllerHost,
} from './world/names.ts';
export { bootstrapBrokers, bootstrapKafka } from './world/nodes.ts';
