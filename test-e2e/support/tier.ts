export { IS_NIGHTLY, sampled } from '@moldau/sim-host/test-tier';
