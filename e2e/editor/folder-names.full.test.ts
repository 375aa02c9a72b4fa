import { expect, it } from 'vitest'
import { quotePath } from '../../common/lesson/shell-quote.ts'
import { folderCommand } from '../../src/features/manifest-editor/tree/folder-command.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'

it('applies a dropped folder whatever its name is', async () => {
  const run = await TestRun.start(0)
  for (const [index, name] of ['shop, v2', 'the "new", $HOME', "it's", 'shop [2]', 'why?*'].entries()) {
    const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c${index}}\n`
    await run.sh(`mkdir ${quotePath(name)}; echo '${text}' > ${quotePath(name)}/a.yaml`)
    const line = await folderCommand(name, [['a.yaml', new Blob([text])]])
    expect(await run.sh(`cd /tmp; ${line}`), name).toBe(`configmap/c${index} created`)
  }
})
