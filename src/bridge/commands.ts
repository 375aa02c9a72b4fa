// The commands that the page can send to the cluster. Every user action goes through here, so that it is recorded and can be
// replayed. Promises reject with an Error whose message can be displayed.

import type { NodeVerdicts } from '#workers/contract/pod-reason.ts'
import type { AuthoringApi } from '../../workers/contract/authoring.ts'
import type { CauseStep, Why } from '../../workers/contract/causes.ts'
import type { ClusterApi } from '../../workers/contract/cluster-api.ts'
import type { DocumentResult, ObjectEdit } from '../../workers/contract/documents.ts'
import type { ExperimentApi } from '../../workers/contract/experiment.ts'
import type { Fault } from '../../workers/contract/fault.ts'
import type { FilesApi } from '../../workers/contract/files.ts'
import type { Inspection } from '../../workers/contract/inspection.ts'
import type { LessonApi } from '../../workers/contract/lesson.ts'
import type { MachineDetails, MachineQuery } from '../../workers/contract/machine-details.ts'
import type { MomentApi } from '../../workers/contract/moment.ts'
import type { Speed, StepGoal } from '../../workers/contract/playback.ts'
import type { Recording, Replayed } from '../../workers/contract/recording.ts'
import type { CallDrawing, StoryAudience, StoryMove, StoryView } from '../../workers/contract/story.ts'
import type { Target } from '../../workers/contract/target.ts'
import type { Completion, TerminalId } from '../../workers/contract/terminal.ts'
import type { RunOutcome, TimelineView } from '../../workers/contract/timeline.ts'
import type { MachineChange } from '../../workers/contract/topology.ts'
import { type StopReason, useConnection } from '../state/cluster/connection.ts'
import { showRejection, showWarning } from '../state/storage/page-problems.ts'
import { usePlayback } from '../state/time/playback.ts'
import type { Connected, Input } from './connection.ts'
import { WorkerStoppedError } from './guarded-link.ts'
import { areInputsHeld, dropHeldInputs, isLineOf, released } from './held-inputs.ts'
import { trackLine } from './terminal-activity.ts'

let connected: Connected | undefined
/** Runs before any user change: when viewing the past, it continues the run from that point. */
let beforeActing: (() => Promise<void>) | undefined
let preparing: Promise<void> | undefined

/** Sets the cluster connection that commands use. */
export function setConnected(connection: Connected): void {
  connected = connection
}

/** Sets what happens before a person acts while the past is shown, and returns what it replaces. */
export function onActing(prepare: typeof beforeActing): typeof beforeActing {
  const before = beforeActing
  beforeActing = prepare
  return before
}

let delay: Promise<void> | undefined

/** Inputs wait for `work`, which is about to replace the run that they would go to. */
export function delayInputs(work: Promise<void>): void {
  const end = (): void => {
    if (delay === ended) delay = undefined
  }
  const ended = work.then(end, end)
  delay = ended
}

type FileSaver = {
  /** Undefined if the page already knows what the open files hold. */
  catchUp(): Promise<void> | undefined
  /** Sends the changed buffers ahead of an input. */
  send(input?: Input): void
  /** Notes what the run has saved, so that it can be saved again after a rewind. */
  follow(inputs: Recording['inputs']): void
}

let fileSaver: FileSaver | undefined

export function setFileSaver(saver: FileSaver): void {
  fileSaver = saver
}

/** Call before a query that could read a file, if there may be no editor. */
export async function sendFiles(): Promise<void> {
  await fileSaver?.catchUp()
  fileSaver?.send()
}

const inputListeners = new Set<(input: Input) => void>()

/** Calls `listener` after each input that a person sends. */
export function onInput(listener: (input: Input) => void): () => void {
  inputListeners.add(listener)
  return () => inputListeners.delete(listener)
}

export function connection(): Connected {
  if (!connected) throw new Error('not connected')
  return connected
}

function api(): ClusterApi {
  return connection().api()
}

/** Saves the run with the input just sent, which may take a while to finish, so that a restart restores it. */
async function act<T>(sent: Input, send: (cluster: ClusterApi) => Promise<T>): Promise<T> {
  if (delay) await delay
  if (areInputsHeld()) await released(sent)
  if (preparing || (usePlayback.getState().isPast && !isOpening())) {
    preparing ??= beforeActing?.().finally(() => {
      preparing = undefined
    })
    await preparing
  }
  // A set-up may begin when the run has opened, and a rewind when the hold ends.
  while (areInputsHeld() || isOpening()) await (areInputsHeld() ? released(sent) : opened(sent))
  const catchingUp = fileSaver?.catchUp()
  if (catchingUp) await catchingUp
  while (areInputsHeld() || isOpening()) await (areInputsHeld() ? released(sent) : opened(sent))
  if (/^(exec|stdin|apply|file|request)$/.test(sent.type)) fileSaver?.send(sent)
  const response = send(api())
  void connected?.keep(sent).catch(() => undefined)
  for (const listener of inputListeners) listener(sent)
  return response
}

function sendLine<T>(
  line: Extract<Input, { type: 'exec' | 'stdin' }>,
  send: (cluster: ClusterApi) => Promise<T>,
): Promise<T> {
  return trackLine(line.terminal ?? 0, (onSent) =>
    act(line, (cluster) => {
      onSent()
      return send(cluster)
    }),
  )
}

export function isOpening(): boolean {
  const { phase } = useConnection.getState().connection
  return phase === 'starting' || phase === 'restarting'
}

let onWaiting: ((input?: Input) => void) | undefined

/** Calls `listener` whenever a command has to wait for the run to open. */
export function setWaitListener(listener: typeof onWaiting): void {
  onWaiting = listener
}

/** Resolves when the run has opened, or failed to. `input` is what waits for it. */
export function opened(input?: Input): Promise<void> {
  onWaiting?.(input)
  return new Promise((resolve) => {
    const unsubscribe = useConnection.subscribe(() => {
      if (isOpening()) return
      unsubscribe()
      resolve()
    })
  })
}

/** For inputs whose callers have no place to show an error. */
function reportRejection(error: unknown): never {
  if (error instanceof Error && !(error instanceof WorkerStoppedError)) showRejection(error.message)
  throw error
}

export const play = (): Promise<void> => api().play()
export const pause = (): Promise<void> => api().pause()
export const step = (goal?: StepGoal): Promise<boolean> => api().step(goal)
export const stepBack = (goal?: StepGoal): Promise<boolean> => api().stepBack(goal)
export const seek = (atMs: number): Promise<number> => api().seek(atMs)
export const cancel = (): Promise<void> => api().cancel()
export const timeline = (fromMs: number, toMs: number, parts: number): Promise<TimelineView> =>
  api().timeline(fromMs, toMs, parts)

let resolveSpeed = (chosen: Speed): Speed => chosen

/** Lets a figure's script decide what Auto speed means at the moment. */
export function setSpeedResolver(resolve: typeof resolveSpeed): void {
  resolveSpeed = resolve
}

export const setSpeed = (speed: Speed): Promise<void> => api().setSpeed(resolveSpeed(speed))

export const apply = (
  text: string,
  file: string,
  dryRun: boolean,
  edit?: ObjectEdit,
  savesTo?: string,
): Promise<readonly DocumentResult[]> =>
  act(
    { type: 'apply', text, file, dryRun, ...(edit && { edit }), ...(savesTo !== undefined && { savesTo }) },
    (cluster) => cluster.apply(text, file, dryRun, edit, savesTo),
  ).then((results) => {
    if (
      !dryRun &&
      results.some(({ kind, outcome }) => kind === 'ImageDescription' && ['created', 'configured'].includes(outcome))
    )
      import('./restart-notice.ts')
        .then(({ noticeRestart }) => noticeRestart(text, results, { describedWorkloads, onInput }))
        .catch(() => undefined)
    return results
  })
const describedWorkloads: ClusterApi['describedWorkloads'] = (text) => api().describedWorkloads(text)
export const readValue: ExperimentApi['readValue'] = (...args) =>
  (api() as ClusterApi & ExperimentApi).readValue(...args)
export const planExperiment: ExperimentApi['planExperiment'] = (query) =>
  (api() as ClusterApi & ExperimentApi).planExperiment(query)
export const drafts: ClusterApi['drafts'] = (query) => api().drafts(query)
export const writeManifest: ClusterApi['writeManifest'] = (request) => api().writeManifest(request)
export const appliedText = (file: string): Promise<string | undefined> => api().appliedText(file)
export const draftImageDescription = (images: readonly string[]): Promise<string> => api().draftImageDescription(images)
export const draftClusterDescription = (): Promise<string> => api().draftClusterDescription()
export const planDescribedNodes: ClusterApi['planDescribedNodes'] = () => api().planDescribedNodes()
export const planImport = (text: string): ReturnType<ClusterApi['planImport']> => api().planImport(text)
export const putFile = (name: string, base64: string): Promise<void> =>
  act({ type: 'file', name, base64 }, (cluster) => cluster.putFile(name, base64)).then((warning) => {
    if (warning) showWarning(warning)
  }, reportRejection)
/** Only a typed line gets history expansion. */
export const exec = (line: string, terminal?: TerminalId, isTyped = false): Promise<number> =>
  sendLine({ type: 'exec', line, ...inTab(terminal) }, (cluster) => cluster.exec(line, terminal, !isTyped))
/** Also drops the terminal's lines that wait for a set-up. */
export function interrupt(terminal?: TerminalId): Promise<void> {
  dropHeldInputs((held) => isLineOf(terminal ?? 0, held))
  return api().interrupt(terminal)
}
export const input = (text: string, terminal?: TerminalId): Promise<void> =>
  sendLine({ type: 'stdin', text, ...inTab(terminal) }, (cluster) => cluster.input(text, terminal))
export const closeTerminal = (terminal: TerminalId): Promise<void> =>
  act({ type: 'close-terminal', ...inTab(terminal) }, (cluster) => cluster.closeTerminal(terminal)).catch(
    reportRejection,
  )
export const complete = (line: string, cursor: number, terminal?: TerminalId): Promise<Completion> =>
  sendFiles().then(() => api().complete(line, cursor, terminal))
export const chaos = (fault: Fault): Promise<void> =>
  act({ type: 'chaos', fault }, (cluster) => cluster.chaos(fault)).catch(reportRejection)
export const changeMachine = (change: MachineChange): Promise<string> =>
  act({ type: 'machine', change }, (cluster) => cluster.changeMachine(change))
export const browse: ClusterApi['browse'] = (request, browser) =>
  act({ type: 'request', id: 0, request, browser }, (cluster) => cluster.browse(request, browser))
export const programStatus: ClusterApi['programStatus'] = (query) => api().programStatus(query)

const inTab = (terminal: TerminalId | undefined): { terminal?: TerminalId } => (terminal ? { terminal } : {})

export const columnsOf = (plural: string): ReturnType<ClusterApi['columnsOf']> => api().columnsOf(plural)
export const inspect = (target: Target): Promise<Inspection | undefined> => api().inspect(target)
export const queryProblems: ClusterApi['problems'] = async (uid) => api().problems(uid)
export const queryView: ClusterApi['view'] = (...args) => api().view(...args)
export const queryDetails: ClusterApi['details'] = (uid) => api().details(uid)
export const machineDetails = (machine: string, query: MachineQuery): Promise<MachineDetails> =>
  api().machineDetails(machine, query)
export const why = (record: number): Promise<Why> => api().why(record)
export const describeRecord = (record: number): Promise<CauseStep | undefined> => api().describeRecord(record)
export const queryPlacement: ClusterApi['placement'] = (podUid) => api().placement(podUid)
export const queryVerdicts = (podUid: string): Promise<NodeVerdicts | undefined> => api().verdicts(podUid)
export const story = (audience?: StoryAudience, drawing?: CallDrawing): Promise<StoryView> =>
  api().story(audience, drawing)
export const moveStory = (move: StoryMove): Promise<boolean> => api().moveStory(move)

/** The run so far, or up to a moment. The whole run is available even when the worker is not. */
export async function recording(untilMs?: number): Promise<Recording> {
  if (untilMs !== undefined) return api().recording(untilMs)
  if (isOpening()) return snapshot()
  try {
    return await api().recording()
  } catch {
    return snapshot()
  }
}

/** Autosaves the run and returns it. */
export async function keepRun(): Promise<Recording> {
  await connection().keep()
  return snapshot()
}

export const filesApi = (): FilesApi => api()
export const lessonApi = (): LessonApi & MomentApi => api() as ClusterApi & LessonApi & MomentApi
export const surveyStep: AuthoringApi['surveyStep'] = async (span) =>
  (api() as ClusterApi & AuthoringApi).surveyStep(span)
export const snapshot = (): Recording => connection().snapshot()
export const stopWorker = (why: StopReason): void => connection().stop(why)
export const outcome = (): Promise<RunOutcome> => api().outcome()

/** Call before a rewind, with the worker's recording: the page's copy may not say yet which file vi or nano has saved. */
export function keepTypedFiles({ inputs }: Recording): void {
  fileSaver?.follow(inputs)
}

/** Replaces this run with another, as when a link or a file is opened. Returns the outcome of its replay. */
export async function startOver(run: Recording, keepsPicture = false): Promise<Replayed | undefined> {
  const replayed = await connected?.restart(run, keepsPicture)
  const keep = (): void => void connected?.keep().catch(() => undefined)
  // A command that waited for a rewind now waits for the open files. It must not also wait for this autosave's checkpoint.
  const catchingUp = keepsPicture && fileSaver?.catchUp()
  if (catchingUp) void catchingUp.then(keep)
  else keep()
  return replayed
}
