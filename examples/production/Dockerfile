# From the root of the repository: docker build -f examples/production/Dockerfile -t keeper:0.1.0 .
FROM node:24-slim AS build
WORKDIR /src
COPY . .
RUN npm ci --ignore-scripts && npm run package
WORKDIR /opt/keeper
RUN npm install --prefix . --ignore-scripts /src/keeper-*.tgz

FROM node:24-slim
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/* \
    && install -d -o node -g node -m 700 /var/lib/keeper
COPY --from=build /opt/keeper /opt/keeper
COPY examples/production/backup.sh /usr/local/bin/keeper-backup
COPY examples/production/kubernetes/start.sh /usr/local/bin/keeper-pod-start
COPY examples/production/kubernetes/ready.sh /usr/local/bin/keeper-pod-ready
ENV PATH=/opt/keeper/node_modules/.bin:$PATH
USER 1000:1000
VOLUME /var/lib/keeper
EXPOSE 7400 7401 7480
ENTRYPOINT ["keeper"]
CMD ["serve", "-f", "/etc/keeper/keeper.yaml"]
