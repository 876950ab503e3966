import { writeFileSync } from 'node:fs'
import type { Reporter, TestModule } from 'vitest/node'

/** Writes the test files that did not pass, as JSON, to the file `KEEPER_FAILED_FILES`. `.ci/run` runs them once more. */
export default class FailedFiles implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly Record<string, unknown>[]): void {
    const report = process.env.KEEPER_FAILED_FILES
    if (!report) return
    const blamed = new Set(unhandledErrors.map((error) => error.VITEST_TEST_PATH))
    // A file whose worker has died stays pending.
    const failed = modules.filter((one) => !['passed', 'skipped'].includes(one.state()) || blamed.has(one.moduleId))
    writeFileSync(report, JSON.stringify(failed.map((one) => one.relativeModuleId)))
  }
}
