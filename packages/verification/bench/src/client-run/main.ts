/** Runs one measurement of one client. Reads its options as JSON from the arguments, and prints the figures as JSON. */
import { createClient } from '@moldau/client';
import type { OpenDriver } from './driver.ts';
import { kafkaJsDriver } from './kafkajs-driver.ts';
import { type Measure, type MeasureOptions, measure } from './measures.ts';
import { moldauDriver } from './moldau-driver.ts';
import { platformaticDriver } from './platformatic-driver.ts';

const DRIVERS: Readonly<Record<string, OpenDriver>> = {
  moldau: ({ address }) => Promise.resolve(moldauDriver(createClient({ bootstrap: [`kafka://${address}`] }))),
  kafkajs: kafkaJsDriver,
  '@platformatic/kafka': platformaticDriver,
};

interface Order extends MeasureOptions {
  readonly client: string;
  readonly measure: Measure | 'settings';
  readonly address: string;
  readonly folder: string;
}

const order = JSON.parse(process.argv[2] ?? '{}') as Order;
const open = DRIVERS[order.client];
if (open === undefined) throw new Error(`there is no driver for ${order.client}`);
const driver = await open(order);
let figures = {};
if (order.measure === 'settings') {
  // Only this process loads the check, so that the measured ones have none of its code.
  const { checkWireSettings } = await import('./wire-settings.ts');
  await checkWireSettings(driver, order).catch((error: unknown) => {
    process.stderr.write(`${String(error)}\n`);
    process.exit(1);
  });
} else figures = await measure(order.measure, driver, order);
process.stdout.write(`${JSON.stringify(figures)}\n`, () => process.exit(0));
