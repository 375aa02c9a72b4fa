// Reads the JSON reports of Vitest and Playwright. A test that passes only on a retry is flaky, not passed.

/** @typedef {{ passed: number, flaky: string[], failed: string[] }} Results */

/** @returns {Results} */
export function vitestResults({ testResults }) {
  const results = { passed: 0, flaky: [], failed: [] }
  for (const file of testResults) {
    for (const { status, fullName, failureMessages } of file.assertionResults) {
      const text = [`${file.name} › ${fullName}`, ...failureMessages].join('\n')
      if (status === 'failed') results.failed.push(text)
      else if (status === 'passed' && failureMessages.length > 0) results.flaky.push(text)
      else if (status === 'passed') results.passed++
    }
    // An import or a hook failed.
    if (file.status === 'failed' && !file.assertionResults.some(({ status }) => status === 'failed'))
      results.failed.push(`${file.name}\n${file.message}`)
  }
  return results
}

/** @returns {Results} */
export function playwrightResults({ suites }) {
  const specsOf = (suite) => [
    ...(suite.specs ?? []),
    ...(suite.suites ?? []).flatMap((group) =>
      specsOf(group).map((spec) => ({ ...spec, title: `${group.title} › ${spec.title}` })),
    ),
  ]
  const results = { passed: 0, flaky: [], failed: [] }
  for (const spec of suites.flatMap(specsOf))
    for (const test of spec.tests) {
      const messages = test.results.flatMap(({ errors }) => errors.map(({ message }) => message))
      const text = [`${spec.file} › ${spec.title}`, ...messages].join('\n')
      if (test.status === 'unexpected') results.failed.push(text)
      else if (test.status === 'flaky') results.flaky.push(text)
      else if (test.status === 'expected') results.passed++
    }
  return results
}

/** @typedef {{ file: string, ms: number }} FileTime */

/**
 * The time of each file's tests, without its imports.
 * @returns {FileTime[]}
 */
export function fileTimes({ testResults, suites }) {
  if (testResults) return testResults.map(({ name, startTime, endTime }) => ({ file: name, ms: endTime - startTime }))
  const msOf = ({ specs = [], suites: groups = [] }) =>
    [
      ...specs.flatMap(({ tests }) => tests.flatMap(({ results }) => results.map(({ duration }) => duration))),
      ...groups.map(msOf),
    ].reduce((sum, ms) => sum + ms, 0)
  return suites.map((suite) => ({ file: `e2e/${suite.file}`, ms: msOf(suite) }))
}

/**
 * @param {readonly (FileTime & { step: string })[]} times
 * @param {number} count
 */
export function slowestFiles(times, count) {
  return times
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, count)
    .map(({ file, ms, step }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file} (${step})`)
    .join('\n')
}

/**
 * The end of the log: each flaky or failed test with its error, then the counts.
 * @param {Results} results
 */
export function summary({ passed, flaky, failed }) {
  return [
    ...flaky.map((text) => `FLAKY ${text.slice(0, 2000)}`),
    ...failed.map((text) => `FAILED ${text.slice(0, 2000)}`),
    `${passed} passed, ${failed.length} failed${flaky.length > 0 ? `, ${flaky.length} flaky` : ''}`,
  ].join('\n\n')
}
