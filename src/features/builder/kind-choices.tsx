import type { ReactNode } from 'react'
import type { TopologyKind } from '#common/recording/topologies.ts'
import { builderText } from '../../i18n/panels/builder.ts'
import { useText } from '../../i18n/text.ts'

type Props = {
  readonly kinds: readonly TopologyKind[]
  readonly value: TopologyKind
  readonly onChange: (kind: TopologyKind) => void
}

export function KindChoices({ kinds, value, onChange }: Props): ReactNode {
  const text = useText(builderText).fresh
  return (
    <div className="builder-kinds" role="radiogroup" aria-label={text.kind}>
      {kinds.map((kind) => (
        <label key={kind}>
          <input type="radio" name="cluster-kind" checked={kind === value} onChange={() => onChange(kind)} />
          <strong>{text.kinds[kind].name}</strong> <span>{text.kinds[kind].detail}</span>
        </label>
      ))}
    </div>
  )
}
