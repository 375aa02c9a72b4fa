import { type ReactNode, useState } from 'react'
import { shareText } from '../../i18n/panels/share.ts'
import { useText } from '../../i18n/text.ts'
import { type Exercise, useExercise } from '../../state/exercise.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { Tabs } from '../../ui/tabs.tsx'
import { LinkPanel, type RunSavers } from './link-panel.tsx'
import './share.css'

/** An alternative way to share, shown as a tab next to the link. */
export type ShareTab = {
  readonly name: string
  readonly label: string
  readonly icon?: ReactNode
  readonly panel: ReactNode
}

/** Shares the current cluster as a link and a QR code, plus any additional options. */
export function ShareDialog(props: {
  readonly onClose: () => void
  readonly savers: RunSavers
  readonly more?: readonly ShareTab[]
  readonly initialTab?: string
}) {
  const text = useText(shareText)
  const [selected, setSelected] = useState(props.initialTab ?? 'link')
  // It outlasts a visit to another tab. Otherwise the link would silently show the answer.
  const [exercise, setExercise] = useState<Exercise>(
    () => useExercise.getState().exercise ?? { task: '', hidesProblems: false },
  )
  const link = <LinkPanel savers={props.savers} exercise={exercise} onExercise={setExercise} />
  const more = props.more ?? []
  return (
    <Dialog title={text.title} closeLabel={text.close} onClose={props.onClose} width={760}>
      {more.length === 0 ? (
        link
      ) : (
        <Tabs
          label={text.ways}
          tabs={[{ name: 'link', label: text.link }, ...more]}
          selected={selected}
          onSelect={setSelected}
        >
          {more.find(({ name }) => name === selected)?.panel ?? link}
        </Tabs>
      )}
    </Dialog>
  )
}
