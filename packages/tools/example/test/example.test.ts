import { styleText } from 'node:util';
import { TestDriver } from '@moldau/streams';
import { describe, expect, test } from 'vitest';
import { Attention } from '../src/attention.ts';
import { renderPlain, renderView, type ViewState } from '../src/live-view.ts';
import { loadMarketData, parsePrices, replayOf } from '../src/market-data.ts';
import { publishedCount } from '../src/old-formats/index.ts';
import { runView } from '../src/run-view.ts';
import { signalsTopology } from '../src/signals.ts';
import { decide } from '../src/strategies.ts';
import { ORDERS, PRICES, type PriceEvent, SIGNALS } from '../src/topics.ts';

test('the view prints no rate for the moment before its stop', async () => {
  const [stop, lines] = [new AbortController(), [] as string[]];
  const stdout = { write: (line: string) => lines.push(line) };
  const context = { stdout, signal: stop.signal, notices: { showIn: () => undefined }, nodes: () => [], services: [] };
  const client = { admin: () => ({ describeTopics: async () => [], listOffsets: async () => [] }) };
  const seen = { priceCount: 5, averages: new Map(), orders: [], orderCount: 0 };
  const viewing = runView(context as never, { client, seen, file: '', attention: { isWatched: true } } as never);
  stop.abort();
  await viewing;
  expect(lines).toEqual([]);
});

describe('market data', () => {
  test('the file has six symbols, sorted by date', async () => {
    const prices = await loadMarketData();
    expect(new Set(prices.map(({ symbol }) => symbol))).toEqual(
      new Set(['MSFT', 'AMZN', 'IBM', 'GOOG', 'AAPL', 'SP500']),
    );
    expect(prices.length).toBeGreaterThan(5_000);
    const dates = prices.map(({ date }) => date);
    expect(dates).toEqual(dates.toSorted());
  });

  test.for([0, 300, 12_000])(
    'after %d earlier prices each symbol continues, in a sixth of the turns',
    async (count) => {
      const prices = await loadMarketData();
      const inFileOrder = [0, 1, 2, 3].flatMap((round) => prices.map((price) => ({ ...price, round }))).slice(count);
      const replayed = [...Array(600).keys()].map(replayOf(prices, count));
      for (let partition = 0; partition < 6; partition++) {
        const own = replayed.filter((each) => each.partition === partition);
        expect(own).toMatchObject(inFileOrder.filter(({ symbol }) => symbol === own[0]?.symbol).slice(0, 100));
        expect(own).toHaveLength(100);
      }
    },
  );

  test('comments are skipped', () => {
    expect(parsePrices('# of Feb\n#\nsymbol,date,price\r\nMSFT,2000-02-01,36.35\r\n')).toEqual([
      { symbol: 'MSFT', date: '2000-02-01', price: 36.35 },
    ]);
  });

  test('invalid lines are rejected', () => {
    expect(() => parsePrices('symbol,date,price\nMSFT,Foo 1 2000,1')).toThrow('invalid price');
    expect(() => parsePrices('a,b')).toThrow('unexpected header');
  });
});

describe('earlier data', () => {
  const prices = ['2000-01-01', '2000-01-02', '2000-01-03'].map((date) => ({ symbol: 'A', date, price: 1 }));
  const event = (index: number, round: number): PriceEvent => ({
    symbol: 'A',
    price: 1,
    date: `2000-01-0${index + 1}`,
    round,
  });

  test('the feed continues after the furthest price of all partitions', () => {
    expect(publishedCount(prices, [])).toBe(0);
    expect(publishedCount(prices, [event(0, 0)])).toBe(1);
    expect(publishedCount(prices, [event(1, 2), event(2, 1)])).toBe(8);
  });

  test('the feed starts from the beginning if the log has unknown prices', () => {
    expect(publishedCount(prices, [{ ...event(0, 3), symbol: 'B' }])).toBe(0);
  });
});

test('signals: a closed window has its average, its last price and the sum of the orders', () => {
  using driver = new TestDriver(signalsTopology().build());
  const [key, date] = ['IBM', '2001-01-01'];
  const order = { symbol: key, date, price: 9, quantity: 100, cause: '0:0' };
  driver.pipe(ORDERS, [
    { key, value: { ...order, side: 'buy' } },
    { key, value: { ...order, side: 'buy', strategy: 'trend' } },
    { key, value: { ...order, side: 'sell', strategy: 'reversion' } },
  ]);
  const priceAt = (timestamp: number, price: number) => ({
    key,
    timestamp,
    value: { symbol: key, date, price, round: 0 },
  });
  driver.pipe(PRICES, [priceAt(0, 10), priceAt(999, 20)]);
  expect(driver.read(SIGNALS)).toEqual([]);
  driver.pipe(PRICES, priceAt(1000, 30));
  expect(driver.read(SIGNALS)).toMatchObject([
    { key, value: { symbol: key, date, price: 20, average: 15, positions: { trend: 200, reversion: -100 } } },
  ]);
});

test.for([
  [102, {}, 'buy', 'sell'],
  [98, {}, 'sell', 'buy'],
  [100.5, {}, undefined, undefined],
  [102, { trend: 500, reversion: -500 }, undefined, undefined],
  [98, { trend: 500, reversion: -500 }, 'sell', 'buy'],
] as const)('strategies: at %d against 100 with %j, trend does %s and reversion %s', ([price, positions, ...sides]) => {
  const signal = { symbol: 'IBM', date: '2001-01-01', price, average: 100, positions };
  expect([decide('trend', signal), decide('reversion', signal)]).toEqual(sides);
});

test('attention: it ends some time after each look, and a stop ends the wait for it', async () => {
  using attention = new Attention(1);
  const { signal } = new AbortController();
  await attention.until('unwatched', signal);
  const watched = attention.until('watched', signal);
  attention.look();
  await watched;
  expect(attention.isWatched).toBe(true);
  await attention.until('unwatched', signal);
  await attention.until('watched', AbortSignal.abort());
  expect(attention.isWatched).toBe(false);
});

describe('live view', () => {
  const view: ViewState = {
    dataOption: ' --data d',
    nodes: [
      { name: 'broker-1', state: 'running', pid: 7, grpc: 'g', kafka: '', admin: 'a' },
      { name: 'broker-2', state: 'killed', pid: null, grpc: 'g', kafka: '', admin: 'a' },
    ],
    services: new Map([['console', 'http://127.0.0.1:8080']]),
    acknowledgedPerSecond: 500,
    acknowledged: 1234,
    averages: new Map([
      ['MSFT', 30],
      ['IBM', 9.25],
    ]),
    partitions: [{ partition: 0, leader: 1, replicas: [1, 2], isr: [1], highWatermark: 42n }],
    orders: [
      { symbol: 'IBM', date: '2001-01-01', side: 'buy', quantity: 100, price: 9.5, strategy: 'trend', cause: '0:0' },
    ],
    orderCount: 17,
    database: { file: 'd/orders.db', rows: 40 },
    notices: ['broker-2: ended by SIGKILL'],
  };

  test('the screen shows nodes, partitions, orders', () => {
    expect(renderView(view, (_, text) => text).slice(1)).toMatchInlineSnapshot(`
      [
        "console http://127.0.0.1:8080",
        "● broker-1 7   ● broker-2 killed",
        "",
        "prices     500 acknowledged/s   1234 in all",
        "averages  IBM 9.25   MSFT 30.00",
        "",
        "partition  leader  in sync    high watermark",
        "        0       1  1 2                    42",
        "",
        "orders (17), 40 rows in d/orders.db",
        "2001-01-01  buy   100 IBM    at      9.50  trend",
        "",
        "broker-2: ended by SIGKILL",
      ]
    `);
  });

  test('printed commands select this cluster', () => {
    expect(renderView(view, (_, text) => text)[0]).toContain('npx moldau dev kill|start 1 --data d');
  });

  test('stopped nodes and replicas are red', () => {
    const text = renderView(view, (style, text) => styleText(style, text, { validateStream: false })).join('\n');
    expect(text).toContain('\u001b[31m● broker-2 killed\u001b[39m');
    expect(text).toContain('\u001b[31m2\u001b[39m');
  });

  test('without a terminal the view is one line', () => {
    expect(renderPlain(view)).toBe(
      'prices 500/s acknowledged, 1234 in all; leaders 1; 1 of 1 partitions not fully in sync; orders 17, 40 rows in SQLite; broker-2 killed',
    );
  });
});
