import { createClient, pinoLogger, sharedExposition } from "./core.js";
import { Callers, jsonResponse, serveHttp } from "./http.js";
import { HEALTH, METRICS, gatewayApp } from "./gateway-app.js";
import { Hono } from "hono";
// packages/services/gateway/src/gateway.ts
const LISTEN_DEFAULT = "127.0.0.1:8082";
async function startGateway(options) {
	const { listen = LISTEN_DEFAULT, logger = pinoLogger({ level: "warn" }) } = options;
	const callers = new Callers({
		...options,
		logger
	});
	try {
		const hasLogins = await callers.needsLogin();
		const ownClient = hasLogins && !hasOwnLogin(options.client) ? void 0 : createClient(options.client);
		const routes = gatewayApp({
			...options,
			ownClient,
			alsoServed: [HEALTH, METRICS],
			callerOf: (c) => callers.of(c)
		});
		const metrics = sharedExposition(() => [
			server,
			callers,
			routes
		]);
		const app = new Hono().get(HEALTH.path, () => jsonResponse({ status: "healthy" })).get(METRICS.path, async (c) => {
			await callers.of(c);
			return new Response(await metrics(), { headers: { "content-type": "text/plain; version=0.0.4; charset=utf-8" } });
		}).route("/", routes.app);
		const server = await serveHttp({
			...options,
			listen,
			app,
			logger,
			hasLogins,
			realm: "moldau gateway"
		});
		const close = async () => {
			await server.close();
			await routes.close();
			await Promise.all([callers.close(), ownClient?.close()]);
		};
		return {
			url: server.url,
			close,
			[Symbol.asyncDispose]: close
		};
	} catch (error) {
		await callers.close();
		throw error;
	}
}
function hasOwnLogin({ sasl, tls }) {
	return sasl !== void 0 || typeof tls === "object" && (tls.cert ?? tls.pfx) !== void 0;
}
export { startGateway };
