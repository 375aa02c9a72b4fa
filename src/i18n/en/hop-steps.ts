// What a kernel does with the first packet of a traced request.
import type { HopStepKey } from '#workers/contract/walkthrough.ts'
import { type Step, step } from '../step.ts'

const waits = 'The client gets no response.'

export const hopSteps: Readonly<Record<HopStepKey, Step>> = {
  'hop-rule': step('A rule matches', (v) =>
    v['chain'] === 'IPVS'
      ? `On ${v['node']}, ${v['address']} is an IPVS virtual server.`
      : `On ${v['node']}, a rule in ${v['chain']} matches the destination ${v['address']}.`,
  ),
  'hop-dnat': step(
    'DNAT changes the destination',
    (v) =>
      `${v['node']} rewrites the destination ${v['from']} to ${v['to']}${v['name'] ? `, which is pod ${v['name']}` : ''}.`,
  ),
  'hop-snat': step(
    'SNAT changes the source',
    (v) =>
      `${v['node']} replaces the source ${v['from']} with its own address ${v['to']}, so that the response returns through it.`,
  ),
  'hop-route': step('A route is chosen', (v) => {
    const route = v['route'] === '0.0.0.0/0' ? 'default route' : `route for ${v['route']}`
    return `The ${route} on ${v['node']} sends the packet for ${v['address']} out of ${v['device']}${v['via'] ? ` to ${v['via']}` : ''}.`
  }),
  'hop-tunnel': step(
    'The packet enters a tunnel',
    (v) =>
      `${v['device']} wraps the packet in ${v['kind'] === 'vxlan' ? 'VXLAN' : 'IP-in-IP'} and sends it to the node at ${v['remote']}.`,
  ),
  'hop-bridge': step(
    'The bridge passes it on',
    (v) => `Both pods are attached to the bridge ${v['device']} on ${v['node']}, so the packet needs no route.`,
  ),
  'hop-policy-allow': step(
    'A NetworkPolicy allows it',
    (v) =>
      `NetworkPolicy ${v['policy']} has a rule that lets this connection ${v['direction'] === 'Ingress' ? 'into' : 'out of'} pod ${v['pod']}.`,
  ),

  'hop-policy-deny': step(
    'A NetworkPolicy drops it',
    (v) =>
      `NetworkPolicy ${v['policy']} selects pod ${v['pod']}, and no ${v['direction'] === 'Ingress' ? `rule allows the source ${v['source']}` : `rule allows the destination ${v['address']}`} on this port. ${waits}`,
  ),
  'hop-rule-drop': step('A rule drops it', (v) => `The chain ${v['chain']} on ${v['node']} drops the packet. ${waits}`),
  'hop-rule-reject': step(
    'A rule rejects it',
    (v) => `${v['chain']} on ${v['node']} rejects the packet, so the client fails at once.`,
  ),
  'hop-no-route': step(
    'There is no route',
    (v) => `${v['node']} has no route to ${v['address']}. Check ip route there.`,
  ),
  'hop-no-host': step(
    'Nothing has that address',
    (v) => `${v['node']} has a route for ${v['address']}, but no pod or machine at its end has that address.`,
  ),
  'hop-unknown-address': step(
    'The address leads nowhere',
    (v) =>
      `No rule on ${v['node']} translates ${v['address']} and no route leads to it. A cluster IP needs kube-proxy’s rules for that port, and a pod IP needs the network plugin’s routes.`,
  ),
  'hop-link-down': step(
    'An interface is down',
    (v) => `The interface ${v['device']} on ${v['node']} is down or missing. ${waits}`,
  ),
  'hop-forwarding-off': step(
    'Forwarding is off',
    (v) => `${v['node']} would have to forward the packet to ${v['address']}, but net.ipv4.ip_forward is 0. ${waits}`,
  ),
  'hop-routing-loop': step(
    'The routes form a loop',
    (v) => `The machines keep passing the packet for ${v['address']} to each other.`,
  ),
  'hop-no-listener': step(
    'Nothing listens on the port',
    (v) =>
      `No process${v['name'] ? ` in pod ${v['name']}` : ''} listens on ${v['address']} (${String(v['transport']).toUpperCase()}), so the connection is refused. Check the port, or the Service’s targetPort.`,
  ),
  'hop-other-address': step(
    'The server listens on another address',
    (v) => `The server is bound to ${v['bind']}, so it refuses connections to ${v['address']}. Bind it to 0.0.0.0.`,
  ),
  'hop-reply-bridged': step(
    'The response bypasses iptables',
    (v) =>
      `Both pods share a bridge on ${v['node']}. Without br_netfilter, the response crosses it with the pod’s address instead of the Service’s, and the client discards it.`,
  ),
  'hop-reply-dropped': step(
    'A rule drops the response',
    (v) =>
      `The request arrives, but the chain ${v['chain']} on ${v['node']} drops the response. It needs a rule for established connections.`,
  ),
  'hop-no-return-route': step(
    'The response cannot return',
    (v) =>
      `The request arrives on ${v['node']}, but the response to ${v['source']} does not return the way it came. A route or a masquerade rule is missing.`,
  ),
}
