export { IS_NIGHTLY } from '@moldau/sim-host/test-tier';
