import { expect, it } from 'vitest'
import { sandbox } from './testing/sandbox.ts'

it.each([
  ['head -c 1G /dev/zero', /reading more than 32 MiB is not supported/],
  ['shuf -r -e a b', /exceeds the limit of 1000000 lines/],
  ["bc <<< '9^99999'", /exceeds the limit of 10000 digits/],
  ['env printf %99999999999s x', /field is too wide/],
  ['truncate -s 1G f; cat f', /File too large/],
  ["yq -n '.a[999999999] = 1'", /out of range/],
])('%s ends with an error and no partial result', async (script, message) => {
  const { exec } = await sandbox()
  expect(await exec(['bash', '-c', script])).toEqual({ out: '', err: expect.stringMatching(message), code: 1 })
})

it('tail -F waits for a file, and follows it through truncation', async () => {
  const { run } = await sandbox()
  const script =
    'tail -F log 2>/dev/null & sleep 1; echo one >> log; sleep 1; echo two >> log; sleep 1; echo 3 > log; sleep 1; kill $!'
  expect(await run(['bash', '-c', script])).toBe('one\ntwo\n3\n')
})
