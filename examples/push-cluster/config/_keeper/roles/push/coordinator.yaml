deploy:
  count: 2
  artefact: { from: push-1.0 }
  command: [node, coordinator.mjs]
  ports: { rpc: 21200-21299 }
