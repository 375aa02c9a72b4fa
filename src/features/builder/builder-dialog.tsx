import type { ReactNode } from 'react'
import { changeMachine } from '../../bridge/commands.ts'
import { builderText } from '../../i18n/panels/builder.ts'
import { useText } from '../../i18n/text.ts'
import { currentCluster, useCluster } from '../../state/cluster/cluster-store.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { MachineEditor } from './machine-editor.tsx'

/** The machines of the running cluster. */
export function BuilderDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const text = useText(builderText)
  const machines = useCluster((cluster) => cluster.machineNames).flatMap(
    (name) => currentCluster().machines.get(name) ?? [],
  )
  return (
    <Dialog title={text.machines} closeLabel={text.close} onClose={onClose} width={680}>
      <MachineEditor machines={machines} isLive onChange={changeMachine}>
        {(list) => (
          <>
            <p className="builder-note">{text.intro}</p>
            {list}
          </>
        )}
      </MachineEditor>
    </Dialog>
  )
}
