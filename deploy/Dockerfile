# In the root of a checkout: docker build -f deploy/Dockerfile -t moldau .
# docs/guide/containers.md says what BASE must contain, and how to build for amd64 and arm64, or without a registry.
ARG BASE=node:26-bookworm-slim

# Collects the files of the image. Its tools and caches stay behind. It runs on the platform of the image, for tini.
FROM ${BASE} AS files
# Node does not reap orphans, so it cannot be process 1.
RUN command -v tini-static || { apt-get update && apt-get install -y --no-install-recommends tini; }
# With deploy/dist and lib, if the script below has run before the build. It replaces them if they are out of date.
COPY . /checkout
# For `moldau version`, because the build has no .git: --build-arg COMMIT=$(git describe --always --dirty --abbrev=12 --exclude='*')
# Without it, the image has the commit of a lib that matches the sources, or else "unknown".
ARG COMMIT=
RUN /checkout/deploy/image/install-modules.sh && if [ -n "$COMMIT" ]; then echo "$COMMIT" >/checkout/lib/.commit; fi
# find: Node can require the ES modules, so only Jest needs the copies in CommonJS, and only compilers need the types.
# @moldau/connect: plugins below /opt/moldau import it.
# drop-npx: hints must name the command as it is called here.
# chmod: the checkout may be readable only for its owner.
RUN cd /checkout && mkdir -p /image/usr/local/bin /image/opt/moldau \
 && cp -a LICENSE package.json lib deploy/image/health.mjs deploy/dist/node_modules /image/opt/moldau \
 && find /image/opt/moldau/lib \( -name '*.cjs' -o -name '*.d.ts' \) -delete \
 && node deploy/image/drop-npx.mjs /image/opt/moldau/lib \
 && sdk=/image/opt/moldau/node_modules/@moldau/connect && mkdir -p $sdk \
 && echo '{ "type": "module", "exports": "./index.js" }' >$sdk/package.json \
 && echo "export * from '../../../lib/connect.js';" >$sdk/index.js \
 && cp deploy/image/moldau /image/usr/local/bin && cp "$(command -v tini-static)" /image/usr/local/bin/tini \
 && chmod -R a+rX,go-w /image
# The native packages must load on this platform and base. Otherwise the build fails here, and not the first node.
RUN cd /image/opt/moldau && node --input-type=module --eval "import 'level'; import '@node-rs/crc32'"

FROM ${BASE}
LABEL org.opencontainers.image.title="Moldau" \
      org.opencontainers.image.description="An event-streaming platform of Apache Kafka's kind" \
      org.opencontainers.image.version="0.4.0" \
      org.opencontainers.image.licenses="Apache-2.0"
# A new volume gets the owner of the directory that it covers. Group 0 is for OpenShift, which chooses the user itself.
RUN echo 'moldau:x:10001:10001::/var/lib/moldau:/bin/sh' >>/etc/passwd \
 && echo 'moldau:x:10001:' >>/etc/group \
 && mkdir -p /var/lib/moldau && chown 10001:0 /var/lib/moldau && chmod 770 /var/lib/moldau
COPY --from=files /image /
USER 10001:10001
WORKDIR /var/lib/moldau
VOLUME /var/lib/moldau
# Kafka clients, controllers, gRPC of brokers, admin.
EXPOSE 9092 19090 19100 19644
HEALTHCHECK --interval=5s --timeout=5s --start-period=5m CMD ["node", "/opt/moldau/health.mjs"]
# -s: tini also reaps when the engine has put an init of its own before it.
ENTRYPOINT ["tini", "-s", "--", "moldau"]
CMD ["server"]
