/**
 * Loaded into a node before its own code (`node --import`): shifts the wall clock by the offset that the supervisor
 * sends. Only nodes of scenarios with clock jumps load it.
 */
const real = Date.now;
let offsetMs = 0;

Date.now = () => real() + offsetMs;

process.on('message', (message: unknown) => {
  if (typeof message !== 'object' || message === null || !('wallClockOffsetMs' in message)) return;
  offsetMs = Number(message.wallClockOffsetMs);
});
