/** The feature bits that a keeper announces in `Welcome.serves`. session.proto explains each. */
export const Serves = { control: 1, telemetry: 2, receipts: 4, typed: 8, adverts: 16, verdicts: 32 } as const
