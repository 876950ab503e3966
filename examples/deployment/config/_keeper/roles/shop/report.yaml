# A job from the artefact of the service. `keeper restart shop/report` runs it at once.
deploy:
  command: [node, report.js]
  artefact: { from: api-1.0.0.tar.gz }
  at: '30 4 * * *'
  timeZone: Europe/Berlin
  timeout: 10m
  retries: 2
