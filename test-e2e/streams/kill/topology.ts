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
export const ITEM_WINDOWS = topic('item-windows', windowed(string(), WINDOW_MS), int64());
export const PAID = topic('paid', string(), string());

/**
 * Returns a topology whose results do not depend on timing. The order of the source decides which records are late, also
 * after a repartition topic. The grace of the join covers the disorder of its sources, and not the pauses of its feeders.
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
    .groupBy((order) => order.item, string())
    .windowedBy(tumbling(WINDOW_MS, { grace: GRACE_MS }))
    .count({ store: 'per-item-window' })
    .suppress()
    .to(ITEM_WINDOWS);
  orders
    .selectKey((order) => order.id)
    .withCodecs({ key: string() })
    .join(builder.stream(PAYMENTS), (order, payment) => `${order.item} ${payment}`, {
      within: JOIN_MS,
      grace: '10s',
      name: 'paid',
    })
    .to(PAID);
  return builder;
}
