import { Plus } from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { nextWorker } from '#common/recording/machine-rules.ts'
import { readMachine } from '#common/recording/read-machine.ts'
import type { MachineChange, TopologyMachine } from '#workers/contract/topology.ts'
import { builderText } from '../../i18n/panels/builder.ts'
import { useText } from '../../i18n/text.ts'
import { Button } from '../../ui/button.tsx'
import { MachineForm } from './machine-form.tsx'
import { MachineList } from './machine-list.tsx'
import './builder.css'

type Editing = { readonly action: 'add' | 'update'; readonly machine: TopologyMachine }
type Props = {
  readonly machines: readonly TopologyMachine[]
  readonly isLive: boolean
  /** Resolves with the reason if the machine's Node was not updated, or else with ''. */
  readonly onChange: (change: MachineChange) => Promise<string>
  /** Puts the list among the rest of the dialog. A machine's form takes the place of both. */
  readonly children: (list: ReactNode) => ReactNode
}

/** Adds, changes and removes machines, of the running cluster or of one that is yet to start. */
export function MachineEditor({ machines, isLive, onChange, children }: Props): ReactNode {
  const text = useText(builderText)
  const [editing, setEditing] = useState<Editing>()
  const [status, setStatus] = useState({ message: '', isError: false })
  // The control that had the focus is gone after each change.
  const addButton = useRef<HTMLButtonElement>(null)
  const [focusRequests, setFocusRequests] = useState(0)
  useEffect(() => {
    if (focusRequests > 0) addButton.current?.focus()
  }, [focusRequests])
  const closeForm = (): void => {
    setEditing(undefined)
    setFocusRequests(focusRequests + 1)
  }
  const submit = ({ action, machine }: MachineChange): void => {
    closeForm()
    setStatus({ message: text.done[action](machine.name), isError: false })
    // The diagram's view of a machine has more fields than an input.
    onChange({ action, machine: readMachine(machine, 'machine') }).then(
      (error) => error && setStatus({ message: text.nodeNotUpdated(error), isError: true }),
      (error: Error) => setStatus({ message: error.message, isError: true }),
    )
  }
  const list = (
    <>
      <MachineList
        text={text}
        machines={machines}
        isLive={isLive}
        onEdit={(machine) => setEditing({ action: 'update', machine })}
        onRemove={(machine) => submit({ action: 'remove', machine })}
      />
      <div className="builder-buttons">
        <Button
          ref={addButton}
          variant={isLive ? 'primary' : 'normal'}
          icon={<Plus />}
          onClick={() => setEditing({ action: 'add', machine: nextWorker(machines) })}
        >
          {text.add}
        </Button>
      </div>
    </>
  )
  return (
    <>
      {editing ? (
        <MachineForm
          text={text}
          {...editing}
          machines={machines}
          isLive={isLive}
          onSubmit={submit}
          onCancel={closeForm}
        />
      ) : (
        <div className="builder">{children(list)}</div>
      )}
      <p className={status.isError ? 'builder-status builder-problem' : 'builder-status builder-note'} role="status">
        {editing ? '' : status.message}
      </p>
    </>
  )
}
