import { Command } from 'cmdk'
import { Search } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { commonText } from '../../i18n/core/common.ts'
import { paletteText } from '../../i18n/panels/palette.ts'
import { useText } from '../../i18n/text.ts'
import type { Action } from '../../state/action.ts'
import { useRequestHandler } from '../../state/requests.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { Kbd } from '../../ui/kbd.tsx'
import { keyNames } from '../../ui/key-names.ts'
import { type Entry, entryGroups } from './entries.ts'
import './palette.css'

const longestQuery = 500

/** The command palette: find and run any action by typing a few letters. */
export function Palette({ actions, onClose }: { readonly actions: readonly Action[]; readonly onClose: () => void }) {
  const text = useText(paletteText)
  const app = useText(commonText)
  const field = useRef<HTMLInputElement>(null)
  const [query, setQuery] = useState('')
  // Runs after the dialog opens, because opening focuses its first element.
  useEffect(() => field.current?.focus(), [])
  useRequestHandler('paletteKey', (key) =>
    setQuery((typed) => (key === 'Backspace' ? typed.slice(0, -1) : (typed + key).slice(0, longestQuery))),
  )
  const groups = entryGroups(query, actions)
  const choose = (entry: Entry) => {
    onClose()
    entry.perform()
  }
  return (
    <Dialog title={text.title} closeLabel={app.close} onClose={onClose} width={640} bare>
      <Command label={text.title} shouldFilter={false} loop className="palette">
        <div className="palette-field">
          <Search aria-hidden="true" />
          <Command.Input
            ref={field}
            value={query}
            onValueChange={(value) => setQuery(value.slice(0, longestQuery))}
            placeholder={text.placeholder}
          />
          <Kbd keys={keyNames('Escape')} />
        </div>
        <Command.List label={text.title} className="palette-list">
          <Command.Empty className="palette-empty">{text.nothing}</Command.Empty>
          {groups.map((group) => (
            <Command.Group key={group.name} heading={group.heading}>
              {group.entries.map((entry) => (
                <Command.Item key={entry.id} value={`${group.name} ${entry.id}`} onSelect={() => choose(entry)}>
                  <span className="palette-label">{entry.label}</span>
                  {entry.hint !== '' && <span className="palette-hint">{entry.hint}</span>}
                  {entry.keys && <Kbd keys={keyNames(entry.keys)} />}
                </Command.Item>
              ))}
            </Command.Group>
          ))}
        </Command.List>
      </Command>
    </Dialog>
  )
}
