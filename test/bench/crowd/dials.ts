import { readFileSync } from 'node:fs'

/** The kernel's count of TCP connections that any program of this machine has begun. It needs no hook in a client. */
export function machineDials(): number {
  const lines = readFileSync('/proc/net/snmp', 'utf8').split('\n')
  const [names = [], counts = []] = lines.filter((line) => line.startsWith('Tcp:')).map((line) => line.split(' '))
  return Number(counts[names.indexOf('ActiveOpens')])
}
