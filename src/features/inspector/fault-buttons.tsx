import type { Target } from '#workers/contract/target.ts'
import { faultChoices, requestFault } from '../../bridge/faults.ts'
import { useText } from '../../i18n/text.ts'
import { useCluster } from '../../state/cluster/cluster-store.ts'
import { Button } from '../../ui/button.tsx'
import { Section } from './sections.tsx'

/** What can be broken or repaired about the thing that is looked at. */
export function FaultButtons({ target, title }: { readonly target: Target; readonly title?: string }) {
  const text = useText('app')
  // Its choices change with the machine, its node and its programs: with any frame that tells of them.
  const labels = useCluster(() =>
    faultChoices(target)
      .map((choice) => choice.label())
      .join('\n'),
  )
  if (labels === '') return null
  return (
    <Section title={title ?? text.panelChaos}>
      <div className="inspector-faults">
        {faultChoices(target).map((choice) => (
          <Button key={choice.name} size="small" onClick={() => requestFault(choice)}>
            {choice.label()}
          </Button>
        ))}
      </div>
    </Section>
  )
}
