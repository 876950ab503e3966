rollout: { steps: [1], watch: 1s } # minutes in production
