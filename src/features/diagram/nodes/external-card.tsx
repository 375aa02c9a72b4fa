import { Cloud, Database, Globe, Laptop, Split, Warehouse } from 'lucide-react'
import { memo, type ReactNode } from 'react'
import type { MachineRole, MachineView } from '../../../../workers/contract.ts'
import { type Messages, useText } from '../../../i18n/text.ts'
import { useCluster, useMachine } from '../../../state/cluster-store.ts'
import { inspectTarget, targetKey, useSelection } from '../../../state/selection.ts'
import { classNames } from '../../../ui/class-names.ts'
import { move, type PlacedMachine, type Rect } from '../layout/layout.ts'
import { nameplate } from '../layout/scene.ts'
import { stableBox } from '../layout/stable-box.ts'
import { ComponentCard } from './component-card.tsx'
import './control-plane-card.css'

const icons: Partial<Record<MachineRole, ReactNode>> = {
  laptop: <Laptop />,
  registry: <Warehouse />,
  cloud: <Cloud />,
  etcd: <Database />,
}

/** A machine that is no node: the reader's laptop, the image registry, a cloud provider, a load balancer, a member of etcd. */
export const Shore = memo(function Shore({ placed }: { readonly placed: PlacedMachine }) {
  const text = useText('diagram')
  const { name, role } = placed
  const machine = useMachine(name)
  const key = targetKey({ type: 'machine', name })
  const isSelected = useSelection((selection) => targetKey(selection.target) === key)
  const lastCommand = useCluster((cluster) => (role === 'laptop' ? lastInput(cluster.trace) : ''))
  const local = (box: Rect) => stableBox(move(box, { x: -placed.x, y: -placed.y }))
  const plate = local(nameplate(placed))
  const isLaptop = role === 'laptop'
  // Both are somewhere out there.
  const isShared = useCluster((cluster) => role === 'registry' && hasVisitors(cluster.machines))
  return (
    <div className={classNames('quay is-machine', isSelected && 'is-selected', machine?.on === false && 'is-off')}>
      <button
        type="button"
        id={key}
        tabIndex={-1}
        className="quay-name"
        style={{ left: plate.x, top: plate.y, width: plate.width, height: plate.height }}
        onClick={() => inspectTarget({ type: 'machine', name })}
      >
        {isShared ? <Globe /> : (icons[role] ?? <Split />)}
        {isShared ? text.outside : nameIn(text, placed)}
      </button>
      {Object.entries(placed.cards).map(([program, box]) => (
        <ComponentCard
          key={program}
          machine={name}
          name={program}
          box={local(box)}
          size="large"
          line={isLaptop ? text.state.kubectl : undefined}
        />
      ))}
      {!isShared && <p className="quay-foot">{isLaptop && lastCommand ? `$ ${lastCommand}` : machine?.address}</p>}
    </div>
  )
})

function nameIn(text: Messages['diagram'], { name, role }: PlacedMachine): string {
  return role === 'laptop' || role === 'registry' || role === 'cloud' ? text[role] : name
}

function hasVisitors(machines: ReadonlyMap<string, MachineView>): boolean {
  for (const { role } of machines.values()) if (role === 'visitors') return true
  return false
}

function lastInput(trace: readonly { readonly type: string; readonly text: string }[]): string {
  for (let i = trace.length - 1; i >= Math.max(0, trace.length - 400); i--)
    if (trace[i]?.type === 'input') return trace[i]?.text ?? ''
  return ''
}
