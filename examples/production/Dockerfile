# From the root of the repository: docker build -f examples/production/Dockerfile -t keeper:0.15.0 .
FROM node:26-slim AS build
WORKDIR /src
COPY . .
RUN npm ci --ignore-scripts && npm run package -- --no-archive
WORKDIR /opt/keeper
RUN npm install --prefix . --ignore-scripts /src/keeper-[0-9]*.tgz

FROM node:26-slim
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/* \
    && install -d -o node -g node -m 700 /var/lib/keeper
COPY --from=build /opt/keeper /opt/keeper
COPY keeper/bin/backup.sh /usr/local/bin/keeper-backup
COPY examples/production/kubernetes/start.sh /usr/local/bin/keeper-pod-start
COPY examples/production/kubernetes/ready.sh /usr/local/bin/keeper-pod-ready
ENV PATH=/opt/keeper/node_modules/.bin:$PATH
# glibc returns the memory of large values, and V8 gets a young generation of the same size on every Node.
ENV MALLOC_MMAP_THRESHOLD_=262144 MALLOC_TRIM_THRESHOLD_=4194304 MALLOC_ARENA_MAX=1
ENV NODE_OPTIONS=--max-semi-space-size=32
USER 1000:1000
VOLUME /var/lib/keeper
EXPOSE 7400 7401 7480
ENTRYPOINT ["keeper"]
CMD ["serve", "-f", "/etc/keeper/keeper.yaml"]
