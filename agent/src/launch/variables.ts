/** A process's identity and its connection to the keepers. */
export const SET_BY_AGENT = [
  'KEEPER_PROCESS',
  'KEEPER_CLUSTER',
  'KEEPER_ROLE',
  'KEEPER_INSTANCE',
  'KEEPER_VERSION',
  'KEEPER_LABELS',
  'KEEPER_ADDRESSES',
  'KEEPER_ENDPOINTS',
  'KEEPER_CACERT',
  'KEEPER_TLS_SERVER_NAME',
  'KEEPER_TOKEN',
] as const

/** The loader and Node run the code that such a variable names. */
export const loadsCode = (name: string): boolean => name.startsWith('LD_') || name === 'NODE_OPTIONS'
