// What if: the same run with other values of one field.
import { type FormEvent, type ReactNode, useEffect, useState } from 'react'
import { readValue } from '#src/bridge/commands.ts'
import { experimentText } from '#src/i18n/panels/experiment.ts'
import { textOf, useText } from '#src/i18n/text.ts'
import { timeText } from '#src/state/time/time-text.ts'
import { useExperimentQuery } from '#src/state/views/experiment-query.ts'
import { Button } from '#src/ui/button.tsx'
import { Dialog } from '#src/ui/dialog.tsx'
import type { Episode, ExperimentPlan, Variable } from '#workers/contract/experiment.ts'
import { actionText } from '../chart/annotations.ts'
import { ChartCanvas } from '../chart/chart-canvas.tsx'
import { comparedLanes } from '../chart/compared-lanes.ts'
import { valueLabels } from './compare-values.ts'
import {
  addValue,
  beginExperiment,
  cancelExperiment,
  choose,
  runMissing,
  takeValue,
  useExperiment,
  watchTrial,
} from './experiment-store.ts'
import { ExperimentTable } from './experiment-table.tsx'
import { missingSeeds, seedCount } from './trial-rows.ts'
import './experiment.css'

type Closing = { readonly onClose: () => void }
type Chosen = { readonly plan: ExperimentPlan; readonly episode: Episode; readonly variable: Variable }

const maxValues = 7

export function ExperimentDialog({ onClose }: Closing): ReactNode {
  const text = useText(experimentText)
  const { query } = useExperimentQuery()
  const { plan, episode, variable, error } = useExperiment()
  useEffect(() => {
    if (query) void beginExperiment(query)
    return cancelExperiment
  }, [query])
  return (
    <Dialog title={text.title} closeLabel={text.close} onClose={onClose} width={1120}>
      {error && <p role="alert">{text.error(error)}</p>}
      {plan && episode && variable ? (
        <div className="experiment">
          <Question plan={plan} episode={episode} variable={variable} />
          <Answers
            key={`${episode.result.atMs} ${variable.kind} ${variable.path}`}
            {...{ plan, episode, variable, onClose }}
          />
        </div>
      ) : (
        !error && <p role="status">{plan === null ? text.noWorkload : plan ? text.nothingDone : '…'}</p>
      )}
    </Dialog>
  )
}

function Question({ plan: { episodes, variables }, episode, variable }: Chosen): ReactNode {
  const text = useText(experimentText)
  const options = (isSuggested: boolean): ReactNode[] =>
    variables.map(
      (one, index) =>
        one.topics.includes(episode.topic) === isSuggested && (
          <option key={`${one.kind} ${one.path}`} value={index}>
            {one.label} ({one.kind})
          </option>
        ),
    )
  return (
    <div className="experiment-question">
      <label>
        {text.repeat}
        <select
          value={episodes.indexOf(episode)}
          onChange={({ target }) => void choose(episodes[Number(target.value)], variable)}
        >
          {episodes.map(({ result: { atMs, actions } }, index) => (
            <option key={atMs} value={index}>
              {timeText(atMs, 0)}{' '}
              {actions
                .slice(0, 3)
                .map((one) => actionText(one, textOf))
                .join(' → ')}
            </option>
          ))}
        </select>
      </label>
      <label>
        {text.vary}
        <select
          value={variables.indexOf(variable)}
          onChange={({ target }) => void choose(episode, variables[Number(target.value)])}
        >
          <optgroup label={text.suggested}>{options(true)}</optgroup>
          <optgroup label={text.others}>{options(false)}</optgroup>
        </select>
      </label>
    </div>
  )
}

function Answers({ episode, variable, onClose }: Chosen & Closing): ReactNode {
  const text = useText(experimentText)
  const { rows, isRunning } = useExperiment()
  const [chosen, select] = useState(1)
  const selected = Math.min(chosen, rows.length - 1)
  const labels = valueLabels(
    rows.map(({ value }) => value),
    text,
  )
  const curves = rows.flatMap(({ trials: [first] }, index) =>
    first?.shown ? { ...first.shown, label: labels[index] ?? '', isSelected: index === selected } : [],
  )
  const [row, label = ''] = [rows[selected], labels[selected]]
  const shown = curves.find(({ isSelected }) => isSelected)
  const others = curves
    .filter((one) => one !== shown)
    .map((one) => ({ label: one.label, chart: one.chart, shiftMs: (shown?.atMs ?? 0) - one.atMs }))
  const [total, missing] = [rows.length * seedCount, rows.flatMap(missingSeeds).length]
  const standIns = [...new Set(rows.flatMap(({ trials }) => trials.flatMap((one) => one?.standIns ?? [])))]
  const leave = (act: () => Promise<void>) => (): void => {
    onClose()
    void act()
  }
  return (
    <>
      <figure>
        <figcaption>{shown && text.drawn(`${variable.label}: ${label}`, others.length > 0)}</figcaption>
        {shown && (
          <ChartCanvas
            chart={shown.chart}
            lanes={comparedLanes(curves.map(({ chart }) => chart))}
            atMs={Number.POSITIVE_INFINITY}
            others={others}
          />
        )}
      </figure>
      <div className="experiment-side">
        <ExperimentTable {...{ episode, rows, labels, selected }} field={variable.label} onSelect={select} />
        {missing > 0 && (
          <div className="experiment-row">
            <progress max={total} value={total - missing} aria-label={text.progress(total - missing, total)} />
            <span>{text.progress(total - missing, total)}</span>
            <Button size="small" onClick={isRunning ? cancelExperiment : () => void runMissing()}>
              {isRunning ? text.cancel : text.resume}
            </Button>
          </div>
        )}
        {typeof row?.value === 'object' && <code>{JSON.stringify(row.value, null, 1).replaceAll('"', '')}</code>}
        <div className="experiment-row">
          {rows.length < maxValues && <AddValue variable={variable} onAdded={select} />}
          <Button
            disabled={!shown}
            onClick={leave(async () => shown && watchTrial(shown, `${variable.label}: ${label}`))}
          >
            {text.watch}
          </Button>
          <Button
            disabled={selected === 0 || row?.trials[0]?.outcome.type === 'failed'}
            onClick={leave(() => takeValue(row?.value))}
          >
            {text.use}
          </Button>
        </div>
        <p className="experiment-note">
          {text.method(seedCount)} {episode.isCutOff && text.cutOff}{' '}
          {standIns.length > 0 && text.assumed(standIns.slice(0, 3).join(', '))}
        </p>
      </div>
    </>
  )
}

/** The text is YAML, so a block can be typed on one line. */
function AddValue({
  variable,
  onAdded,
}: Pick<Chosen, 'variable'> & { readonly onAdded: (index: number) => void }): ReactNode {
  const text = useText(experimentText)
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault()
    const field = event.currentTarget.elements[0] as HTMLInputElement
    const read = await readValue(variable, field.value)
    field.setCustomValidity('error' in read ? read.error || text.notYaml : '')
    if ('error' in read) return void field.reportValidity()
    const { value } = read
    const { rows } = useExperiment.getState()
    const known = rows.findIndex((row) => JSON.stringify(row.value) === JSON.stringify(value))
    if (known < 0) void addValue(value)
    onAdded(known < 0 ? rows.length : known)
    field.value = ''
  }
  return (
    <form onSubmit={(event) => void submit(event)}>
      <input
        required
        aria-label={text.another}
        placeholder={text.another}
        onInput={({ currentTarget }) => currentTarget.setCustomValidity('')}
      />
      <Button type="submit">{text.add}</Button>
    </form>
  )
}
