# `helm test`: test.sh CLIENT_PROPERTIES BROKERS REPLICAS writes a record to a new topic, and reads it again.
# The topic has a partition for each broker, and the read ends only when all their leaders have answered.
set -eu
properties=$1
topic="helm-test-$POD_UID"

run() {
  moldau --command-config "$properties" "$@"
}

run topic create "$topic" --partitions "$2" --replication-factor "$3"
trap 'run topic delete "$topic" --yes' EXIT
echo "$POD_UID" | run produce "$topic"
consumed=$(run consume "$topic" --until-end --format '%v')
if [ "$consumed" != "$POD_UID" ]; then
  echo "produced $POD_UID, but consumed: $consumed" >&2
  exit 1
fi
echo 'produced and consumed a record'

if [ -n "${MOLDAU_REGISTRY_URL:-}" ]; then
  moldau schema list >/dev/null
  echo 'the registry lists its subjects'
fi
if [ -n "${MOLDAU_CONNECT_URL:-}" ]; then
  moldau connect status
  echo 'all tasks of Connect are in the state of their connector'
fi
# All but Connect check this login at the brokers.
for url in ${METRICS_URLS:-}; do
  node --input-type=module --eval '
    import { readFileSync } from "node:fs";
    const [, url] = process.argv;
    const { PASSWORD_METRICS, METRICS_CA } = process.env;
    const { get } = await import(METRICS_CA ? "node:https" : "node:http");
    const tls = METRICS_CA && { ca: readFileSync(METRICS_CA), allowPartialTrustChain: true };
    get(url, { ...tls, auth: `moldau-metrics:${PASSWORD_METRICS}` }, ({ statusCode }) => {
      console.log(`${url} answers ${statusCode}`);
      process.exit(statusCode === 200 ? 0 : 1);
    });
  ' "$url"
done
