import { readFile } from "node:fs/promises";
// packages/tools/example/src/market-data.ts
async function loadMarketData() {
	return parsePrices(await readFile(new URL("prices.csv", import.meta.url), "utf8"));
}
function parsePrices(csv) {
	const [first, ...rows] = csv.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
	if (first !== "symbol,date,price") throw new Error(`unexpected header of the market data: ${JSON.stringify(first)}`);
	return rows.map((row) => {
		const [symbol = "", date = "", price] = row.split(",");
		if (symbol !== "" && /^\d{4}-(0[1-9]|1[0-2])-\d\d$/.test(date) && Number(price) > 0) return {
			symbol,
			date,
			price: Number(price)
		};
		throw new Error(`invalid price: ${JSON.stringify(row)}`);
	});
}
export { loadMarketData };
