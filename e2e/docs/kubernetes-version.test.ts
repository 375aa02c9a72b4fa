// The places that cannot import the simulated version, and so must spell it out.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { lessonsIn, readLessonDirectory } from '../../cli/lessons/lesson-directory.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { simulatedVersion } from '../../common/recording/kubernetes-version.ts'

it.each([
  ['README.md', 'Kubernetes v'],
  ['docs/limitations.md', 'Kubernetes v'],
  ['docs/building-clusters.md', 'The API is always that of '],
])('%s names the simulated version', (page, before) => {
  expect(readFileSync(page, 'utf8')).toContain(`${before}${simulatedVersion}`)
})

it('the built-in lessons that depend on the version pin the simulated one, and spell it out nowhere else', () => {
  for (const { id, directory } of lessonsIn('public/lessons')) {
    const files = readLessonDirectory(directory)
    const text = [...files.values()].map((bytes) => Buffer.from(bytes)).join('\n')
    const pinned = text.includes('{{KUBERNETES_VERSION}}') ? simulatedVersion : undefined
    expect.soft(readLesson(id, files, 1).cluster.kubernetesVersion, id).toBe(pinned)
    expect.soft(text, id).not.toContain(`v${simulatedVersion}`)
  }
})
