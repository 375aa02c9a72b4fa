// How a thing comes to be as it is: a rollout's arithmetic, a Service's endpoints, what a node's silence leads to.
import type { Workings } from '../../../../workers/contract/workings.ts'
import { useLateText } from '../../../i18n/late-text.ts'
import { DeploymentPage } from './deployment-page.tsx'
import { NodePage } from './node-page.tsx'
import { PodwisePage } from './podwise-page.tsx'
import { ServicePage } from './service-page.tsx'
import './workings.css'

export function WorkingsPage({ workings }: { readonly workings: Workings }) {
  const text = useLateText('workings')
  if (!text) return null
  switch (workings.type) {
    case 'deployment':
      return <DeploymentPage rollout={workings} text={text} />
    case 'podwise':
      return <PodwisePage rollout={workings} text={text} />
    case 'service':
      return <ServicePage service={workings} text={text} />
    case 'node':
      return <NodePage node={workings} text={text} />
  }
}
