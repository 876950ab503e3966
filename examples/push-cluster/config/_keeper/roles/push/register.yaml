# Each zone has two registers, so one zone can hold both slots.
slots: 2
whenCutOff: keep
deploy:
  count: 4
  artefact: { from: push-1.0 }
  command: [node, register.mjs]
  ports: { rpc: 21400-21499 }
