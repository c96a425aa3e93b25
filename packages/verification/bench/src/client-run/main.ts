/** Runs one measurement of one client. Reads its options as JSON from the arguments, and prints the figures as JSON. */
import type { OpenDriver } from './driver.ts';
import { kafkaJsDriver } from './kafkajs-driver.ts';
import { type Measure, type MeasureOptions, measure } from './measures.ts';
import { moldauDriver } from './moldau-driver.ts';
import { platformaticDriver } from './platformatic-driver.ts';

const DRIVERS: Readonly<Record<string, OpenDriver>> = {
  moldau: moldauDriver,
  kafkajs: kafkaJsDriver,
  '@platformatic/kafka': platformaticDriver,
};

interface Order extends MeasureOptions {
  readonly client: string;
  readonly measure: Measure;
  readonly address: string;
  readonly folder: string;
}

const order = JSON.parse(process.argv[2] ?? '{}') as Order;
const open = DRIVERS[order.client];
if (open === undefined) throw new Error(`there is no driver for ${order.client}`);
const figures = await measure(order.measure, await open(order), order);
process.stdout.write(`${JSON.stringify(figures)}\n`, () => process.exit(0));
