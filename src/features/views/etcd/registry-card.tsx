import type { ReactNode } from 'react'
import { etcdText } from '#src/i18n/bundled/views/etcd.ts'
import { kitText } from '#src/i18n/bundled/views/kit.ts'
import { useText } from '#src/i18n/text.ts'
import type { Registry } from '#workers/contract/view-models/etcd.ts'
import { Card } from '../kit/card.tsx'

type RegistryCardProps = {
  readonly registry: Registry
  readonly keys: number
  readonly maxDirectories: number
}

/** The key tree, with the directory of the latest write open. */
export function RegistryCard({
  registry: { directories, latest },
  keys,
  maxDirectories,
}: RegistryCardProps): ReactNode {
  const text = useText(etcdText)
  const { more } = useText(kitText)
  const shown = directories.slice(0, maxDirectories).sort((a, b) => a.name.localeCompare(b.name))
  return (
    <Card
      anchor="registry"
      className="etcd-registry"
      name="/registry"
      aside={<span className="view-note">{text.keys(keys)}</span>}
    >
      <ul>
        {shown.map((directory) => (
          <li key={directory.name}>
            <p>
              <code title={directory.name}>{directory.name}/</code> <span className="view-note">{directory.count}</span>
            </p>
            {directory === directories[0] && (
              <div className="etcd-latest" title={`${text.latest}: /registry/${directory.name}/${latest.key}`}>
                <span className="sr-only">{text.latest}: </span>
                <code>{latest.key}</code> <span>{text.written(text.verbs[latest.verb], latest.revision)}</span>
              </div>
            )}
          </li>
        ))}
        {directories.length > shown.length && <li className="view-note">{more(directories.length - shown.length)}</li>}
      </ul>
    </Card>
  )
}
