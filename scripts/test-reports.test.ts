import { expect, it } from 'vitest'
import { fileTimes, playwrightResults, slowestFiles, summary, vitestResults } from './test-reports.mjs'

it('counts a Vitest test that passed on a retry as flaky, and a file that did not load as failed', () => {
  const assertionResults = [
    { status: 'passed', fullName: 'steady', failureMessages: [] },
    { status: 'passed', fullName: 'retried', failureMessages: ['timeout'] },
  ]
  const testResults = [
    { name: 'a', status: 'passed', assertionResults },
    { name: 'b', status: 'failed', message: 'syntax error', assertionResults: [] },
  ]
  expect(summary(vitestResults({ testResults }))).toBe(
    'FLAKY a › retried\ntimeout\n\nFAILED b\nsyntax error\n\n1 passed, 1 failed, 1 flaky',
  )
})

it('counts flaky Playwright tests separately from passed ones', () => {
  const specs = ['expected', 'flaky', 'unexpected', 'skipped'].map((status) => ({
    file: 'a',
    title: status,
    tests: [{ status, results: [] }],
  }))
  expect(playwrightResults({ suites: [{ suites: [{ title: 'WebKit', specs }] }] })).toEqual({
    passed: 1,
    flaky: ['a › WebKit › flaky'],
    failed: ['a › WebKit › unexpected'],
  })
})

it('lists the slowest files of both runners, with the time of retries and of nested groups', () => {
  const vitest = {
    testResults: [
      { name: 'quick.test.ts', startTime: 1000, endTime: 1100 },
      { name: 'slow.test.ts', startTime: 1000, endTime: 62_000 },
    ],
  }
  const specs = [{ tests: [{ results: [{ duration: 2000 }, { duration: 500 }] }] }]
  const playwright = { suites: [{ file: 'page.spec.ts', specs, suites: [{ specs }] }] }
  const times = [
    ...fileTimes(playwright).map((time) => ({ ...time, step: 'e2e' })),
    ...fileTimes(vitest).map((time) => ({ ...time, step: 'unit' })),
  ]
  expect(slowestFiles(times, 2)).toBe('   61.0 s  slow.test.ts (unit)\n    5.0 s  e2e/page.spec.ts (e2e)')
})
