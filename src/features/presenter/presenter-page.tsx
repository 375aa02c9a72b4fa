import { Maximize, Pause, Play, RotateCcw, StepBack, StepForward, Sun } from 'lucide-react'
import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useState } from 'react'
import { TalkSteps } from '../../explain/talk-steps.tsx'
import { type PresenterText, presenterText } from '../../i18n/lessons/presenter.ts'
import { useText } from '../../i18n/text.ts'
import { shortcutKey } from '../../state/input/shortcut-key.ts'
import { listenToTalkKeys } from '../../state/lessons/talk.ts'
import { usePreferences, useTheme } from '../../state/preferences.ts'
import { takeRequests, useRequests } from '../../state/requests.ts'
import { speeds } from '../../state/time/speeds.ts'
import { timeText } from '../../state/time/time-text.ts'
import { Button } from '../../ui/button.tsx'
import { IconButton } from '../../ui/icon-button.tsx'
import { Menu } from '../../ui/menu.tsx'
import { TooltipLayer } from '../../ui/tooltip-layer.tsx'
import type { Telling, Wish } from './channel.ts'
import { CommandField, type MarkdownRenderer, RunNotes, TalkControls, TalkNotes } from './presenter-notes.tsx'
import './presenter.css'

type Send = (wish: Wish) => void

type Props = { readonly channel: BroadcastChannel; readonly markdown: MarkdownRenderer }

/** The presenter's window: notes and controls that the audience does not see. */
export function PresenterPage({ channel, markdown }: Props): ReactNode {
  const text = useText(presenterText)
  const theme = useTheme()
  const motion = usePreferences((preferences) => preferences.motion)
  const [state, setState] = useState<Telling>()
  useEffect(() => {
    channel.onmessage = ({ data }: MessageEvent<Telling>) => {
      if (data.type === 'state') setState(data)
    }
    channel.postMessage({ type: 'hello' } satisfies Wish)
    // This window has no terminal for the commands in a lesson's text.
    return useRequests.subscribe(() => {
      for (const { line } of takeRequests('command')) channel.postMessage({ type: 'run', line } satisfies Wish)
    })
  }, [channel])
  useEffect(() => {
    document.documentElement.dataset['theme'] = theme
    document.documentElement.dataset['motion'] = motion
    if (text) document.title = text.title
  }, [theme, motion, text])
  if (!state)
    return (
      <main className="presenter-waiting" role="status">
        <h1>{text.waiting}</h1>
        <p>{text.waitingHint}</p>
      </main>
    )
  return <Desk text={text} state={state} channel={channel} markdown={markdown} />
}

function Desk({ text, state, channel, markdown }: Props & { readonly text: PresenterText; readonly state: Telling }) {
  const send: Send = (wish) => channel.postMessage(wish)
  const { playing, talk } = state
  const [isListOpen, setIsListOpen] = useState(false)
  const jump = (index: number): void => {
    setIsListOpen(false)
    send({ type: 'talk', command: index })
  }
  // Before the paint, so that Space does what the button shows.
  useLayoutEffect(() => {
    if (talk)
      return listenToTalkKeys((command) => {
        // The audience does not see this window's list.
        if (command === 'steps' || isListOpen) return setIsListOpen(!isListOpen)
        if (command === 'return') send({ type: 'spotlight', key: '' })
        send({ type: 'talk', command })
        // The terminal is in the other window, so this one's field takes the typing.
        if (command === 'terminal') document.getElementById('presenter-command')?.focus()
        else if (document.activeElement instanceof HTMLInputElement) document.activeElement.blur()
      })
    const onKeyDown = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof HTMLInputElement && !/^(Page|Escape)/.test(event.key)
      if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return
      const isOnButton = event.target instanceof HTMLElement && event.target.closest('button') !== null
      const deeds: Readonly<Record<string, () => void>> = {
        '.': () => send({ type: 'step' }),
        ',': () => send({ type: 'step-back' }),
        PageDown: () => send({ type: 'step' }),
        ArrowRight: () => send({ type: 'step' }),
        PageUp: () => send({ type: 'step-back' }),
        ArrowLeft: () => send({ type: 'step-back' }),
        Escape: () => send({ type: 'spotlight', key: '' }),
        ...(!isOnButton && { ' ': () => send({ type: playing ? 'pause' : 'play' }) }),
      }
      const deed = deeds[shortcutKey(event)]
      if (!deed) return
      event.preventDefault()
      deed()
    }
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  })
  return (
    <main className="presenter" onMouseDownCapture={releaseFocus}>
      <Clocks text={text} nowMs={state.nowMs} />
      {talk ? (
        <TalkNotes text={text} talk={talk} send={send} markdown={markdown} />
      ) : (
        <RunNotes text={text} notes={state.lessonNotes} send={send} markdown={markdown} />
      )}
      <aside className="presenter-side">
        {talk ? (
          <TalkControls
            onOpenSteps={() => setIsListOpen(true)}
            text={text}
            talk={talk}
            send={send}
            markdown={markdown}
          />
        ) : (
          <Controls text={text} state={state} send={send} />
        )}
        <CommandField text={text} send={send} />
        <Spots text={text} state={state} send={send} />
        <section className="presenter-captions">
          <h2>{text.happened}</h2>
          {state.captions.length === 0 ? <p>{text.nothing}</p> : null}
          <ol>
            {state.captions.map((line, index) => (
              <li key={`${index} ${line}`}>{line}</li>
            ))}
          </ol>
        </section>
      </aside>
      <p className="presenter-keys">{talk ? text.talkKeys : text.keys}</p>
      {talk && isListOpen && (
        <TalkSteps
          title={text.steps}
          closeLabel={text.close}
          steps={talk.steps}
          onJump={jump}
          onClose={() => setIsListOpen(false)}
        />
      )}
      <TooltipLayer />
    </main>
  )
}

/** After a click on a button, Space must neither press it again nor go to the command field. */
function releaseFocus(event: MouseEvent): void {
  if (!(event.target as Element).closest('button, summary')) return
  event.preventDefault()
  document.getElementById('presenter-command')?.blur()
}

function Clocks({ text, nowMs }: { readonly text: PresenterText; readonly nowMs: number }) {
  const [beganAt, setBeganAt] = useState(() => performance.now())
  const [elapsedMs, setElapsedMs] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => setElapsedMs(performance.now() - beganAt), 500)
    return () => clearInterval(timer)
  }, [beganAt])
  return (
    <header className="presenter-clocks">
      <h1 className="sr-only">{text.title}</h1>
      <div>
        <span>{text.elapsed}</span>
        <time>{timeText(elapsedMs, 0)}</time>
        <IconButton
          size="small"
          label={text.restart}
          icon={<RotateCcw />}
          onClick={() => {
            setBeganAt(performance.now())
            setElapsedMs(0)
          }}
        />
      </div>
      <div>
        <span>{text.time}</span>
        <time>{timeText(nowMs, 1)}</time>
      </div>
    </header>
  )
}

function Controls({
  text,
  state,
  send,
}: {
  readonly text: PresenterText
  readonly state: Telling
  readonly send: Send
}) {
  const { playing, speed } = state
  return (
    <section className="presenter-controls">
      <IconButton label={text.back} keys="," icon={<StepBack />} onClick={() => send({ type: 'step-back' })} />
      <IconButton
        variant="primary"
        label={playing ? text.pause : text.play}
        keys="Space"
        icon={playing ? <Pause fill="currentColor" /> : <Play fill="currentColor" />}
        onClick={() => send({ type: playing ? 'pause' : 'play' })}
      />
      <IconButton label={text.step} keys="." icon={<StepForward />} onClick={() => send({ type: 'step' })} />
      <IconButton label={text.fit} icon={<Maximize />} onClick={() => send({ type: 'fit' })} />
      <Menu
        label={text.speed}
        items={[
          {
            name: 'story',
            label: text.story,
            checked: speed === 'story',
            onSelect: () => send({ type: 'speed', speed: 'story' }),
          },
          ...speeds.map((each) => ({
            name: String(each),
            label: text.speedOf(String(each)),
            checked: speed === each,
            onSelect: () => send({ type: 'speed', speed: each }),
          })),
        ]}
      >
        {speed === 'story' ? text.story : text.speedOf(String(speed))}
      </Menu>
    </section>
  )
}

function Spots({ text, state, send }: { readonly text: PresenterText; readonly state: Telling; readonly send: Send }) {
  const machines = [...new Set(state.spots.map((spot) => spot.machine))]
  return (
    <section className="presenter-spots">
      <h2>{text.spotlight}</h2>
      <Button
        size="small"
        icon={<Sun />}
        disabled={state.spotlight === ''}
        onClick={() => send({ type: 'spotlight', key: '' })}
      >
        {text.all}
      </Button>
      {machines.map((machine) => (
        <fieldset key={machine}>
          <legend>{machine}</legend>
          {state.spots
            .filter((spot) => spot.machine === machine)
            .map(({ key, name }) => (
              <Button
                key={key}
                size="small"
                variant={state.spotlight === key ? 'primary' : 'normal'}
                aria-pressed={state.spotlight === key}
                onClick={() => send({ type: 'spotlight', key: state.spotlight === key ? '' : key })}
              >
                {name || text.machine}
              </Button>
            ))}
        </fieldset>
      ))}
    </section>
  )
}
