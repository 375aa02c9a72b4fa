import { type ReactNode, useState } from 'react'
import type { RuntimeLink } from '../../../../workers/contract/runtime.ts'
import { useLateText } from '../../../i18n/late-text.ts'
import { Badge } from '../../../ui/badge.tsx'
import { DetailsFrame } from '../machine/details-frame.tsx'
import { useMachineDetails } from '../machine/use-machine-details.ts'
import { Section } from '../sections.tsx'
import { ShimDetails } from './shim-details.tsx'
import './runtime.css'

/** The chain that a container start passes through on a machine, and what isolates each pod there. */
export function RuntimeView({ machine }: { readonly machine: string }): ReactNode {
  const text = useLateText('runtime')
  const details = useMachineDetails(machine, 'runtime')
  const [chosen, choose] = useState('')
  if (details?.type !== 'runtime' || !text) return <DetailsFrame details={details}>{null}</DetailsFrame>
  const { chain, shims } = details
  const shim = shims.find(({ label }) => label === chosen) ?? shims[0]
  const status = ({ name, pid }: RuntimeLink): ReactNode =>
    pid === undefined ? (
      <Badge tone="danger">{text.notRunning}</Badge>
    ) : (
      <Badge>{name === 'dockershim' ? text.inKubelet : `PID ${pid}`}</Badge>
    )
  const links = [
    ...chain.map((link) => [link.name, status(link), text.links[link.name]] as const),
    ['containerd-shim', <Badge key="shim">{text.shimCount(shims.length)}</Badge>, text.links.shim] as const,
    ['runc', <Badge key="runc">{text.exited}</Badge>, text.links.runc] as const,
  ]
  return (
    <DetailsFrame details={details}>
      <Section title={text.chainTitle}>
        <ol className="runtime-chain">
          {links.map(([name, badge, explanation]) => (
            <li key={name}>
              <strong>{name}</strong> {badge}
              <p>{explanation}</p>
            </li>
          ))}
        </ol>
      </Section>
      <Section title={text.insideTitle}>
        {shim ? (
          <div className="runtime-pod">
            <select aria-label={text.choose} value={shim.label} onChange={(event) => choose(event.target.value)}>
              {shims.map(({ pid, label }) => (
                <option key={pid}>{label}</option>
              ))}
            </select>
            <ShimDetails shim={shim} text={text} />
          </div>
        ) : (
          <p>{text.noContainers}</p>
        )}
      </Section>
    </DetailsFrame>
  )
}
