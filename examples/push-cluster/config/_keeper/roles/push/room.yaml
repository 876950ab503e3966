# A real cluster watches each step for minutes.
rollout: { steps: [1, zone=bj], watch: 1s }
away: 1
drain: 30s
profile: "off"
deploy:
  count: 4
  artefact: { from: push-1.0 }
  command: [node, room.mjs]
  ports: { telecom: 21500-21599, unicom: 21600-21699, rpc: 21700-21799 }
  limits: { openFiles: 4096 }
