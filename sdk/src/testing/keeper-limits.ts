/** The limits of a real keeper that the test keeper enforces. A test checks that they equal the keeper's. */
export const keeperLimits = {
  // names
  nameBytesMax: 512,
  segmentBytesMax: 128,
  labelsMax: 32,
  labelBytesMax: 256,
  // sessions
  sessionTtlMs: 15_000,
  sessionTtlMsMin: 1_000,
  sessionTtlMsMax: 600_000,
  heartbeatIntervalMs: 5_000,
  callsInFlightMax: 1_000,
  rolesFollowedMax: 256,
  slotsMax: 10_000,
  // keys
  keyBytesMax: 64 * 1024,
  valueBytesMax: 1_536 * 1024,
  txnOperationsMax: 10_000,
  rangeLimitDefault: 10_000,
  messageBytesMax: 4 * 1024 * 1024,
  replyBytesMax: 8 * 1024 * 1024 - 64 * 1024,
  leaseTtlSecondsMin: 1,
  // commands
  commandBytesMax: 64 * 1024,
  commandsAtOnceMax: 1_000,
  commandTimeoutMs: 30_000,
  commandGraceMs: 1_000,
  commandsPerSecond: 10,
  // handlers
  handlersPerProcessMax: 1_000,
  handlerMs: 600_000,
  handlerRetryFirstMs: 1_000,
  handlerRetryMsMax: 300_000,
  eventsAtOnceMax: 100,
  eventsPerMinuteMax: 10,
  strategyMs: 2_000,
} as const
