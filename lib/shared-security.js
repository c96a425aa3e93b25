import process from "node:process";
import { once } from "node:events";
// packages/verification/chaos/src/shared-security.ts
function shareSecurity(child, { tls, sasl }) {
	const answer = (message) => void child.send(message, () => void 0);
	child.on("message", (question) => {
		if (sasl?.mechanism !== "oauthbearer") return answer({
			tls,
			sasl
		});
		if (question === "security") return answer({
			tls,
			sasl: {
				...sasl,
				token: void 0
			}
		});
		Promise.resolve().then(sasl.token).then((token) => answer({ token }), (error) => answer({ error }));
	});
}
async function securityOfParent() {
	const { tls, sasl } = await ask("security");
	const token = async () => (await ask("token")).token;
	return {
		tls,
		sasl: sasl?.mechanism === "oauthbearer" ? {
			...sasl,
			token
		} : sasl
	};
}
async function ask(question) {
	process.send?.(question);
	const [answer] = await once(process, "message");
	if ("error" in answer) throw answer.error;
	return answer;
}
export { securityOfParent, shareSecurity };
