import type { Reporter, TestModule } from 'vitest/node'

/** Prints why the tests of a file failed as soon as that file ends. Vitest says so only at the end of a long run. */
export default class EarlyFailures implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const failures = [
      { name: 'the file', errors: module.errors() },
      ...Array.from(module.children.allSuites(), (suite) => ({ name: suite.fullName, errors: suite.errors() })),
      ...Array.from(module.children.allTests('failed'), (test) => ({
        name: test.fullName,
        errors: test.result().errors ?? [],
      })),
    ]
    for (const { name, errors } of failures)
      for (const { message, diff } of errors)
        console.log([`FAILED ${module.relativeModuleId} > ${name}: ${message}`, diff].filter(Boolean).join('\n'))
  }
}
