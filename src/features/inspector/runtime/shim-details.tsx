import type { ReactNode } from 'react'
import type { IsolatedContainer, NamespaceType, ShimView } from '../../../../workers/contract/runtime.ts'
import type { LateMessages } from '../../../i18n/late-text.ts'

type Text = LateMessages['runtime']

const types: readonly NamespaceType[] = ['net', 'uts', 'ipc', 'pid', 'mnt']

const mebibytes = (bytes: number): string => `${Math.round(bytes / 2 ** 20)}Mi`

/** The containers under one shim, with their namespaces and cgroups. */
export function ShimDetails({ shim, text }: { readonly shim: ShimView; readonly text: Text }): ReactNode {
  const { containers, isPod } = shim
  const pause = isPod ? containers[0] : undefined
  const ownerOf = (container: IsolatedContainer, type: NamespaceType): keyof Text['owners'] => {
    const creator = container.namespaces[type]
    if (creator === undefined) return 'node'
    const isShared =
      type === 'pid' || type === 'mnt'
        ? containers.some((one) => one !== container && one.namespaces[type] === creator)
        : isPod
    return !isShared ? 'own' : creator === pause?.pid ? 'pod' : 'other'
  }
  const parent = containers[0]?.cgroup.replace(/[^/]*$/, '') ?? ''
  return (
    <>
      <p>{isPod ? text.pause : text.standalone}</p>
      {containers.map(({ pid, isStandIn, image }) => isStandIn && <p key={pid}>≈ {text.standIn(image)}</p>)}
      <table>
        <caption>{text.namespacesTitle}</caption>
        <thead>
          <tr>
            <th scope="col">{text.container}</th>
            {containers.map(({ pid, name }) => (
              <th key={pid} scope="col">
                {name}
                <small>PID {pid}</small>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {types.map((type) => (
            <tr key={type}>
              <th scope="row">
                {text.namespaces[type]} ({type})
              </th>
              {containers.map((container) => (
                <td key={container.pid} data-owner={ownerOf(container, type)}>
                  {text.owners[ownerOf(container, type)]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <small>{text.legend}</small>
      <h4>{text.cgroupsTitle}</h4>
      <code>{parent}</code>
      <ul>
        {containers.map((container) => {
          const { pid, name, cgroup, memoryBytes, memoryLimitBytes, cpuLimitMillis } = container
          const memory =
            memoryLimitBytes > 0
              ? text.memory(mebibytes(memoryBytes), mebibytes(memoryLimitBytes))
              : text.memoryUnlimited(mebibytes(memoryBytes))
          return (
            <li key={pid}>
              <strong>{name}</strong>{' '}
              <code>{cgroup.slice(parent.length).replace(/([0-9a-f]{12})[0-9a-f]{52}/, '$1…')}</code>
              {container !== pause && (
                <small>
                  {memory} · {cpuLimitMillis > 0 ? text.cpuLimit(`${cpuLimitMillis}m`) : text.cpuUnlimited}
                </small>
              )}
            </li>
          )
        })}
      </ul>
      <p>
        {text.tryIt} <code>{`lsns -p ${containers.at(-1)?.pid}; cat /proc/${containers.at(-1)?.pid}/cgroup`}</code>
      </p>
    </>
  )
}
