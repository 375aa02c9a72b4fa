import { writeFileSync } from 'node:fs'
import { it } from 'vitest'
import { simulatedMinor } from '#common/recording/kubernetes-version.ts'
import { isStep } from '../scenarios/transcript.ts'
import { anyVersion, isUpdate, playStory, stories } from './story.ts'

const seed = 1
const version = new RegExp(String.raw`(?<![\d.:])1\.${simulatedMinor}(?=\.\d|/|_)`, 'g')

/** `npm test` plays these. */
const mainScenarios = ['guestbook.txt', 'node-lost.txt', 'rolling-update.txt', 'who-may-do-what.txt']

export function testTranscripts(group: 'main' | 'others'): void {
  const selected = stories.filter(({ name }) => mainScenarios.includes(name) === (group === 'main'))
  it.each(selected)('$name matches its transcript', async ({ file, text, transcript }) => {
    const outputs = await playStory(transcript, seed, false)
    if (isUpdate) writeFileSync(file, rewrite(text, outputs))
  })
}

function rewrite(text: string, outputs: ReadonlyMap<number, string>): string {
  const lines = text.split('\n')
  const kept: string[] = []
  for (let i = 0; i < lines.length; i++) {
    kept.push(lines[i] ?? '')
    if (!lines[i]?.startsWith('$ ')) continue
    const output = outputs.get(i + 1) ?? ''
    while (i + 1 < lines.length && !isStep(lines[i + 1] ?? '')) i++
    if (output !== '') kept.push(output.replace(version, anyVersion))
    kept.push('')
  }
  return `${kept.join('\n').trimEnd()}\n`
}
