import type { Consumer } from '../core/consumer/consumer.ts';
import type { ConsumerOptions } from '../core/consumer/consumer-options.ts';
import type { LibraryPorts } from '../core/ports/ports.ts';
import type { Producer } from '../core/producer/producer.ts';
import type { ProducerOptions } from '../core/producer/producer-options.ts';
import type { Admin } from './admin.ts';

/** A `Client` without its jobs. Topic stores and schedules are built on this view of it. */
export interface BaseClient {
  readonly ports: LibraryPorts;
  producer(options?: ProducerOptions): Producer;
  consumer(options: ConsumerOptions): Consumer;
  admin(): Admin;
}
