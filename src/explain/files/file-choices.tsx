import type { ReactNode } from 'react'
import { fileListsText } from '#src/i18n/panels/file-lists.ts'
import { useText } from '#src/i18n/text.ts'
import type { FileGroup } from '#src/state/files/group-files.ts'
import './file-lists.css'

type Props = {
  readonly label: string
  readonly groups: readonly FileGroup[]
  readonly ticked: readonly FileGroup[]
  readonly onChange: (ticked: readonly FileGroup[]) => void
}

/** The files that are about to enter a cluster, each with the reason if it is withheld. */
export function FileChoices({ label, groups, ticked, onChange }: Props): ReactNode {
  const text = useText(fileListsText)
  return (
    <ul className="file-list" aria-label={label}>
      {groups.map((group) => {
        const { name, paths, withheld } = group
        const count = name.endsWith('/') && text.count(paths.filter((path) => !path.endsWith('/')).length)
        return (
          <li key={name}>
            <label>
              <input
                type="checkbox"
                checked={ticked.includes(group)}
                disabled={withheld === 'too-large'}
                onChange={({ target }) =>
                  onChange(target.checked ? [...ticked, group] : ticked.filter((one) => one !== group))
                }
              />
              <code>{name}</code>{' '}
              <small>{[count, withheld && text.withheld[withheld]].filter(Boolean).join(' · ')}</small>
            </label>
          </li>
        )
      })}
    </ul>
  )
}
