import { type ReactNode, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { decodeBytesLossy } from '#common/lesson/decode-bytes.ts'
import { FileChoices } from '#src/explain/files/file-choices.tsx'
import { fileListsText } from '#src/i18n/panels/file-lists.ts'
import { useText } from '#src/i18n/text.ts'
import { type FileGroup, groupFiles } from '#src/state/files/group-files.ts'
import { Button } from '#src/ui/button.tsx'
import { Dialog } from '#src/ui/dialog.tsx'

type Props = {
  readonly name: string
  readonly groups: readonly FileGroup[]
  readonly onDone: (chosen: readonly FileGroup[] | undefined) => void
}

const maxInspectedBytes = 2 ** 20

/** The paths to copy from the user's disk, or undefined after Cancel. It asks only if a file is withheld. */
export async function chooseFiles(
  name: string,
  files: readonly (readonly [path: string, content: Blob])[],
): Promise<ReadonlySet<string> | undefined> {
  const groups = await groupFiles(files.map(([path, content]) => ({ name: path, text: () => textOf(content) })))
  const chosen = groups.some(({ withheld }) => withheld) ? await ask(name, groups) : groups
  return chosen && new Set(chosen.flatMap(({ paths }) => paths))
}

async function textOf(content: Blob): Promise<string> {
  // Copying reports a file that cannot be read.
  const bytes =
    content.size > maxInspectedBytes || /zip/.test(content.type)
      ? undefined
      : await content.arrayBuffer().catch(() => undefined)
  return bytes ? decodeBytesLossy(new Uint8Array(bytes)) : ''
}

/** In a root of its own, because a drop can come while the editor is hidden, and in a figure. */
function ask(name: string, groups: readonly FileGroup[]): Promise<readonly FileGroup[] | undefined> {
  const host = document.body.appendChild(document.createElement('div'))
  const root = createRoot(host)
  return new Promise<readonly FileGroup[] | undefined>((resolve) =>
    root.render(<ChoiceDialog name={name} groups={groups} onDone={resolve} />),
  ).finally(() => {
    root.unmount()
    host.remove()
  })
}

function ChoiceDialog({ name, groups, onDone }: Props): ReactNode {
  const { choose: text, count } = useText(fileListsText)
  const [ticked, setTicked] = useState<readonly FileGroup[]>(() => groups.filter(({ withheld }) => !withheld))
  const total = ticked.flatMap(({ paths }) => paths).length
  return (
    <Dialog
      title={text.title(name)}
      closeLabel={text.close}
      width={520}
      onClose={() => onDone(undefined)}
      restoresFocus
    >
      <div className="notice-details">
        <p>{text.intro}</p>
        <FileChoices
          label={text.label}
          groups={groups.filter(({ withheld }) => withheld)}
          ticked={ticked}
          onChange={setTicked}
        />
        <footer>
          <Button variant="primary" disabled={total === 0} onClick={() => onDone(ticked)}>
            {text.copy(count(total))}
          </Button>
          <Button onClick={() => onDone(undefined)}>{text.cancel}</Button>
        </footer>
      </div>
    </Dialog>
  )
}
