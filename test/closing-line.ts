import type { Reporter, TestCase, TestModule } from 'vitest/node'

/**
 * Prints the run's last line as people and CI read it: `N passed, N failed`. With `KEEPER_SKIPS=fail` a skipped test
 * counts as failed, so that a missing tool fails the run.
 */
export default class ClosingLine implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const testsThat = (state: 'passed' | 'failed' | 'skipped'): TestCase[] =>
      modules.flatMap(({ children }) => [...children.allTests(state)])
    // A file also fails by an error in an import or a hook.
    const broken = modules.filter((one) => one.state() === 'failed' && one.children.allTests('failed').next().done)
    const skipped = testsThat('skipped')
    const forbidden = process.env.KEEPER_SKIPS === 'fail' ? skipped.splice(0) : []
    for (const { module, fullName } of forbidden)
      console.error(`SKIPPED ${module.relativeModuleId} > ${fullName}: add what it needs to test/suites/table.ts`)
    const failed = testsThat('failed').length + broken.length + unhandledErrors.length + forbidden.length
    if (failed > 0) process.exitCode = 1
    const line = `${testsThat('passed').length} passed, ${failed} failed`
    process.on('exit', () => console.log(skipped.length > 0 ? `${line}, ${skipped.length} skipped` : line))
  }
}
