// packages/verification/chaos/src/clock-offset/main.ts
const real = Date.now;
let offsetMs = 0;
Date.now = () => real() + offsetMs;
process.on("message", (message) => {
	if (typeof message !== "object" || message === null || !("wallClockOffsetMs" in message)) return;
	offsetMs = Number(message.wallClockOffsetMs);
});
export {};
