import { expect, it } from 'vitest'
import { readYaml } from './read-yaml.ts'

it.each([
  [true, { role: 'worker' }],
  [false, { '<<': { role: 'worker' } }],
])('resolves a merge key if the change applies: %s', async (isCurrent, second) => {
  const host = { applies: () => isCurrent, load: <T>(load: () => Promise<T>) => load() }
  expect(await readYaml(host, '- &worker {role: worker}\n- <<: *worker\n')).toEqual([{ role: 'worker' }, second])
})
