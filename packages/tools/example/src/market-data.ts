/**
 * Real prices: monthly closing prices of MSFT, AMZN, IBM, GOOG and AAPL from 2000 to 2010, and daily values of the S&P
 * 500 index from 2000 to 2020. The header of `prices.csv` names source and licence.
 */
import { readFile } from 'node:fs/promises';

/** The price of one symbol on one day. */
export interface Price {
  readonly symbol: string;
  /** For example `2000-01-03`. */
  readonly date: string;
  readonly price: number;
}

/** Returns all prices in the order of their dates, as a market would publish them. */
export async function loadMarketData(): Promise<Price[]> {
  return parsePrices(await readFile(new URL('prices.csv', import.meta.url), 'utf8'));
}

/** Parses comment lines, the header `symbol,date,price`, and lines of that form. */
export function parsePrices(csv: string): Price[] {
  const [first, ...rows] = csv.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  if (first !== 'symbol,date,price') throw new Error(`unexpected header of the market data: ${JSON.stringify(first)}`);
  return rows.map((row) => {
    const [symbol = '', date = '', price] = row.split(',');
    if (symbol !== '' && /^\d{4}-(0[1-9]|1[0-2])-\d\d$/.test(date) && Number(price) > 0)
      return { symbol, date, price: Number(price) };
    throw new Error(`invalid price: ${JSON.stringify(row)}`);
  });
}
