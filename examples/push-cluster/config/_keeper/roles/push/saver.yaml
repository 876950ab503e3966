deploy:
  count: 2
  artefact: { from: push-1.0 }
  command: [node, saver.mjs]
  ports: { rpc: 21300-21399 }
