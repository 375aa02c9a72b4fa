import { Download, FilePlus2, FolderOpen, Server, Ship } from 'lucide-react'
import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react'
import { EraseButton } from '../../actions/erase-button.tsx'
import { NotARecording } from '../../bridge/read-recording.ts'
import { commonText } from '../../i18n/core/common.ts'
import { type SessionsText, sessionsText } from '../../i18n/panels/sessions.ts'
import { useText } from '../../i18n/text.ts'
import { requestPersistentStorage } from '../../state/storage/persistent-storage.ts'
import { type SessionHead, useSession } from '../../state/storage/session.ts'
import { openOverlay } from '../../state/workspace.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { keepCurrent, nameCurrent } from './current-session.ts'
import { eraseWork } from './erase-work.ts'
import { openRun, openSession } from './open-run.ts'
import { readSessionFile } from './read-session-file.ts'
import { saveRun } from './save-run.ts'
import { saveSessionFile } from './save-session-file.ts'
import { SessionRow } from './session-row.tsx'
import { listSessions, loadSession } from './storage/load-session.ts'
import { removeSession, renameSession } from './storage/manage-sessions.ts'
import './sessions.css'

/** Lists the clusters, to open, rename, save or delete them. */
export function SessionsDialog(props: { readonly onClose: () => void }): ReactNode {
  const text = useText(sessionsText)
  const { actionBuilder } = useText(commonText)
  const { onClose } = props
  const [sessions, setSessions] = useState<readonly SessionHead[]>()
  const [trouble, setTrouble] = useState('')
  const id = useSession((session) => session.id)
  const name = useSession((session) => session.name)
  const refresh = useCallback(async () => setSessions(await listSessions()), [])
  useEffect(() => {
    // Save the current run first, so that the list is up to date.
    void keepCurrent()
      .catch(() => undefined)
      .then(refresh)
  }, [refresh])
  const called = (head: SessionHead) => head.name || head.contents || text.untitled
  const open = async (head: SessionHead) => {
    if (await openSession(head.id)) onClose()
    else {
      setTrouble(text.gone)
      await refresh()
    }
  }
  const save = async (head: SessionHead) => {
    if (head.id === id) return saveRun(called(head))
    const session = await loadSession(head.id)
    if (session) saveSessionFile({ ...session, name: called(head) })
    else setTrouble(text.gone)
  }
  return (
    <Dialog title={text.title} closeLabel={text.close} onClose={onClose} width={680}>
      <div className="sessions">
        <CurrentRun text={text} name={name} onNamed={() => void refresh()}>
          <Button variant="primary" icon={<FilePlus2 />} onClick={() => openOverlay('new-cluster')}>
            {text.fresh}
          </Button>
          <Button icon={<Server />} onClick={() => openOverlay('builder')}>
            {actionBuilder}
          </Button>
          <Button
            icon={<Download />}
            onClick={() => void saveRun(name || sessions?.find((head) => head.id === id)?.contents)}
          >
            {text.save}
          </Button>
          <OpenFile text={text} onTrouble={setTrouble} onOpened={onClose} />
        </CurrentRun>
        {trouble !== '' && (
          <p className="sessions-trouble" role="alert">
            {trouble}
          </p>
        )}
        <h3>{text.list}</h3>
        {sessions?.length === 0 ? (
          <p className="sessions-empty">{text.empty}</p>
        ) : (
          <ul className="sessions-list" aria-busy={!sessions}>
            {sessions?.map((head) => (
              <SessionRow
                key={head.id}
                head={head}
                called={called(head)}
                isInHand={head.id === id}
                text={text}
                onOpen={() => void open(head)}
                onSave={() => void save(head)}
                onRename={async (to) => {
                  requestPersistentStorage()
                  if (head.id === id) await nameCurrent(to)
                  else if (!(await renameSession(head.id, to))) setTrouble(text.notRenamed)
                  await refresh()
                }}
                onRemove={async () => {
                  await removeSession(head.id)
                  await refresh()
                }}
              />
            ))}
          </ul>
        )}
        <div className="sessions-buttons">
          <p className="sessions-note">{text.storage}</p>
          <Button size="small" onClick={() => openOverlay('student')}>
            {text.changeStudent}
          </Button>
          <EraseButton onErase={eraseWork} />
        </div>
      </div>
    </Dialog>
  )
}

function CurrentRun(props: {
  readonly text: SessionsText
  readonly name: string
  readonly onNamed: () => void
  readonly children: ReactNode
}) {
  const { text } = props
  const kept = useSession((session) => session.kept)
  const name = async (to: string) => {
    requestPersistentStorage()
    await nameCurrent(to)
    props.onNamed()
  }
  return (
    <section className="sessions-current" aria-label={text.current}>
      <Ship aria-hidden="true" />
      <input
        type="text"
        className="sessions-name"
        aria-label={text.nameLabel}
        placeholder={text.namePlaceholder}
        maxLength={120}
        key={props.name}
        defaultValue={props.name}
        onBlur={(event) => event.target.value.trim() !== props.name && void name(event.target.value)}
        onKeyDown={(event) => event.key === 'Enter' && event.currentTarget.blur()}
      />
      <p>{text.kept[kept]}</p>
      <div className="sessions-buttons">{props.children}</div>
    </section>
  )
}

function OpenFile(props: {
  readonly text: SessionsText
  readonly onTrouble: (trouble: string) => void
  readonly onOpened: () => void
}) {
  const { text } = props
  const input = useRef<HTMLInputElement>(null)
  const read = async (file: File) => {
    try {
      const run = readSessionFile(await file.text(), file.name)
      props.onOpened()
      await openRun(run, 'file')
    } catch (error) {
      if (!(error instanceof NotARecording)) throw error
      props.onTrouble(text.unreadable.file(error.message))
    }
  }
  return (
    <>
      <Button icon={<FolderOpen />} data-tooltip={text.importHint} onClick={() => input.current?.click()}>
        {text.import}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        accept=".json,application/json,.svg,image/svg+xml"
        aria-label={text.import}
        onChange={(event) => {
          const [file] = event.target.files ?? []
          event.target.value = ''
          if (file) void read(file)
        }}
      />
    </>
  )
}
