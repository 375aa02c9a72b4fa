// The running widget: a cluster in a Web Worker, the diagram and the panels that were asked for.
import { createRoot, type Root } from 'react-dom/client'
import { defaultRecording } from '../src/app/default-recording.ts'
import * as commands from '../src/bridge/commands.ts'
import { type Connected, connect, openWorker } from '../src/bridge/connect.ts'
import { followTerminal } from '../src/bridge/terminal-output.ts'
import type { SharedRun } from '../src/features/share/run-link.ts'
import { embedText } from '../src/i18n/embed-text.ts'
import { currentText, loadLanguage } from '../src/i18n/text.ts'
import { currentCluster, followCluster, resetCluster } from '../src/state/cluster-store.ts'
import { currentPageView, showPageView } from '../src/state/page-view.ts'
import { usePlayback } from '../src/state/playback.ts'
import { usePreferences } from '../src/state/preferences.ts'
import { homeView, openView } from '../src/state/shown-view.ts'
import type { Frame } from '../workers/contract/frame.ts'
import type { Speed } from '../workers/contract/playback.ts'
import type { Recording } from '../workers/contract/recording.ts'
import { useClip } from './clip.ts'
import { rest } from './dormancy.ts'
import { playerState, tellHappenings } from './happenings.ts'
import { isFocusedView, type Options } from './options.ts'
import { type Perform, tell } from './player.ts'
import type { Scene } from './scene.ts'
import { until } from './until.ts'
import { Widget } from './widget.tsx'
import '../src/ui/fonts.css'
import '../src/ui/tokens.css'
import '../src/ui/base.css'
import './widget.css'

let connected: Connected | undefined
let shown: Root | undefined
let isPausedAtStart = false
let life: ReturnType<typeof rest> | undefined

/** Starts the cluster and takes the place of the still picture. Resolves when the cluster is up. */
export async function run(
  root: HTMLElement,
  options: Options,
  scene: Scene | undefined,
  drawStill: () => void,
  isRequested: () => boolean,
): Promise<void> {
  const { isPlayer } = options
  isPausedAtStart = options.isPaused
  useClip.setState({ hasCaptions: options.hasCaptions })
  usePreferences.setState({ theme: options.theme, language: options.language })
  const { recording, view } = await askedFor(scene).catch(() => {
    throw new Error(embedText(options.language).notARun)
  })
  if (scene && JSON.stringify(scene.recording) === JSON.stringify(recording)) await openWithScene(root, options, scene)
  else {
    if (options.view.some(isFocusedView))
      import('./preload-views.ts').then(({ preloadViews }) => preloadViews(options.view)).catch(() => undefined)
    const [openClip] = await Promise.all([
      isPlayer && import('./open-clip.ts').then((module) => module.prepareClip(options)),
      bringUp(recording, options.speed, !isPlayer && !options.isPaused),
      loadLanguage(options.language),
    ])
    if (openClip) await openClip(isRequested)
    if (isPlayer && !options.isPaused && !useClip.getState().isPoster) await commands.play()
    show(root, options)
  }
  showPageView(view)
  if (options.isViewChosen) openView(homeView)
  tellHappenings()
  tell({ event: 'ready', detail: playerState() })
  let positionMs = 0
  life = rest(root, {
    sleep: (wasPlaying) => {
      positionMs = currentCluster().nowMs
      return sleep(drawStill, wasPlaying, isPlayer)
    },
    wake: async (recording, wasPlaying) => {
      const { speed } = usePlayback.getState()
      usePlayback.setState({ booted: false })
      // The run reopens past the end point, which must not count as reaching it.
      const { isBounded } = useClip.getState()
      useClip.setState({ isBounded: false })
      await bringUp(recording, speed, !isPlayer)
      if (isPlayer) await (await import('./clip-playback.ts')).seekAndWait(positionMs)
      useClip.setState({ isBounded })
      if (wasPlaying) await commands.play()
      show(root, options)
    },
  })
}

/** Does what the page around asks for, in its sleep too. */
export const perform: Perform = (verb, args) => {
  const task = async () => {
    if (useClip.getState().isPoster) await (await import('./clip-playback.ts')).leavePoster(isPausedAtStart)
    return (await import('./perform.ts')).perform(verb, args)
  }
  return life ? life.during(task) : task()
}

/** The run of the link in the address, or a fresh cluster. */
async function askedFor(scene: Scene | undefined): Promise<Pick<SharedRun, 'recording' | 'view'>> {
  const [link = ''] = location.hash.split('&')
  if (/^#w\d+:/.test(link)) return (await import('../src/features/share/run-link.ts')).unpackRun(link)
  const fresh = defaultRecording(location.search)
  return { recording: scene ? { ...fresh, seed: scene.recording.seed } : fresh, view: {} }
}

function follow(frame: Frame): void {
  followTerminal(frame.terminal, frame.number === 1)
  followCluster(frame)
}

/** Resolves when the run is where it was recorded to, and has that speed. */
async function bringUp(recording: Recording, speed: Speed, playing: boolean): Promise<void> {
  connected = connect(recording, openWorker, follow, undefined, { playing, speed })
  commands.setConnected(connected)
  await connected.begun
  await until(() => usePlayback.getState().booted)
}

/** Shows the scene at once, and resolves when the live run has taken its place. */
async function openWithScene(root: HTMLElement, options: Options, scene: Scene): Promise<void> {
  const pace = { playing: !options.isPaused, speed: options.speed }
  let withheld: Frame[] | undefined = []
  const onFrame = (frame: Frame): void => {
    if (!withheld) return follow(frame)
    withheld.push(frame)
    if (!frame.booted) return
    // In one task and as jumps, so that neither the diagram nor the clock plays the boot.
    const boot = withheld
    withheld = undefined
    for (const each of boot) follow({ ...each, isJump: true })
  }
  // The worker queues what the reader does meanwhile.
  connected = connect(scene.recording, openWorker, onFrame, undefined, pace)
  commands.setConnected(connected)
  for (const frame of scene.frames) followCluster({ ...frame, ...pace, isJump: true })
  try {
    await loadLanguage(options.language)
    show(root, options)
    if (!(await connected.begun)) throw new Error(currentText().recovery.workerStopped)
  } catch (error) {
    // A picture that will never move must not stay.
    connected.close()
    shown?.unmount()
    throw error
  }
  await until(() => !withheld && usePlayback.getState().booted)
}

function show(root: HTMLElement, options: Options): void {
  shown = createRoot(root)
  shown.render(<Widget options={options} />)
}

/** Gives up the worker and the picture, and their memory; the recording has the same run again. */
async function sleep(drawStill: () => void, wasPlaying: boolean, isPlayer: boolean): Promise<Recording | undefined> {
  const recording = await connected?.api().recording()
  // A player keeps its page, which holds its position and the editor's files.
  if (recording && !isPlayer && navigator.onLine) await beginAnew(recording, wasPlaying).catch(() => undefined)
  connected?.close()
  shown?.unmount()
  resetCluster()
  drawStill()
  return recording
}

/**
 * Loads the widget's page again, as the still picture that it was at first, with the run in its address: so even the scripts
 * leave the memory. Resolves only where that can't be: for a run that fits in no address.
 */
async function beginAnew(recording: Recording, wasPlaying: boolean): Promise<void> {
  const { longestLink, packRun } = await import('../src/features/share/run-link.ts')
  const run = await packRun({ recording, view: currentPageView(), name: '' })
  if (run.length > longestLink) return
  const address = new URL(location.href)
  const { searchParams: query } = address
  query.set('start', 'seen')
  query.set('speed', String(usePlayback.getState().speed))
  query.set('paused', wasPlaying ? 'no' : 'yes')
  // A new address: only behind another `?` does the browser load what differs behind the `#`.
  query.set('slept', String(Number(query.get('slept')) + 1))
  address.hash = run
  location.replace(address)
  return new Promise(() => undefined)
}
