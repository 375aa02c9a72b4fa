import { FilePlus2, FolderPlus, PencilLine, Trash2 } from 'lucide-react'
import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { fileSync } from '#src/bridge/files/connect-files.ts'
import { openPath } from '#src/bridge/files/open-paths.ts'
import { keptTerminalOutput } from '#src/bridge/terminal-output.ts'
import { editorText } from '#src/i18n/core/editor.ts'
import { fileTreeText } from '#src/i18n/panels/file-tree.ts'
import { useText } from '#src/i18n/text.ts'
import { activeBuffer, buffers } from '#src/state/files/buffers.ts'
import { actionShells } from '#src/state/input/action-shells.ts'
import { showFileTree, useEditor } from '#src/state/input/editor.ts'
import { useLesson } from '#src/state/lessons/lesson.ts'
import { can } from '#src/state/mode/use-can.ts'
import { Button } from '#src/ui/button.tsx'
import { IconButton } from '#src/ui/icon-button.tsx'
import { createFile, createFolder, deleteFile, renameFile } from './change-files.ts'
import { MoreMenu } from './more-menu.tsx'
import { NameForm, type NameRequest } from './name-form.tsx'
import { RowList } from './row-list.tsx'
import { parentOf, pathsDownTo, type Row } from './tree-rows.ts'
import { useRows } from './use-rows.ts'
import './file-tree.css'

export { TabNameField } from './tab-name-field.tsx'

/** The home directory. The buttons act on the selected row, which follows the active tab. */
export function FileTree({ onNotice }: { readonly onNotice: (notice: string) => void }): ReactNode {
  const text = useText(fileTreeText)
  const { newFile } = useText(editorText)
  const machine = useLesson(({ login }) => login)
  const requested = useEditor(({ treeDirectory }) => treeDirectory)
  const tabs = useStore(buffers.store)
  const synced = useStore(fileSync.files)
  const [unfolded, setUnfolded] = useState<readonly string[]>([])
  const [selected, setSelected] = useState('')
  const [request, setRequest] = useState<NameRequest>()
  const list = useRef<HTMLDivElement>(null)
  const rows = useRows(machine, unfolded) ?? []
  const active = activeBuffer(tabs)
  const activePath = active && active.original === undefined ? active.name : ''

  const reveal = useCallback((path: string): void => {
    setSelected(path)
    setUnfolded((before) => [...new Set([...before, ...pathsDownTo(path)])])
  }, [])
  useEffect(() => reveal(activePath), [reveal, activePath])
  useEffect(() => {
    if (!requested) return
    reveal(requested)
    // The same directory may be asked for again.
    showFileTree('')
  }, [reveal, requested])

  const at = rows.findIndex(({ path }) => path === selected)
  const row = rows[at]
  const tab = tabs.files.find(({ id, name, original }) => name === selected && !original && !synced[id]?.obstacle)
  const target = row ? (tab ?? { name: row.path, machine }) : active
  const directory = !row || row.isQuiet ? '' : row.isDirectory ? row.path : parentOf(row.path)
  const prefix = (): string => (directory ? `${directory}/` : machine ? '' : terminalDirectory())

  const report = (work: Promise<string | undefined>): void =>
    void work.catch(({ message }: Error) => message).then((notice = '') => onNotice(notice))
  const focusInPanel = (selector: string): void =>
    list.current?.closest('.editor')?.querySelector<HTMLElement>(selector)?.focus()
  const endRequest = (): void => {
    if (list.current?.parentElement?.matches(':focus-within')) list.current.focus()
    setRequest(undefined)
  }
  const ask = (type: NameRequest['type'], initial: string, perform: (typed: string) => Promise<string>): void => {
    const submit = async (typed: string): Promise<void> => {
      reveal(await perform(typed))
      endRequest()
      if (type === 'file') requestAnimationFrame(() => focusInPanel('.editor-code :is(.editor-preview, textarea)'))
    }
    onNotice('')
    setRequest({ type, initial, submit })
  }
  const rename = (): void => target && ask('rename', target.name, (typed) => renameFile(target, typed))
  const remove = (): void => {
    if (!row) return
    const neighbor = rows.slice(at + 1).find(({ level }) => level <= row.level) ?? rows[at - 1]
    list.current?.focus()
    report(
      deleteFile({ name: row.path, machine }, row.isDirectory).then(() => {
        // A second press must not take the kubeconfig along.
        setSelected((now) =>
          now === row.path && neighbor?.level === row.level && !neighbor.isQuiet ? neighbor.path : now,
        )
        return can('undo') ? text.deleted(row.path) : ''
      }),
    )
  }
  const activate = ({ path, isDirectory, isUnfolded }: Row): void => {
    setSelected(path)
    if (isDirectory) setUnfolded(isUnfolded ? unfolded.filter((one) => one !== path) : [...unfolded, path])
    else report(openPath(path))
  }
  const close = (): void => {
    focusInPanel('.editor-files-toggle')
    showFileTree(undefined)
  }
  return (
    <div className="file-tree">
      {request ? (
        <NameForm key={request.type + request.initial} {...request} onCancel={endRequest} />
      ) : (
        <div className="file-tree-bar">
          <Button
            variant="quiet"
            size="small"
            icon={<FilePlus2 />}
            onClick={() => ask('file', prefix(), (typed) => createFile(typed, machine))}
          >
            {newFile}
          </Button>
          <IconButton
            label={text.newFolder}
            icon={<FolderPlus />}
            onClick={() => ask('folder', prefix(), (typed) => createFolder(typed, machine))}
          />
          <IconButton label={text.rename} keys="F2" icon={<PencilLine />} disabled={!target} onClick={rename} />
          <IconButton label={text.remove} keys="Delete" icon={<Trash2 />} disabled={!row} onClick={remove} />
          <MoreMenu machine={machine} target={target} isDirectory={row?.isDirectory ?? false} report={report} />
        </div>
      )}
      <RowList
        ref={list}
        label={text.tree(machine ?? 'laptop')}
        rows={rows}
        at={at}
        onSelect={setSelected}
        onActivate={activate}
        shortcuts={{ F2: rename, Delete: remove, Escape: close }}
      />
    </div>
  )
}

/** Where the latest command has left its terminal, with a trailing slash, if that is below the home directory. */
function terminalDirectory(): string {
  const { event } =
    keptTerminalOutput().findLast((one) => one.event?.type === 'exit' && !actionShells.includes(one.terminal ?? 0)) ??
    {}
  return event?.type === 'exit' && event.directory?.startsWith('~/') ? `${event.directory.slice(2)}/` : ''
}
