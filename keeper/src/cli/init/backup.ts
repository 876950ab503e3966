import { readFileSync } from 'node:fs'
import { limits } from '../../base/limits.js'
import type { Files } from './folder.js'
import { endpointsOf, type InitHost } from './hosts.js'

/** The name in the backup's certificate. No host or client can have it, because their names have no `@`. */
export const backupName = ({ name }: InitHost): string => `backup@${name}`

export const backupAccessLine = (host: InitHost): string => `- { who: 'cert:${backupName(host)}', may: [backup] }\n`

const service = (hosts: readonly InitHost[]): string => `# /etc/systemd/system/keeper-backup.service
[Unit]
Description=Backup of Keeper
Wants=network-online.target
After=network-online.target keeper.service

[Service]
Type=oneshot
User=keeper
Environment=KEEPER_ENDPOINTS=${endpointsOf(hosts)}
Environment=KEEPER_CACERT=/etc/keeper/clients-ca.pem KEEPER_CERT=/etc/keeper/backup.pem KEEPER_KEY=/etc/keeper/backup.key
# The folder, the number of snapshots to keep, and the percentage of the file system that they may fill.
ExecStart=/usr/local/bin/keeper-backup /var/lib/keeper-backup ${limits.backupsKept} ${limits.backupDiskShare * 100}
TimeoutStartSec=30min
StateDirectory=keeper-backup
StateDirectoryMode=0700
NoNewPrivileges=yes
ProtectSystem=strict
ProtectHome=yes
PrivateTmp=yes
`

const timer = `# /etc/systemd/system/keeper-backup.timer
[Unit]
Description=Hourly backup of Keeper

[Timer]
OnCalendar=hourly
RandomizedDelaySec=5min
Persistent=true

[Install]
WantedBy=timers.target
`

/** The files for the folder of `host`, which asks its own keeper first. */
export const backupFiles = (host: InitHost, hosts: readonly InitHost[]): Files => ({
  'keeper-backup': readFileSync(new URL('../../../bin/backup.sh', import.meta.url), 'utf8'),
  'keeper-backup.service': service([host, ...hosts.filter(({ name }) => name !== host.name)]),
  'keeper-backup.timer': timer,
})
