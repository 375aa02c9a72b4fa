import { Minus, Package, Plus, Undo2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { workloadText } from '#src/i18n/bundled/views/workload.ts'
import { useText } from '#src/i18n/text.ts'
import { CommandButton, kubectl } from '../kit/command.tsx'
import { PromptButton } from '../kit/prompt-button.tsx'
import type { ViewProps } from '../kit/view-definition.ts'

const scalable = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController']

export function WorkloadActions({ model }: ViewProps<'workload'>): ReactNode {
  const text = useText(workloadText)
  const { owner, desired, canUndo, containers } = model
  if (model.state === 'deleted') return null
  const [container] = containers
  const subject = `${owner.kind.toLowerCase()}/${owner.name}`
  const scaleTo = (replicas: number): string => kubectl(`scale ${subject} --replicas=${replicas}`, owner)
  return (
    <>
      {scalable.includes(owner.kind) && (
        <span className="workload-scale">
          <CommandButton
            label={text.scaleDown}
            icon={<Minus />}
            isDisabled={desired === 0}
            line={scaleTo(Math.max(0, desired - 1))}
          />
          <span>{text.replicas(desired)}</span>
          <CommandButton label={text.scaleUp} icon={<Plus />} line={scaleTo(desired + 1)} />
        </span>
      )}
      {container && owner.kind !== 'Job' && (
        <PromptButton
          icon={<Package />}
          label={text.imageOf(container.name)}
          initial={container.image}
          pattern="[\w.:@\/\-]+"
          submit={text.rollOut}
          lineOf={(image) => kubectl(`set image ${subject} ${container.name}=${image}`, owner)}
        >
          {text.changeImage}
        </PromptButton>
      )}
      {canUndo && (
        <CommandButton icon={<Undo2 />} line={kubectl(`rollout undo ${subject}`, owner)}>
          {text.undo}
        </CommandButton>
      )}
    </>
  )
}
