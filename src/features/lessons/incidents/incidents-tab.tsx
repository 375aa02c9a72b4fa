import { Zap } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import {
  currentEdition,
  type Difficulty,
  difficulties,
  incidentKey,
  parseIncidentKey,
} from '#common/lesson/incidents/incident-key.ts'
import { lessonFrameText } from '#src/i18n/core/lesson-frame.ts'
import { incidentText } from '#src/i18n/lessons/incidents.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import { Segmented } from '#src/ui/segmented.tsx'
import { showProblem } from '../catalog/open-source.ts'
import { useProgress } from '../catalog/progress.ts'
import { randomSeed, startLesson } from '../player/player.ts'
import { CopyField } from '../player/share-lesson.tsx'
import { pageUrl } from '../sources/lesson-link.ts'
import './incidents.css'

const maxRecent = 6

export function IncidentsTab(): ReactNode {
  const text = useText(incidentText)
  const title = useText(lessonFrameText).breakMyCluster
  const seedLabel = useText(lessonText).exam.seed
  const [difficulty, setDifficulty] = useState<Difficulty>('easy')
  const [seed, setSeed] = useState(() => String(randomSeed()))
  const key = /^\d{1,9}$/.test(seed) && incidentKey({ edition: currentEdition, difficulty, seed: Number(seed) })
  return (
    <section className="lesson-stack incidents">
      <h3>{title}</h3>
      <p>{text.intro}</p>
      <form
        className="lesson-stack"
        onSubmit={(event) => {
          event.preventDefault()
          if (key) void startLesson(key).catch(showProblem)
        }}
      >
        <div className="lesson-row">
          <Segmented
            label={text.difficulty}
            options={difficulties.map((value) => ({ value, label: text.names[value] }))}
            value={difficulty}
            onChange={setDifficulty}
          />
          <span aria-live="polite">{text.descriptions[difficulty]}</span>
        </div>
        <div className="lesson-row is-bottom incidents-start">
          <Button type="submit" variant="primary" size="large" icon={<Zap />}>
            {title}
          </Button>
          <label className="lesson-field">
            {seedLabel}
            <input
              className="lesson-input"
              required
              inputMode="numeric"
              pattern="\d{1,9}"
              value={seed}
              onChange={({ target }) => setSeed(target.value.trim())}
            />
          </label>
        </div>
      </form>
      {key && <CopyField label={text.link} value={pageUrl({ lesson: key })} />}
      <RecentIncidents />
    </section>
  )
}

function RecentIncidents(): ReactNode {
  const text = useText(incidentText)
  const recent = Object.entries(useProgress())
    .flatMap(([key, { isDone, updatedAtMs = 0 }]) => {
      const incident = parseIncidentKey(key)
      return incident ? [{ ...incident, key, isDone, updatedAtMs }] : []
    })
    .sort((a, b) => b.updatedAtMs - a.updatedAtMs)
    .slice(0, maxRecent)
  if (recent.length === 0) return null
  return (
    <>
      <h4>{text.recent}</h4>
      <ul className="lesson-row">
        {recent.map(({ key, seed, difficulty, isDone }) => (
          <li key={key}>
            <Button onClick={() => void startLesson(key).catch(showProblem)}>
              {[text.name(seed), text.names[difficulty], isDone ? text.resolved : text.unresolved].join(' · ')}
            </Button>
          </li>
        ))}
      </ul>
    </>
  )
}
