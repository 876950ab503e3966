deploy:
  count: 2
  artefact: { from: push-1.0 }
  command: [node, dispatcher.mjs]
  ports: { http: 21000-21099 }
