# One fault gives one alert. The keepers find most faults themselves; the other rules cover what they cannot see.
groups:
  - name: keeper
    rules:
      # A crash loop, a refused config, a vacant slot, stalls, no leader, a low disk, a certificate that ends, a silent host and
      # more: what `keeper status` lists. Every keeper reports the whole list.
      - alert: KeeperProblem
        expr: max by (kind, role) (keeper_problems) > 0
        annotations:
          summary: "{{ $labels.kind }}{{ with $labels.role }} in {{ . }}{{ end }}"
          description: >-
            {{ with printf "max(keeper_role_wanted{role=%q})" $labels.role | query }}
            {{- printf "max(keeper_role_processes{role=%q,health='healthy'})" $labels.role | query | first | value }}
            of {{ first . | value }} processes are healthy
            {{- end }}
          action: "keeper status"
      - alert: KeeperDown
        expr: up{job="keepers"} == 0 unless on () keeper_problems{kind=~"keeper-silent|no-leader"}
        for: 1m
        annotations:
          summary: "keeper {{ $labels.instance }} does not answer"
          action: "keeper status"
      - alert: ProcessDown
        expr: >-
          label_join(up{job="processes"} == 0, "path", "/", "cluster", "role")
          unless on (path) label_join(keeper_problems{kind=~"crashing|blocked|unhealthy|not-running|lost|away|unknown"}, "path", "", "role")
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.path }} does not answer"
          action: "keeper ps {{ $labels.path }}"
      # For hourly backups. The keepers list the problem `backup` only after --backup-max-age.
      - alert: BackupLate
        expr: >-
          time() - max(keeper_last_backup_timestamp_seconds > 0) > 3 * 3600
          unless on () keeper_problems{kind="backup"}
        annotations:
          summary: "the last backup is {{ $value | humanizeDuration }} old"
          action: "systemctl status keeper-backup, on the host of a keeper"
      - record: instance:keeper_disk_wal_fsync_duration_seconds:p99
        expr: histogram_quantile(0.99, rate(keeper_disk_wal_fsync_duration_seconds_bucket[5m]))
      - record: instance:keeper_raft_commit_duration_seconds:p99
        expr: histogram_quantile(0.99, rate(keeper_raft_commit_duration_seconds_bucket[5m]))
      - record: instance:keeper_kv_request_duration_seconds:p99
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(keeper_request_duration_seconds_bucket{method=~"Kv[.].*|Session.Request"}[5m])))
      # A slow disk makes commits slow, and slow commits make requests slow. Only the first cause alerts.
      - alert: SlowDisk
        expr: instance:keeper_disk_wal_fsync_duration_seconds:p99 > 0.5
        for: 10m
        annotations:
          summary: "synced writes of keeper {{ $labels.instance }} take {{ $value | humanizeDuration }} (p99)"
          action: "give its data folder a disk of its own"
      - alert: SlowCommits
        expr: >-
          max(instance:keeper_raft_commit_duration_seconds:p99) > 0.5
          unless on () instance:keeper_disk_wal_fsync_duration_seconds:p99 > 0.5
        for: 10m
        annotations:
          summary: "commits take {{ $value | humanizeDuration }} (p99)"
          action: "keeper member list; look at the network and the CPU of the keepers"
      - alert: SlowRequests
        expr: >-
          max(instance:keeper_kv_request_duration_seconds:p99) > 0.5
          unless on () instance:keeper_raft_commit_duration_seconds:p99 > 0.5
          unless on () instance:keeper_disk_wal_fsync_duration_seconds:p99 > 0.5
        for: 10m
        annotations:
          summary: "key-value requests take {{ $value | humanizeDuration }} (p99)"
          action: "look at the CPU of the keepers, and for large ranges"
