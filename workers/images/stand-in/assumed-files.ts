// The files of an unknown image are unknown too. Those that its command line, or a script that it runs from a volume, copies,
// sources or runs are taken to exist, with a warning.

import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import { binary } from '../../os/fs/executable.ts'
import type { FileSystem } from '../../os/fs/file-system.ts'
import type { ImageEntry, ImageFiles } from '../../os/fs/image.ts'
import { absolutePath } from '../../os/fs/path.ts'
import type { ContainerConfig, Mount } from '../../protocols/cri.ts'
import { buildStepLabel, standInProgram } from '../../protocols/registry.ts'
import type { ContainerContext } from '../behavior.ts'
import type { ImageContents } from '../image-contents.ts'

const executable: ImageEntry = { text: binary(standInProgram), mode: 0o755 }
const script: ImageEntry = { text: `#!/bin/sh\nexec ${standInProgram} "$@"\n`, mode: 0o755 }
const library: ImageEntry = { text: '# A stand-in for a script of the image.\n', mode: 0o755 }
const maxScripts = 20

/** `exists` looks in the image. What is missing from a volume, or from a directory that programs write to, is really missing. */
export function assumedFiles(
  context: ContainerContext,
  node: FileSystem,
  exists: (path: string) => boolean,
): ImageFiles {
  const { mounts, workingDir, labels } = context.config
  if (labels[buildStepLabel]) return {}
  const line = commandText(context.config, (path, { hostPath, containerPath }) =>
    node.tryRead(hostPath + path.slice(containerPath.replace(/\/$/, '').length)),
  )
  const assumed: string[] = []
  const files: Record<string, ImageEntry> = {}
  const assume = (word: string, entry: ImageEntry, child = ''): void => {
    const path = absolutePath(workingDir || '/', word).replace(/^\/(s?bin|lib)\//, '/usr$&')
    const isWritten =
      /^\/(tmp|dev|proc|sys|run|var\/run)(\/|$)/.test(path) || line.includes(`> ${word}`) || line.includes(`>${word}`)
    const isInVolume = mounts.some(({ containerPath }) => `${path}/`.startsWith(`${containerPath.replace(/\/$/, '')}/`))
    const overlaps = Object.keys(files).some(
      (other) => `${path}/`.startsWith(`${other}/`) || other.startsWith(`${path}/`),
    )
    if (/^[\w./@+-]+$/.test(word) && !isWritten && !isInVolume && !overlaps && !exists(path)) {
      files[path + child] = entry
      assumed.push(path)
    }
  }
  for (const [, path = ''] of line.matchAll(/(?:^|[\s;&|(])(?:\.|source)[ \t]+["']?(\/[^\s;&|"']*\.(?:sh|bash|env))/g))
    assume(path, library)
  for (const [, rest = ''] of line.matchAll(/(?:^|[\s;&|(/])cp[ \t]+([^;&|\n]+)/g)) {
    const words = rest.replaceAll(/["']/g, '').trim().split(/\s+/)
    const isRecursive = words.some((word) => /^(-\w*[rRa]|--recursive|--archive)/.test(word))
    for (const source of words.filter((word) => !word.startsWith('-')).slice(0, -1)) {
      const [, directory, pattern = ''] = /^(.+)\/([^/]*\*[^/]*|\.|)$/.exec(source) ?? []
      if (directory === undefined && !isRecursive) assume(source, executable)
      else
        assume(
          directory ?? source,
          executable,
          `/${pattern.includes('*') ? pattern.replaceAll('*', standInProgram) : standInProgram}`,
        )
    }
  }
  for (const [, path = ''] of line.matchAll(
    /(?:^|[\s;&|(/])(?:ba|a|da)?sh[ \t]+(?:-[eux]+[ \t]+)?([\w./][^\s;&|"']*)/g,
  ))
    if (/\/|\.sh$/.test(path)) assume(path, script)
  if (assumed.length > 0)
    context.warn(
      'StandInAssumedFile',
      `${context.image} is not simulated, so its files are unknown. The stand-in has placeholders for ${assumed.join(', ')}.`,
    )
  return files
}

/**
 * A program that completes as a stand-in writes nothing. If its script goes on to copy `DIRECTORY/*`, as Jenkins' does after it
 * downloads plugins, an empty directory gets a placeholder.
 */
export function assumeOutput(context: ContainerContext, fs: FileSystem): void {
  const text = commandText(context.config, (path) => fs.tryRead(path))
  for (const [, directory = '', pattern = ''] of text.matchAll(
    /(?:^|[\s;&|(])cp[ \t]+(?:-\S+[ \t]+)*(\/[\w./-]+)\/(\*[\w.]*)\s/g,
  )) {
    if (fs.tryReaddir(directory).length > 0) continue
    const path = `${directory}/${pattern.replace('*', standInProgram)}`
    if (attempt(() => fs.writeFile(path, '')) instanceof ErrnoError) continue
    context.warn(
      'StandInAssumedFile',
      `${context.image} is not simulated, so its programs write no files. The stand-in put a placeholder into ${directory}.`,
    )
  }
}

/** The command line, followed by the shell scripts in volumes that it names, and those that they name. */
function commandText(
  { command, args, mounts }: ContainerConfig,
  read: (path: string, mount: Mount) => string | undefined,
): string {
  const texts = [[...command, ...args].join(' ')]
  const innermostFirst = mounts.toSorted((a, b) => b.containerPath.length - a.containerPath.length)
  const seen = new Set<string>()
  for (const text of texts)
    for (const [path] of text.matchAll(/(?<![\w./$}-])\/[\w./-]+/g)) {
      const mount = innermostFirst.find(({ containerPath }) =>
        `${path}/`.startsWith(containerPath.replace(/\/?$/, '/')),
      )
      if (!mount || seen.has(path) || texts.length > maxScripts) continue
      seen.add(path)
      const script = read(path, mount)
      if (script && (path.endsWith('.sh') || /^#!.*sh\b/.test(script))) texts.push(script.replaceAll(/^\s*#.*/gm, ''))
    }
  return texts.join('\n')
}

/** A file that a script misses although it was not assumed may exist in the real image. The log must say so. */
export const watchForMissingFiles: NonNullable<ImageContents['watchOutput']> = (context, output) => {
  const { labels, tty } = context.config
  if (labels[buildStepLabel] || tty) return output
  return (stream, text) => {
    output(stream, text)
    if (stream === 'stderr' && /No such file/.test(text))
      context.warn(
        'StandInMissingFile',
        `${context.image} is not simulated. A file that its stand-in reports as missing may exist in the real image.`,
      )
  }
}
