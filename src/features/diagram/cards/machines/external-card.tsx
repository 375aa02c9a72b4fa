import { House } from '#common/drawing/kit/machine-shape.tsx'
import { diagramText } from '#src/i18n/core/diagram.ts'
import { useText } from '#src/i18n/text.ts'
import { classNames } from '#src/ui/class-names.ts'
import { boxStyle, rect } from '../../layout/geometry.ts'
import type { PlacedMachine } from '../../layout/model.ts'
import { ComponentCard } from '../components/component-card.tsx'
import { Drawing } from '../drawing.tsx'
import { MachineTags } from './machine-tags.tsx'
import { useNameplate } from './use-nameplate.ts'
import './external-card.css'

/** A machine that is not a node: the laptop, the registry, a cloud provider, a load balancer or an etcd member. */
export function ExternalCard({ placed }: { readonly placed: PlacedMachine }) {
  const { name, role, parts } = placed
  const text = useText(diagramText)
  const selectable = useNameplate(name)
  const { width, height, baseY } = parts
  return (
    <>
      {baseY && (
        <Drawing size={parts}>
          <House
            form={role === 'laptop' ? 'laptop' : 'building'}
            box={rect(0, 0, width, height)}
            plinth={height - baseY}
            roof={2}
            isOpen
          />
        </Drawing>
      )}
      {parts.nameplate && (
        <button
          type="button"
          {...selectable}
          className={classNames('external-name card-label', baseY !== undefined && 'is-housed')}
          style={boxStyle(parts.nameplate)}
        >
          {role === 'laptop' || role === 'registry' || role === 'cloud' ? text[role] : name}
        </button>
      )}
      {Object.entries(parts.cards).map(([component, box]) => (
        <ComponentCard key={component} machine={name} name={component} box={box} />
      ))}
      <MachineTags placed={placed} />
    </>
  )
}
