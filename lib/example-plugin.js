import { sqlSink } from "./connectors-shared.js";
import { present } from "./base.js";
import { defineSource, field } from "./connect-shared.js";
import { loadMarketData } from "./market-data.js";
import { setTimeout } from "node:timers/promises";
// packages/tools/example/src/price-source.ts
const TICK_MS = 100;
const PRICES_PER_TICK = 50;
const PARTITION = { file: "prices.csv" };
const priceSource = defineSource({
	name: "PriceSource",
	version: "1",
	description: "Replays real prices, 500 each second.",
	config: {
		topic: field.string({ doc: "Topic for the prices." }),
		skip: field.long({
			doc: "Number of prices to leave out, if there is no offset yet.",
			default: 0,
			min: 0
		})
	},
	isExactlyOnce: () => true,
	checkOffset: ({ offset }) => offset === null || Number.isSafeInteger(offset["published"]) && Number(offset["published"]) >= 0 ? void 0 : "An offset has the whole number \"published\".",
	async *poll({ config, offset, signal }) {
		const prices = await loadMarketData();
		let published = Number(offset(PARTITION)?.["published"] ?? config.skip);
		while (!signal.aborted) {
			const tick = setTimeout(TICK_MS);
			yield {
				records: Array.from({ length: PRICES_PER_TICK }, () => {
					const price = present(prices[published % prices.length], "a price");
					const round = Math.floor(published++ / prices.length);
					return {
						topic: config.topic,
						key: price.symbol,
						value: {
							...price,
							round
						}
					};
				}),
				offsets: [{
					partition: PARTITION,
					offset: { published }
				}]
			};
			await tick;
		}
	}
});
export { priceSource, sqlSink };
