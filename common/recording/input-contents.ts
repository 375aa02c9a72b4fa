// Lists the files that a recording's inputs hold. One that was deleted later is still in the input that brought it.
import { strFromU8, strToU8 } from 'fflate'
import type { FileAddress, SharedContents } from '../../workers/contract/files.ts'
import type { RecordedInput } from '../../workers/contract/recording.ts'
import { readZip } from '../../workers/lib/read-zip.ts'
import { commandName, credentialNames } from './credential-names.ts'
import { hasSecretValue, isCredentialFile } from './credentials.ts'
import { homeArchive } from './home-files.ts'
import { passwordPlaceholder } from './password-filter.ts'
import { hiddenAnswers, visibleLine } from './secrets.ts'
import { typedFile } from './typed-file.ts'

declare const atob: (base64: string) => string

/** `isOffDisk`: it is a download, or a manifest that was only applied. */
type InputFile = FileAddress & { readonly text: string; readonly isOffDisk?: boolean }
type Login = { readonly command: string; readonly answers: string[] }

/** More than the laptop unpacks. */
const maxUnpackedBytes = 64 * 2 ** 20
const registryLogin = /\b(docker|podman|nerdctl) +login\b/

export function sharedName({ machine, name }: FileAddress): string {
  return machine ? `${machine}:${name}` : name
}

export async function inputContents(
  inputs: readonly RecordedInput[],
  isDeleted: (file: FileAddress) => boolean = () => false,
): Promise<SharedContents> {
  const files = new Map<string, boolean>()
  const credentials = new Set([...commandsWithHiddenAnswer(inputs), ...loginsWithPassword(inputs)])
  for (const input of inputs) {
    const own = await filesOf(input)
    for (const file of own) {
      files.set(sharedName(file), !file.isOffDisk && isDeleted(file))
      if (isCredentialFile(file.name, file.text) || hasSecretValue(file.text)) credentials.add(sharedName(file))
    }
    const line = own.length === 0 ? visibleLine(input) : ''
    for (const name of credentialNames(line)) credentials.add(name)
  }
  return {
    files: [...files].map(([name, isDeleted]) => ({ name, isDeleted })),
    images: [],
    credentials: [...credentials],
  }
}

/** The commands among these that hold a credential, and the files that they put one in or read one from. */
export function commandsWithCredentials(lines: readonly string[]): string[] {
  return [...new Set(lines.flatMap(credentialNames))]
}

/** The command of an answer is the latest of its terminal, which may have been typed behind ssh. */
function commandsWithHiddenAnswer(inputs: readonly RecordedInput[]): string[] {
  const latest = new Map<number, string>()
  return inputs.flatMap((input) => {
    if (input.type !== 'exec' && input.type !== 'stdin') return []
    const terminal = input.terminal ?? 0
    if (input.type === 'exec' || (input.result !== undefined && !input.isHidden))
      latest.set(terminal, visibleLine(input))
    if (hiddenAnswers(input).length === 0) return []
    const line = latest.get(terminal) ?? ''
    return commandName(registryLogin.exec(line)?.[0] ?? line)
  })
}

/** The logins whose answers have no placeholder. Before 1.2, a recording did not mark its hidden answers. */
function loginsWithPassword(inputs: readonly RecordedInput[]): string[] {
  const logins: Login[] = []
  const byTerminal = new Map<number, Login>()
  for (const input of inputs) {
    if (input.type !== 'exec' && (input.type !== 'stdin' || input.wrote)) continue
    const terminal = input.terminal ?? 0
    const command = registryLogin.exec(input.type === 'exec' ? input.line : input.text)?.[0]
    if (command) {
      const login: Login = { command, answers: [] }
      logins.push(login)
      byTerminal.set(terminal, login)
    } else if (input.type === 'exec') byTerminal.delete(terminal)
    else byTerminal.get(terminal)?.answers.push(input.text)
  }
  return logins
    .filter(({ answers }) => /\P{Cc}/u.test(answers.join('')) && !answers.join('').includes(passwordPlaceholder))
    .map(({ command }) => `${command} …`)
}

async function filesOf(input: RecordedInput): Promise<readonly InputFile[]> {
  switch (input.type) {
    case 'apply':
      return [{ name: input.savesTo || input.file, text: input.text, isOffDisk: !input.savesTo }]
    case 'save':
      return input.text === '' ? [] : [input]
    case 'download':
      return input.failure ? [] : [{ name: input.url, text: '', isOffDisk: true }]
    case 'file':
      return input.name.endsWith('/') ? unpack(input) : [{ name: input.name, text: atob(input.base64) }]
    default:
      return [typedFile(input) ?? []].flat()
  }
}

async function unpack({ name, base64 }: Extract<RecordedInput, { type: 'file' }>): Promise<InputFile[]> {
  const prefix = name === homeArchive ? '' : name
  const texts = new Map<string, string>()
  let bytes = 0
  const entries = await readZip(strToU8(atob(base64), true), (path, size) => {
    if (!path.endsWith('/')) texts.set(prefix + path, '')
    return !path.endsWith('/') && (bytes += size) <= maxUnpackedBytes
  }).catch(() => void texts.set(name.replace(/\/$/, '.zip'), ''))
  for (const entry of entries ?? []) texts.set(prefix + entry.name, strFromU8(entry.content))
  return [...texts].map(([path, text]) => ({ name: path, text }))
}
