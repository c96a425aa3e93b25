export { activeController, ensureTopic, type PartitionFacts, partitionsOf } from './cluster-facts.ts';
export { type Demotions, demotionsSince, demotionsText } from './demotions.ts';
export { DOWNLOADS, downloadFolder, fillOnce } from './download-cache.ts';
export { ensureConda, ensureInstalled, ensureJars, ensureNpm, KAFKA_VERSION } from './installed.ts';
export { killOnExit } from './kill-on-exit.ts';
export { withLock } from './lock.ts';
export { html, Markup } from './markup.ts';
export { runScript, type Script, wholeNumber } from './script.ts';
export { runTool } from './tool.ts';
