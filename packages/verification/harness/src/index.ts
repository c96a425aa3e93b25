export { activeController, ensureTopic, type PartitionFacts, partitionsOf } from './cluster-facts.ts';
export { endsWithUs } from './ends-with-us.ts';
export { installed, installedJars, KAFKA_VERSION } from './installed.ts';
export { html, Markup } from './markup.ts';
export { runScript, type Script, wholeNumber } from './script.ts';
export { runTool } from './tool.ts';
