import { type ReactNode, useEffect, useState } from 'react'
import type { CatalogSection } from '../../../../lesson/catalog.ts'
import { examNames } from '../../../../lesson/exam.ts'
import { currentDraw } from '../../../../lesson/exam-draws/exam-link.ts'
import { assignmentQuery, examItem, isAddress } from '../../../../lesson/homework/assignment.ts'
import { cleanName } from '../../../../lesson/homework/clean-name.ts'
import { homeworkLimits } from '../../../../lesson/homework/limits.ts'
import { currentEdition, difficulties, incidentKey } from '../../../../lesson/incidents/incident-key.ts'
import { homeworkText } from '../../../i18n/bundled/homework.ts'
import { incidentText } from '../../../i18n/bundled/incidents.ts'
import { lessonText } from '../../../i18n/bundled/lessons.ts'
import { useText } from '../../../i18n/text.ts'
import { formatLabel } from '../exam/format-label.ts'
import { randomSeed } from '../player/player.ts'
import { CopyField } from '../player/share-lesson.tsx'
import { pageUrl } from '../sources/lesson-link.ts'
import { isImported, keysOf, useLibrary } from '../sources/library.ts'
import { useLocalize } from '../text/localize.ts'
import { sourceOf } from './lesson-source.ts'

/** `item` is undefined for a lesson that cannot be assigned. */
type Option = { readonly id: string; readonly label: string; readonly item: string | undefined }
type Group = { readonly title: string; readonly options: readonly Option[] }

const examFormats = examNames.flatMap((name) => (['short', 'full'] as const).map((scope) => ({ name, scope })))

export function AssignmentForm(): ReactNode {
  const lessonLabels = useText(lessonText)
  const text = useText(homeworkText).make
  const hasExams = useLibrary(({ siteCards }) => siteCards.some(({ domain }) => domain))
  const [title, setTitle] = useState('')
  const [seed, setSeed] = useState(() => String(randomSeed()))
  const [chosen, setChosen] = useState<readonly string[]>([])
  const [exam, setExam] = useState('')
  const groups = useGroups(Number(seed))
  const options = groups.flatMap((group) => group.options).filter(({ id }) => chosen.includes(id))
  const items = [...new Set([...options.flatMap(({ item }) => item ?? []), ...(exam === '' ? [] : [exam])])]
  const problem =
    (!/^\d{1,9}$/.test(seed) && text.badSeed) ||
    (items.length === 0 && text.choose) ||
    (items.length > homeworkLimits.items && text.tooMany(homeworkLimits.items))
  const link = `${pageUrl({})}?${assignmentQuery({ title: cleanName(title), seed: Number(seed), items })}`
  const toggle = (id: string): void =>
    setChosen(chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id])
  return (
    <section className="lesson-stack homework-form">
      <h3>{text.title}</h3>
      <p>{text.intro}</p>
      <div className="lesson-row is-bottom">
        <label className="lesson-field">
          {text.name}
          <input
            className="lesson-input"
            placeholder={text.namePlaceholder}
            maxLength={homeworkLimits.nameLength}
            value={title}
            onChange={({ target }) => setTitle(target.value)}
          />
        </label>
        <label className="lesson-field">
          {lessonLabels.exam.seed}
          <input
            className="lesson-input"
            inputMode="numeric"
            value={seed}
            onChange={({ target }) => setSeed(target.value)}
          />
        </label>
        {hasExams && (
          <label className="lesson-field">
            {text.exam}
            <select className="lesson-input" value={exam} onChange={({ target }) => setExam(target.value)}>
              <option value="">{text.noExam}</option>
              {examFormats.map((format) => (
                <option key={format.name + format.scope} value={examItem({ ...format, draw: currentDraw })}>
                  {formatLabel(format, lessonLabels)}
                </option>
              ))}
            </select>
          </label>
        )}
      </div>
      {groups.map((group, index) => {
        const count = group.options.filter(({ id }) => chosen.includes(id)).length
        return (
          <details key={group.options[0]?.id} className="lesson-box" open={index === 0}>
            <summary>
              {group.title} {count > 0 && <small>{text.chosen(count)}</small>}
            </summary>
            <div className="homework-options">
              {group.options.map(({ id, label, item }) => (
                <label key={id}>
                  <input type="checkbox" disabled={!item} checked={chosen.includes(id)} onChange={() => toggle(id)} />
                  <span>
                    {label}
                    {!item && <small>{text.noAddress}</small>}
                  </span>
                </label>
              ))}
            </div>
          </details>
        )
      })}
      <div className="homework-link">
        {problem ? <p className="catalog-note">{problem}</p> : <CopyField label={text.link} value={link} />}
        {!problem && /^(localhost|127\.|\[::1\])/.test(location.hostname) && <small>{text.local}</small>}
      </div>
    </section>
  )
}

function useGroups(seed: number): Group[] {
  const text = useText(homeworkText).make
  const { names, descriptions } = useText(incidentText)
  const localize = useLocalize()
  const { site = [], imports } = useLibrary()
  const [sources, setSources] = useState<ReadonlyMap<string, string>>(new Map())
  useEffect(() => {
    const entries = imports.flatMap(keysOf).map(async (key) => [key, await sourceOf(key)] as const)
    void Promise.all(entries).then((all) => setSources(new Map(all)))
  }, [imports])
  const group = ({ title, lessons }: CatalogSection, untitled: string): Group => ({
    title: localize(title) || untitled,
    options: lessons.map(({ key, title: label }) => {
      const source = sources.get(key) ?? key
      return { id: key, label: localize(label), item: isImported(key) && !isAddress(source) ? undefined : source }
    }),
  })
  const incidents = difficulties.map((difficulty) => ({
    id: `incident ${difficulty}`,
    label: `${names[difficulty]}: ${descriptions[difficulty]}`,
    item: incidentKey({ edition: currentEdition, difficulty, seed }),
  }))
  const all = useText(lessonText).catalog.all
  return [
    ...site.map((section) => group(section, all)),
    ...imports.flatMap(({ name, sections }) => sections.map((section) => group(section, name))),
    { title: text.incidents, options: incidents },
  ]
}
