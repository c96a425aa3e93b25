# The checkout of the old version runs in today's image, in place of the code there.
x-old: &old
  volumes: ["${OLD_VERSION}:/opt/old:ro"]
  entrypoint: [tini, --, node, /opt/old/packages/tools/cli/src/main.ts]
  command: [server]

services:
  controller-11: *old
  controller-12: *old
  controller-13: *old
  broker-1: *old
  broker-2: *old
  broker-3: *old
