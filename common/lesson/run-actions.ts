// Turns the inputs of a run into shell commands, for a lesson that is made from it.

import type { Fault, TrafficFault } from '../../workers/contract/fault.ts'
import type { RecordedInput } from '../../workers/contract/recording.ts'
import type { TerminalOutput } from '../../workers/contract/terminal.ts'
import { homeArchive } from '../recording/home-files.ts'
import { mayBePassword } from '../recording/secrets.ts'
import { isUnusedSave } from '../recording/unread-drafts.ts'
import { isChange } from './engine/learner-inputs.ts'
import { hasOpenHereDocument } from './shell-lines.ts'
import { hereDocument, quotePath, shellQuote } from './shell-quote.ts'

/** The value of a step's `traffic` key. A rate of 0 stops the traffic. */
export type StepTraffic = Omit<TrafficFault, 'type' | 'skipsDns'> & { readonly namespace: string }

export type RunAction = {
  readonly label: string
  /** As it is typed into a terminal. Undefined if no command does the same. */
  readonly typed: string | undefined
  /** The same for a script, which has no keyboard. */
  readonly scripted: string | undefined
  readonly hasFailed: boolean
  /** It was given a password that the terminal hid, so it has no command until the teacher writes one. */
  readonly needsPassword?: boolean
  readonly traffic?: StepTraffic
  readonly isChange?: boolean
  /** It only writes a file that the user saved or opened. */
  readonly isFile?: boolean
  /** Virtual times. Only an action of the run has them. */
  readonly atMs?: number
  readonly finishedAtMs?: number | undefined
}

type TypedLine = Extract<RecordedInput, { type: 'stdin' }>

const opensShell = /\b(ssh|(ba|a)?sh|sudo -i|su)\b/
const login = /^\s*ssh \S+\s*$/
const editor = /^\s*(sudo )?(?:vi|vim|nano) (\S+)\s*$/

/** `outputs` say when the commands ended. */
export function runActions(inputs: readonly RecordedInput[], outputs: readonly TerminalOutput[] = []): RunAction[] {
  const events = outputs.filter(({ event }) => event)
  return inputs.flatMap((input, index): RunAction[] => {
    const action = (label: string, typed?: string, scripted = typed): RunAction[] => [
      {
        label,
        typed,
        scripted,
        hasFailed: Boolean(input.result),
        isChange: [input, ...typedInto(inputs, index)].some(isChange),
        atMs: input.atMs,
        finishedAtMs: exitTime(input, events),
      },
    ]
    switch (input.type) {
      case 'exec': {
        const answers = typedInto(inputs, index)
        const lines = answers.map((answer) => (mayBePassword(answer) ? '…' : answer.text.replace(/\n$/, '')))
        const label = [input.line, ...lines.filter((line) => !isEditorMessage(line))].join(' ⏎ ')
        if (answers.some(mayBePassword)) return action(label).map((one) => ({ ...one, needsPassword: true }))
        if (lines.length === 0) return action(input.line, input.line)
        const [first, ...rest] = withInputAsDocuments(input.line, answers) ?? []
        if (first === undefined || rest.length === 0) return action(input.line, first)
        const isLogin = login.test(first)
        const end = isLogin && !/^(exit|logout)$/.test(rest.at(-1) ?? '') ? ['exit'] : []
        const script = hereDocument(isLogin ? `${first.trim()} bash` : first, rest.join('\n'))
        return action(label, [first, ...rest, ...end].join('\n'), script)
      }
      case 'apply':
        return input.dryRun ? [] : action(`kubectl apply -f ${input.file}`, applyScript(input, inputs.slice(0, index)))
      case 'file':
        return action(input.name, uploadScript(input)).map((one) => ({ ...one, isFile: true }))
      case 'save': {
        if (input.name === '' || isUnusedSave(input)) return []
        const directory = input.name.replace(/\/?[^/]*$/, '')
        const write = hereDocument(`cat > ${quotePath(input.name)}`, input.text)
        const script = directory ? `mkdir -p ${quotePath(directory)} && ${write}` : write
        return action(input.name, script).map((one) => ({ ...one, isChange: true, isFile: true }))
      }
      case 'chaos': {
        const traffic = trafficOf(input.fault)
        if (traffic) return action(JSON.stringify(traffic)).map((one) => ({ ...one, traffic }))
        const command = faultCommand(input.fault)
        // The connection drops with the power, which must not fail a set-up script.
        return action(command ?? input.fault.type, command, command?.replace(/ poweroff$/, '$& || true'))
      }
      case 'script':
        return input.isStaged ? action(input.text.replace(/ <<.*|\n.*/s, ' …'), input.text) : []
      case 'request':
        return input.request.method === 'GET' ? [] : action(`${input.request.method} ${input.request.path}`)
      default:
        return []
    }
  })
}

function uploadScript({ name, base64 }: Extract<RecordedInput, { type: 'file' }>): string {
  const [decode, target] = [`echo '${base64}' | base64 -d >`, name === homeArchive ? '~' : `~/${shellQuote(name)}`]
  return name.endsWith('/')
    ? `${decode} /tmp/files.zip && unzip -oq /tmp/files.zip -d ${target}`
    : `${decode} ${target}`
}

/** `kubectl apply` removes only what it last applied, so the first save of an edit declares its original text as that. */
function applyScript(
  { text, edit }: Extract<RecordedInput, { type: 'apply' }>,
  earlier: readonly RecordedInput[],
): string {
  const apply = hereDocument('kubectl apply -f -', text)
  if (!edit || earlier.some((one) => one.type === 'apply' && one.edit?.id === edit.id && !one.dryRun && !one.result))
    return apply
  return `${hereDocument('kubectl apply set-last-applied --create-annotation -f -', edit.original)}\n${apply}`
}

function exitTime(input: RecordedInput, events: readonly TerminalOutput[]): number | undefined {
  if (input.type !== 'exec') return undefined
  const own = events.filter(({ terminal = 0 }) => terminal === (input.terminal ?? 0))
  const start = own.findIndex(
    ({ event, atMs }) => atMs === input.atMs && event?.type === 'exec' && event.line === input.line,
  )
  return start < 0 ? undefined : own.slice(start).find(({ event }) => event?.type === 'exit')?.atMs
}

function typedInto(inputs: readonly RecordedInput[], index: number): TypedLine[] {
  if (inputs[index]?.type !== 'exec') return []
  const terminalOf = (input: RecordedInput | undefined): number => (input && 'terminal' in input && input.terminal) || 0
  const lines: TypedLine[] = []
  for (const input of inputs.slice(index + 1)) {
    if (terminalOf(input) !== terminalOf(inputs[index])) continue
    if (input.type === 'exec') break
    if (input.type === 'stdin' && input.text !== '\x04') lines.push(input)
  }
  return lines
}

/**
 * The commands for the laptop's shell and for a shell behind it. A lesson types a line only at a prompt, so what another program
 * has read becomes its here-document, and `vi FILE` a write of what was saved. Undefined for other edits, such as `kubectl edit`.
 */
function withInputAsDocuments(line: string, answers: readonly TypedLine[]): string[] | undefined {
  const groups = [{ line, input: [] as string[] }]
  // Only a command's last line has a result, and the lines before it may belong to it or to the previous command.
  // A command that has not ended has none, nor has one whose shell reports none.
  const isBareLogin = login.test(line) && !hasShell(answers)
  for (const [at, { text, result }] of answers.entries()) {
    const typed = text.replace(/\n$/, '')
    const last = groups.at(-1) ?? { line, input: [] }
    const isOpen = groups.length > 1 && isIncomplete(last.line)
    const opensEditor = editor.test(typed) && isEditorMessage(answers[at + 1]?.text.trim() ?? '')
    const isCommand =
      opensEditor ||
      (isBareLogin && !isEditorMessage(typed)) ||
      result !== undefined ||
      /^(exit|logout)$/.test(typed) ||
      (hasShell(answers) && isIncomplete(typed))
    if (isOpen) last.line += `\n${typed}`
    else if (isCommand && (groups.length > 1 || result !== undefined || hasShell(answers) || opensShell.test(line)))
      groups.push({ line: typed, input: [] })
    else last.input.push(typed)
  }
  const commands = groups.map(({ line: command, input }) => {
    if (input.length === 0) return command
    if (!input.some(isEditorMessage)) return withDocument(command, input.join('\n'))
    const [, sudo = '', path] = editor.exec(command) ?? []
    const saves = input.filter(isEditorMessage).map((message) => (JSON.parse(message) as { save?: unknown }).save)
    const text = saves.findLast((save) => typeof save === 'string')
    return path && (text === undefined ? ':' : hereDocument(`${sudo}tee ${path} >/dev/null`, text))
  })
  return commands.every((command) => command !== undefined) ? commands : undefined
}

function hasShell(answers: readonly TypedLine[]): boolean {
  return answers.some(({ result }) => result !== undefined)
}

function isIncomplete(command: string): boolean {
  return hasOpenHereDocument(command) || command.endsWith('\\')
}

/** The braces give the input to whichever command of a list or a pipeline reads it. */
function withDocument(command: string, text: string): string {
  return hereDocument(/[|;&#\n]/.test(command) ? `{ ${command}\n}` : command, text)
}

function isEditorMessage(line: string): boolean {
  return /^\{"(save|quit)":.*\}$/.test(line)
}

export function trafficOf(fault: Fault): StepTraffic | undefined {
  if (fault.type === 'visits')
    return trafficOf({ type: 'traffic', target: `service/${fault.service}`, perSecond: fault.perSecond })
  if (fault.type !== 'traffic') return undefined
  // Only a rehearsal's clients skip the lookup.
  const { type: _, skipsDns: __, target, perSecond, ...options } = fault
  const [kind, namespace = 'default', name] = target.split('/')
  return { target: `${kind}/${name}`, namespace, perSecond: Math.ceil(perSecond), ...options }
}

function faultCommand(fault: Fault): string | undefined {
  if (fault.type === 'cordon') return `kubectl ${fault.cordoned ? 'cordon' : 'uncordon'} ${fault.node}`
  if (fault.type === 'unit') return `ssh ${fault.machine} systemctl ${fault.running ? 'start' : 'stop'} ${fault.unit}`
  if (fault.type === 'crash') return `ssh ${fault.machine} pkill -KILL -f ${fault.program}`
  return fault.type === 'power' && !fault.on ? `ssh ${fault.machine} poweroff` : undefined
}
