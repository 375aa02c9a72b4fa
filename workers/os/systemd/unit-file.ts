// Finds and parses unit files and their drop-ins. See systemd.unit(5) and systemd.syntax(7).
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { FileSystem } from '../fs/file-system.ts'
import { configFiles } from '../kernel/config-files.ts'

export const adminUnitDirectory = '/etc/systemd/system'
/** Emptied by a reboot. */
export const runtimeUnitDirectory = '/run/systemd/system'
/** In order of precedence. */
export const unitDirectories: readonly string[] = [
  adminUnitDirectory,
  runtimeUnitDirectory,
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
]

export type UnitFile = {
  readonly state: 'loaded' | 'not-found' | 'masked' | 'bad-setting'
  /** The main file, then the drop-ins. */
  readonly paths: readonly string[]
  readonly texts: readonly string[]
  /** All values of each `Section.Key`. */
  readonly settings: ReadonlyMap<string, readonly string[]>
  /** For the journal. */
  readonly warnings: readonly string[]
}

/** Settings that are implemented, or that make no difference here. Others are reported in the journal. */
const accepted =
  /^(Unit\.(Description|Documentation|Wants|Requires|After|Before|Condition(PathExists|DirectoryNotEmpty)|StartLimit\w+)|Install\.(WantedBy|RequiredBy|Alias)|Socket\.(ListenStream|Socket(Mode|User|Group))|Timer\.(On(Active|Boot|UnitActive)Sec|Unit|AccuracySec)|Service\.(Type|Exec(Start(Pre|Post)?|Stop(Post)?|Reload)|Environment(File)?|User|Group|WorkingDirectory|Restart(Sec)?|RemainAfterExit|StartLimit\w+|KillMode|TimeoutStopSec|SyslogIdentifier|Limit\w+|TasksMax|Delegate|OOMScoreAdjust))$/

/** Adds the default suffix. */
export function unitName(name: string): string {
  return /\.(service|target|timer|socket|mount|swap|path|slice)$/.test(name) ? name : `${name}.service`
}

export function loadUnitFile(fs: FileSystem, name: string): UnitFile {
  const names = [...new Set([name, name.replace(/@.+\./, '@.')])]
  const candidates = names.flatMap((one) => unitDirectories.map((directory) => `${directory}/${one}`))
  const main = candidates.find((path) => fs.access(path))
  const dropIns = configFiles(
    fs,
    candidates.map((path) => `${path}.d`),
  )
  const paths = main === undefined ? [] : [main, ...dropIns]
  const texts = paths.map((path) => fs.tryRead(path) ?? '')
  const file = { paths, texts, ...parse(name, paths, texts) }
  if (!texts[0]) return { ...file, state: main === undefined ? 'not-found' : 'masked' }
  const problem = problemOf(name, file)
  if (problem) file.warnings.push(`${name}: ${problem}. Refusing.`)
  return { ...file, state: problem ? 'bad-setting' : 'loaded' }
}

function parse(
  name: string,
  paths: readonly string[],
  texts: readonly string[],
): Pick<UnitFile, 'settings'> & { warnings: string[] } {
  const settings = new Map<string, readonly string[]>()
  const warnings: string[] = []
  const instance = /@(.*)\./.exec(name)?.[1] ?? ''
  const specifiers: Record<string, string> = { '%%': '%', '%i': instance, '%I': instance, '%n': name, '%t': '/run' }
  for (const [index, text] of texts.entries()) {
    let section = ''
    let continued = ''
    for (const [at, raw] of `${text}\n`.split('\n').entries()) {
      if (/^\s*[#;]/.test(raw)) continue
      const line = (continued + raw).trim()
      continued = line.endsWith('\\') ? `${line.slice(0, -1)} ` : ''
      if (line === '' || continued !== '') continue
      const warn = (message: string) => warnings.push(`${paths[index]}:${at + 1}: ${message}`)
      const [, key, value = ''] = /^([\w-]+)\s*=\s*(.*)$/.exec(line) ?? []
      const id = `${section}.${key}`
      if (line.startsWith('[')) section = line.slice(1, -1)
      else if (section === '') warn('Assignment outside of section. Ignoring.')
      else if (key === undefined) warn("Missing '=', ignoring line.")
      else if (!accepted.test(id)) warn(`Unknown or unsupported key '${key}' in section [${section}], ignoring.`)
      // An empty value resets a list.
      else if (value === '') settings.delete(id)
      else if (key.endsWith('Sec') && parseTimeSpan(value) === undefined)
        warn(`Failed to parse sec value, ignoring: ${value}`)
      else settings.set(id, [...(settings.get(id) ?? []), value.replace(/%./g, (one) => specifiers[one] ?? one)])
    }
  }
  return { settings, warnings }
}

function problemOf(name: string, file: Pick<UnitFile, 'settings'>): string | undefined {
  if (name.endsWith('.target')) return undefined
  if (name.endsWith('.socket'))
    return file.settings.has('Socket.ListenStream') ? undefined : 'Unit has no Listen setting (ListenStream=)'
  if (name.endsWith('.timer'))
    return [...file.settings.keys()].some((id) => id.startsWith('Timer.On'))
      ? undefined
      : 'Timer unit lacks value setting'
  if (!name.endsWith('.service')) return notSupported('A unit type other than service, socket, target or timer')
  const commands = file.settings.get('Service.ExecStart')?.length ?? 0
  if (commands === 0) return 'Service has no ExecStart=, ExecStop=, or SuccessAction='
  if (commands > 1 && setting(file, 'Service.Type') !== 'oneshot')
    return 'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services'
  return undefined
}

/** The last value. */
export function setting({ settings }: Pick<UnitFile, 'settings'>, id: string): string | undefined {
  return settings.get(id)?.at(-1)
}

/** The words of all values. */
export function listSetting({ settings }: UnitFile, id: string): string[] {
  return (settings.get(id) ?? []).flatMap(splitWords)
}

/** Splits at spaces outside quotes, and removes the quotes. */
export function splitWords(line: string): string[] {
  const unescaped = (text: string) => text.replace(/\\([\\"' n])/g, (_, one: string) => (one === 'n' ? '\n' : one))
  const words = line.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\S)+/g) ?? []
  return words.map((word) =>
    word.replace(/"((?:\\.|[^"\\])*)"|'([^']*)'|\\./g, (all, double, single) => unescaped(double ?? single ?? all)),
  )
}

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/** `10`, `500ms` or `1min 30s`, in ms. */
export function parseTimeSpan(text = ''): number | undefined {
  if (text === 'infinity') return Number.POSITIVE_INFINITY
  let total = 0
  const rest = text.replace(/(\d+(?:\.\d+)?)\s*(?:(ms|[smhd])[a-z]*)?\s*/g, (_, amount: string, unit = 's') => {
    total += Number(amount) * (unitMs[unit] ?? 0)
    return ''
  })
  return text !== '' && rest === '' ? total : undefined
}
