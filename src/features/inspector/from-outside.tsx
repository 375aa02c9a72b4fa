import type { ObjectView } from '#workers/contract/views.ts'
import { chaosText } from '../../i18n/bundled/chaos.ts'
import { useText } from '../../i18n/text.ts'
import { useCluster } from '../../state/cluster/cluster-store.ts'
import { runInTerminal } from '../../state/input/command-request.ts'
import { Button } from '../../ui/button.tsx'
import { FaultButtons } from './fault-buttons.tsx'
import { Section } from './sections.tsx'

/** Sends traffic to a Service, an Ingress or a Gateway, and exposes a Service that is reachable only inside the cluster. */
export function FromOutside({ object }: { readonly object: ObjectView }) {
  const text = useText(chaosText)
  const isInCloud = useCluster(({ machines }) => [...machines.values()].some(({ role }) => role === 'cloud'))
  const { uid, name, namespace, service } = object
  const traffic = <FaultButtons target={{ type: 'object', uid }} title={text.traffic} />
  if (service?.type !== 'ClusterIP') return traffic
  const isOfSystem = namespace === 'kube-system' || (namespace === 'default' && name === 'kubernetes')
  if (isOfSystem || service.clusterIP === 'None') return traffic
  const type = isInCloud ? 'LoadBalancer' : 'NodePort'
  const command = `kubectl patch service ${name} -n ${namespace} -p '{"spec":{"type":"${type}"}}'`
  return (
    <>
      {traffic}
      <Section title={text.fromOutside}>
        <Button size="small" data-tooltip={command} onClick={() => runInTerminal(command)}>
          {isInCloud ? text.balanceFromOutside : text.openToOutside}
        </Button>
      </Section>
    </>
  )
}
