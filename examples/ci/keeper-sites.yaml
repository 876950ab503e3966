# The keeper clusters that this repository configures. The file has no secrets: tokens are in variables, and a CA's
# certificate is public. `keeper init` prints the entry of each cluster that it makes.
source: config
sites:
  staging:
    endpoints: [k1.staging.example:7400]
    cacert: ca/staging.pem
    tokenEnv: STAGING_TOKEN
  bj:
    endpoints: [k1.bj.example:7400, k2.bj.example:7400, k3.bj.example:7400]
    cacert: ca/bj.pem
    tokenEnv: BJ_TOKEN
  sh:
    endpoints: [k1.sh.example:7400, k2.sh.example:7400, k3.sh.example:7400]
    cacert: ca/sh.pem
    tokenEnv: SH_TOKEN
waves: [staging, bj, sh]
watch: 10m
