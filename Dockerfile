# The image for `one-pod webhook --image` and `one-pod extender --image`. See docs/cli.md.
FROM node:26-slim AS build
WORKDIR /source
# The tools come first, so a change to the source doesn't download them again.
COPY package.json package-lock.json ./
COPY packages/simulator/package.json packages/simulator/
RUN npm ci --ignore-scripts
COPY . .
RUN ONE_POD_BOOK=none npm pack && mkdir /package && tar -xzf one-pod-*.tgz -C /package --strip-components=1

FROM node:26-slim
COPY --from=build /package /opt/one-pod
# The manifests mount your program at /app/program. If it imports packages, install them in /app.
WORKDIR /app
USER 1000
ENTRYPOINT ["node", "/opt/one-pod/lib/one-pod.js"]
