// The recording that a figure is made from. Its files and the values in its commands follow the rule of a link. The rest of a
// command goes as a program does.
import { strFromU8, strToU8, type Zippable, zipSync } from 'fflate'
import { commandName } from '#common/recording/credential-names.ts'
import { hiddenAnswers, mayBePassword, termPattern } from '#common/recording/secrets.ts'
import { typedFile } from '#common/recording/typed-file.ts'
import { base64ToBinary, bytesToBase64 } from '../../apimachinery/base64.ts'
import type { RecordedInput, Recording } from '../../contract/recording.ts'
import type { FigureRun } from '../../contract/sharing.ts'
import { readZip, type ZipEntry } from '../../lib/read-zip.ts'
import { isUsers } from './carried-objects.ts'
import { manifestOf } from './manifest-of.ts'
import { mapCommand } from './values/map-command.ts'
import { mapFields, type Visitor } from './values/map-fields.ts'
import { mapFile, objectsIn } from './values/map-file.ts'
import { replaceValues, type ValueContext } from './values/replace-values.ts'

/** A file that an input brings. One that is no text has only its `entry`. */
type InputFile = { readonly name: string; readonly text: string | undefined; readonly entry?: ZipEntry }

type Subject = {
  /** They tell which values of the commands have to be replaced, and are not part of the figure. */
  readonly objects: readonly unknown[]
  /** For each input, the texts of its files. */
  readonly files: readonly (readonly string[])[]
  /** The inputs that bring no file, and '' for the others. */
  readonly commands: readonly (RecordedInput | '')[]
  /** A token that the cluster has drawn stays equal to the one that a command gives. */
  readonly choices: NonNullable<Recording['choices']>
}

const keyStore = /\.(?:p12|pfx|jks|keystore)$/
/** The groups are the command's line, the delimiter and the body. */
const hereDocument = /^(.*<<-? *['"]?(\w+)\b.*\n)([\s\S]*?)(?=^\t*\2$)/gm

export async function figureRun(recording: Recording, context: ValueContext): Promise<FigureRun> {
  const { base: _base, checkpoint: _checkpoint, hash: _hash, inputs, choices = [], ...rest } = recording
  const files = await Promise.all(inputs.map(filesOf))
  const original: Subject = {
    objects: context.objects.filter(isUsers).map(manifestOf),
    files: files.map((own) => own.map(({ text = '' }) => text)),
    // A download is public.
    commands: inputs.map((input, at) => (files[at]?.length || input.type === 'download' ? '' : input)),
    choices,
  }
  const map = (subject: Subject, visitor: Visitor): Subject => {
    const replaced = new Map<string, string>()
    const value: Visitor['value'] = (text, ...others) => {
      const result = visitor.value(text, ...others)
      if (result !== text) replaced.set(text, result)
      return result
    }
    for (const object of subject.objects) mapFields(object, { ...visitor, value })
    const assigned = new RegExp(`(?<==['"]?)(?:${termPattern([...replaced.keys()], '').source})(?![^\\s'",;&|)])`, 'g')
    const mapScript = (script: string): string => {
      const withFiles = script.replace(
        hereDocument,
        (_, line: string, __, body: string) => line + mapFile(fileNameIn(line), body, visitor),
      )
      const result = mapCommand(withFiles, visitor).replace(assigned, (text) => replaced.get(text) ?? text)
      visitor.program(result, { owner: '', field: commandName(result) })
      return result
    }
    return {
      ...subject,
      files: subject.files.map((own, at) =>
        own.map((text, index) => mapFile(files[at]?.[index]?.name ?? '', text, visitor)),
      ),
      commands: subject.commands.map((input) => {
        if (input !== '' && input.type === 'exec') return { ...input, line: mapScript(input.line) }
        return input !== '' && 'text' in input ? { ...input, text: mapScript(input.text) } : input
      }),
    }
  }
  const bodies = inputs.flatMap((input) => (input.type === 'exec' ? [...input.line.matchAll(hereDocument)] : []))
  const drafts = [...original.files.flat(), ...bodies.map(([, , , body = '']) => body)].flatMap(objectsIn)
  const { subject, values } = replaceValues(original, map, {
    ...context,
    drafts,
    answers: inputs.flatMap(possiblePasswords),
  })
  const replaced = inputs.map(
    (input, at) => subject.commands[at] || withTexts(input, files[at] ?? [], subject.files[at] ?? []),
  )
  const isLocked = context.released !== 'all' && files.flat().some(({ name }) => keyStore.test(name))
  return { recording: isLocked ? undefined : { ...rest, choices: subject.choices, inputs: replaced }, values }
}

function possiblePasswords(input: RecordedInput): string[] {
  return input.type === 'stdin' && mayBePassword(input) ? hiddenAnswers({ ...input, isHidden: true }) : []
}

function fileNameIn(line: string): string {
  return /(?:> *|\btee (?:-a )?)['"]?([\w./~-]+)/.exec(line)?.[1] ?? ''
}

async function filesOf(input: RecordedInput): Promise<readonly InputFile[]> {
  if (input.type === 'apply') {
    const texts = input.edit ? [input.text, input.edit.original] : [input.text]
    return texts.map((text) => ({ name: input.file.replace(/(?<!\.json|\.ya?ml)$/, '.yaml'), text }))
  }
  if (input.type === 'save') return [input]
  if (input.type !== 'file') return [typedFile(input) ?? []].flat()
  const bytes = strToU8(base64ToBinary(input.base64) ?? '', true)
  if (!input.name.endsWith('/')) return [{ name: input.name, text: textOf(bytes) }]
  const entries = await readZip(bytes, () => true)
  return entries.map((entry) => ({
    name: input.name + entry.name,
    text: entry.isLink ? undefined : textOf(entry.content),
    entry,
  }))
}

function textOf(bytes: Uint8Array): string | undefined {
  return bytes.includes(0) ? undefined : strFromU8(bytes)
}

function withTexts(input: RecordedInput, files: readonly InputFile[], texts: readonly string[]): RecordedInput {
  if (files.every(({ text = '' }, at) => text === texts[at])) return input
  const [text = '', original = ''] = texts
  if (input.type === 'apply') return { ...input, text, ...(input.edit && { edit: { ...input.edit, original } }) }
  if (input.type === 'save') return { ...input, text }
  if (input.type === 'stdin')
    return {
      ...input,
      text: JSON.stringify({ ...JSON.parse(input.text), save: text }) + input.text.slice(input.text.trimEnd().length),
    }
  if (input.type !== 'file') return input
  const entries: Zippable = {}
  for (const [at, { text: before, entry }] of files.entries()) {
    if (!entry) return { ...input, base64: bytesToBase64(strToU8(text)) }
    const type = entry.isLink ? 0o120_000 : 0
    const content = before === undefined ? entry.content : strToU8(texts[at] ?? '')
    entries[entry.name] = [content, { os: 3, attrs: (type + entry.mode) * 2 ** 16, mtime: '2000-01-01' }]
  }
  return { ...input, base64: bytesToBase64(zipSync(entries)) }
}
