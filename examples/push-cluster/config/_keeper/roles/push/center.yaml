deploy:
  count: 2
  artefact: { from: push-1.0 }
  command: [node, center.mjs]
  ports: { http: 21100-21199 }
