// The user's laptop, which performs every input, from the user or from an external client. Live inputs and replayed
// ones take the same path. It is a separate chunk, loaded apart from the cluster.

// Every input passes through the laptop, so no user's pod can precede the checks.
import './projection/install-wording.ts'
import { installLocalTools } from '../cluster/local-cluster/install-local-tools.ts'
import { SeriesLog } from './series/series-log.ts'
import { trafficOfVisits } from './traffic/legacy-visits.ts'
import '../apis/core/pod/install-spec-checks.ts'
import { isUnusedSave } from '../../common/recording/unread-drafts.ts'
import { clients } from '../cluster/clients.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { installVagrant } from '../cluster/install-vagrant.ts'
import { apiServerAddress } from '../cluster/kubeadm-files.ts'
import type { TrafficFault } from '../contract/fault.ts'
import type { Frame } from '../contract/frame.ts'
import type { Completion, TerminalId, TerminalOutput } from '../contract/terminal.ts'
import type { CompletionSource } from '../os/shell/completion.ts'
import { applyText } from './apply-text.ts'
import { browse } from './browse.ts'
import { changeMachine } from './change-machine.ts'
import { storeDownload } from './downloads/store-download.ts'
import { EffectLog } from './effects/effect-log.ts'
import { expireDescribedImages } from './expire-images.ts'
import { OpenFiles } from './files/open-files.ts'
import { awaitFirstUse, saveFile } from './files/save-file.ts'
import { inject } from './inject.ts'
import type { Outcome } from './outcome.ts'
import { OutsideClient, type OutsideHandlers } from './outside-client.ts'
import type { Projector } from './projection/projector.ts'
import { putFile } from './put-file.ts'
import type { Input, Recorder } from './recorder.ts'
import { registerImage } from './register-image.ts'
import { runScript } from './run-script.ts'
import type { SavedFlow, SavedShell } from './saved/saved-state.ts'
import { type MarkInput, Terminal } from './terminal.ts'
import type { TrafficGenerator } from './traffic/traffic-generator.ts'
import { FieldSubstitutions } from './trial/substitutions.ts'
import { maskFrame } from './views/secret-mask.ts'

/** The outcome of an input that completes immediately. */
const atOnce: Outcome<void> = { result: Promise.resolve() }

export class Laptop {
  readonly outside: OutsideClient
  readonly effects: EffectLog
  readonly openFiles: OpenFiles
  readonly series: SeriesLog
  /** Undefined until traffic is first sent. */
  traffic: TrafficGenerator | undefined
  /** Only in a trial. */
  substitutions: FieldSubstitutions | undefined
  /** Called for each input that has been performed. */
  onPerformed: ((index: number, input: Input, outcome: Outcome<unknown>) => void) | undefined
  readonly #cluster: Cluster
  readonly #terminals = new Map<TerminalId, Terminal>()
  readonly #createTerminal: (id: TerminalId) => Terminal
  #stopExpiringImages: (() => void) | undefined

  /** Installs the client programs and starts the first terminal. */
  constructor(
    cluster: Cluster,
    names: CompletionSource,
    onOutput: (output: TerminalOutput) => void,
    shells: readonly SavedShell[] = [],
    rootOf?: (record: number) => number,
  ) {
    this.effects = new EffectLog(cluster.simulation, rootOf)
    this.openFiles = new OpenFiles(cluster.simulation)
    this.series = new SeriesLog(cluster.simulation)
    cluster.installClients(clients)
    installVagrant(cluster)
    installLocalTools(cluster)
    this.#cluster = cluster
    this.outside = new OutsideClient(cluster.simulation, apiServerAddress(cluster.topology))
    this.#createTerminal = (terminal) =>
      new Terminal(cluster, names, (output) => {
        if (output.event) this.effects.changes.seeTerminal(this.#terminal(terminal), output.event)
        else this.effects.printed(output.text)
        onOutput(terminal === 0 ? output : { ...output, terminal })
      })
    for (const shell of shells) this.#terminal(shell.terminal).restore(shell)
    this.#terminal().powerOn()
  }

  /** Completion is not an input and must not start a shell, so a tab that has none yet borrows the first one's. */
  complete(line: string, cursor: number, id: TerminalId = 0): Completion {
    return (this.#terminals.get(id) ?? this.#terminal()).complete(line, cursor)
  }

  masked(frame: Frame, { live }: Projector): Frame {
    const { secrets } = this.effects.requests
    const isQuiet = frame.trace.length + frame.messages.length + frame.objects.length === 0
    return isQuiet || secrets.isEmpty ? frame : maskFrame(frame, secrets.mask(live))
  }

  concealPassword(typed: string, id: TerminalId = 0): string {
    return this.#terminals.get(id)?.passwords.conceal(typed) ?? typed
  }

  /** For a checkpoint. */
  savedShells(): readonly SavedShell[] {
    return [...this.#terminals]
      .map(([terminal, own]) => ({ terminal, ...own.save() }))
      .filter(({ script, transcript }) => script !== '' || transcript.length > 0)
  }

  /** The transcripts of all tabs, in the order in which they were printed. */
  earlierOutput(): TerminalOutput[] {
    return this.savedShells()
      .flatMap(({ terminal, transcript }) =>
        transcript.map((entry) => ({ stream: 'stdout' as const, ...entry, ...(terminal !== 0 && { terminal }) })),
      )
      .sort((a, b) => a.atMs - b.atMs)
  }

  /** Virtual time stands still while the generator loads. */
  setTraffic(fault: TrafficFault, earlier?: SavedFlow): Promise<void> {
    return this.#cluster.simulation.agenda
      .load(() => import('./traffic/traffic-generator.ts'))
      .then(({ TrafficGenerator }) =>
        (this.traffic ??= new TrafficGenerator(this.#cluster, this.effects.requests, this.series)).set(fault, earlier),
      )
  }

  /** For a run that was restored from a checkpoint. */
  watchUnreadDrafts(recorder: Recorder): void {
    for (const [index, input] of recorder.inputs.entries())
      if (input.type === 'save' && isUnusedSave(input))
        void awaitFirstUse(this.#cluster.simulation, input).result.then((result) => recorder.setResult(index, result))
  }

  #terminal(id: TerminalId = 0): Terminal {
    const terminal = this.#terminals.get(id) ?? this.#createTerminal(id)
    this.#terminals.set(id, terminal)
    return terminal
  }

  /** Performs an input, whether it is live or replayed. `mark` is told if it may be a password. */
  perform(input: Input, handlers?: OutsideHandlers, mark?: MarkInput): Outcome<unknown> {
    // A machine forgets its watchers when it loses power, so this one is renewed.
    this.#stopExpiringImages?.()
    this.#stopExpiringImages = expireDescribedImages(this.#cluster)
    switch (input.type) {
      case 'apply':
        return applyText(this.#cluster, input)
      case 'file':
        return putFile(this.#cluster, input)
      case 'save':
        return saveFile(this.#cluster.simulation, input)
      case 'download':
        storeDownload(this.#cluster, input)
        return atOnce
      case 'exec':
        return this.#terminal(input.terminal).exec(input.line, input.isAfterRestore)
      case 'interrupt':
        return this.#terminal(input.terminal).interrupt()
      case 'stdin':
        return this.#terminal(input.terminal).input(input.text, mark)
      case 'close-terminal':
        return this.#terminal(input.terminal).close()
      case 'script':
        return runScript(this.#cluster, input)
      case 'image':
        return registerImage(this.#cluster, input)
      case 'substitute': {
        const { agenda, choices } = this.#cluster.simulation
        choices.substitutions = this.substitutions ??= new FieldSubstitutions(agenda)
        this.substitutions.add(input.rule)
        return atOnce
      }
      case 'chaos': {
        const fault = input.fault.type === 'visits' ? trafficOfVisits(input.fault) : input.fault
        if (input.fault.type === 'visits')
          for (const flow of this.traffic?.flows ?? []) void this.setTraffic({ ...flow.fault, perSecond: 0 })
        if (fault.type !== 'traffic') return inject(this.#cluster, fault)
        this.#cluster.simulation.input('chaos', fault, () => void this.setTraffic(fault))
        return atOnce
      }
      case 'machine':
        return changeMachine(this.#cluster, input.change)
      case 'request':
      case 'upload':
      case 'hang-up':
        if (input.type === 'request' && input.browser) return browse(this.#cluster, input.request, input.browser)
        this.outside.perform(input, handlers)
        return atOnce
    }
  }
}

export { readDiskFile } from './files/read-disk-file.ts'
export { needsMoreLines } from './needs-more-lines.ts'
