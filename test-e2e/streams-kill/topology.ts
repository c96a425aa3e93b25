import { type Builder, int64, json, streams, string, topic, tumbling, windowed } from '@moldau/streams';

export const WINDOW_MS = 1_000;
export const GRACE_MS = 500;
export const JOIN_MS = 5_000;

export interface Order {
  readonly id: string;
  readonly item: string;
}

/** By user. */
export const ORDERS = topic('orders', string(), json<Order>());
/** By the id of the order. */
export const PAYMENTS = topic('payments', string(), string());
export const ITEMS = topic('items', string(), int64());
export const WINDOWS = topic('windows', windowed(string(), WINDOW_MS), int64());
export const PAID = topic('paid', string(), string());

/**
 * Returns a topology whose results do not depend on timing. The windows read their source directly, so its order
 * decides which records are late. The join reads a repartition topic, which a killed task holds back, so its grace
 * outlasts the run.
 */
export function shop(): Builder {
  const builder = streams();
  const orders = builder.stream(ORDERS);
  orders
    .groupBy((order) => order.item, string())
    .count({ store: 'per-item' })
    .to(ITEMS);
  orders
    .groupByKey()
    .windowedBy(tumbling(WINDOW_MS, { grace: GRACE_MS, keep: '1d' }))
    .count({ store: 'per-window' })
    .suppress()
    .to(WINDOWS);
  orders
    .selectKey((order) => order.id)
    .withCodecs({ key: string() })
    .join(builder.stream(PAYMENTS), (order, payment) => `${order.item} ${payment}`, {
      within: JOIN_MS,
      grace: '1d',
      name: 'paid',
    })
    .to(PAID);
  return builder;
}
