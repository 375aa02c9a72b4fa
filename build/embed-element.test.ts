import { build, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { temporaryDirectory } from '../cli/testing/invoke.ts'
import { embedElement } from './embed-element.ts'

it('announces an oEmbed file at the hosting URL', async () => {
  const url = 'https://example.org/k8s/'
  const root = temporaryDirectory({ 'embed/index.html': '<head></head>' })
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [embedElement(url)],
    build: { write: false, outDir: `${root}/dist`, rolldownOptions: { input: `${root}/embed/index.html` } },
  })) as Rolldown.RolldownOutput
  const textOf = (name: string) =>
    String((output.find(({ fileName }) => fileName === name) as Rolldown.OutputAsset).source)
  expect(JSON.parse(textOf('embed/oembed.json')).html).toContain(`src="${url}embed/`)
  expect(textOf('embed/index.html')).toContain(`${url}embed/oembed.json`)
})
