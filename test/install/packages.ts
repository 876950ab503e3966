export const quickly: readonly string[] = ['--prefer-offline', '--no-audit', '--no-fund']

/** Five minutes: an install may have to download every package. */
export const installMs = 300_000
