/** The console's routes and their parameters. The page imports this file, so it must run in a browser. */

import type { Details, LiveViews } from './types.js'

/** The parameters that each route takes. A keeper refuses any other. */
export const routeParameters = {
  summary: [],
  problems: [],
  now: [],
  processes: ['role', 'zone', 'host', 'health', 'q', 'sort', 'page'],
  roles: ['q', 'page'],
  hosts: ['q', 'page'],
  process: ['name'],
  config: ['name'],
  rollouts: [],
  names: ['q'],
  configs: ['q'],
  value: ['name', 'as'],
  history: ['name'],
  diff: ['name', 'from', 'to'],
  preview: ['action', 'target', 'revision', 'count'],
  file: ['name', 'path'],
  arrival: ['revision'],
  permission: ['action', 'target'],
  events: ['kind', 'q', 'process', 'after', 'until', 'from', 'to', 'fold'],
  logs: ['name', 'cursor'],
  exits: ['name'],
  revisions: ['name'],
  series: ['name'],
  profiles: ['target', 'kinds'],
  profile: ['id', 'before', 'target', 'kind', 'from', 'to'],
  pprof: ['id', 'target', 'kind', 'from', 'to'],
} as const satisfies Record<keyof LiveViews | keyof Details | 'pprof', readonly string[]>

export type RouteName = keyof typeof routeParameters
export type ParameterOf<Route extends RouteName> = (typeof routeParameters)[Route][number]
