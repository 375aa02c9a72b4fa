// file and tree: describe files and directories to a person.
import { isUtf8 } from '#workers/apimachinery/bytes-in-text.ts'
import type { Commands } from '../../admin/command.ts'
import { attempt, ErrnoError } from '../../fs/errno.ts'
import { type Context, tool } from '../context.ts'
import { fnmatch } from '../format/fnmatch.ts'
import { modeString } from './mode.ts'
import { joinPath, maxTreeDepth } from './tree-walk.ts'

const signatures: readonly (readonly [prefix: string, description: string, mimeType: string])[] = [
  [
    '\x7fELF',
    'ELF 64-bit LSB executable, x86-64, version 1 (SYSV), statically linked, stripped',
    'application/x-executable',
  ],
  ['\x1f\udc8b', 'gzip compressed data', 'application/gzip'],
  ['PK\x03\x04', 'Zip archive data', 'application/zip'],
  ['!<arch>', 'Debian binary package (format 2.0)', 'application/vnd.debian.binary-package'],
  ['-----BEGIN CERTIFICATE-----', 'PEM certificate', 'text/plain'],
  ['-----BEGIN CERTIFICATE REQUEST-----', 'PEM certificate request', 'text/plain'],
  ['-----BEGIN RSA PRIVATE KEY-----', 'PEM RSA private key', 'text/plain'],
]

function identify(text: string): readonly [description: string, mimeType: string] {
  if (text === '') return ['empty', 'inode/x-empty']
  const [, description, mimeType] = signatures.find(([prefix]) => text.startsWith(prefix)) ?? []
  if (description && mimeType) return [description, mimeType]
  if (text.startsWith('ustar', 257)) return ['POSIX tar archive', 'application/x-tar']
  if (text.includes('\0') || !isUtf8(text)) return ['data', 'application/octet-stream']
  const encoding = /^\p{ASCII}*$/u.test(text) ? 'ASCII text' : 'Unicode text, UTF-8 text'
  const endings = text.includes('\r\n')
    ? ', with CRLF line terminators'
    : text.includes('\n')
      ? ''
      : ', with no line terminators'
  const shell = /^#!.*\b(ba)?sh\b/.exec(text)
  if (shell)
    return [
      `${shell[1] ? 'Bourne-Again' : 'POSIX'} shell script, ${encoding} executable${endings}`,
      'text/x-shellscript',
    ]
  if (/^\s*<(!doctype html|html)/i.test(text)) return [`HTML document, ${encoding}${endings}`, 'text/html']
  return isJson(text) ? ['JSON text data', 'application/json'] : [encoding + endings, 'text/plain']
}

function isJson(text: string): boolean {
  try {
    return /^\s*[[{]/.test(text) && JSON.parse(text) !== undefined
  } catch {
    return false
  }
}

async function describe(io: Context, path: string): Promise<readonly [string, string]> {
  const { fs } = io
  if (path === '-') return identify(await io.read(path))
  const result = attempt((): readonly [string, string] => {
    const { type } = io.options.has('L') ? fs.stat(path) : fs.lstat(path)
    if (type === 'symlink')
      return [`${fs.access(path) ? '' : 'broken '}symbolic link to ${fs.readlink(path)}`, 'inode/symlink']
    if (type === 'file') return identify(fs.readFile(path))
    return type === 'directory' ? [type, 'inode/directory'] : ['character special', 'inode/chardevice']
  })
  if (!(result instanceof ErrnoError)) return result
  const message = `cannot open \`${path}' (${result.message})`
  return [message, message]
}

const file = tool({ usage: 'FILE...', flags: 'b|brief L|dereference mime-type' }, async (io) => {
  io.expectOperands(1)
  const names = io.operands.map((path) => `${path === '-' ? '/dev/stdin' : path}: `)
  const width = Math.max(...names.map((name) => name.length))
  for (const [at, path] of io.operands.entries()) {
    const [description, mimeType] = await describe(io, path)
    io.print(
      (io.options.has('b') ? '' : names[at]?.padEnd(width)) + (io.options.has('mime-type') ? mimeType : description),
    )
  }
})

const tree = tool({ usage: '[DIRECTORY]...', flags: 'a d f p L= I= P= dirsfirst noreport', harmless: 'C n' }, (io) => {
  const { fs, options } = io
  const maxDepth = Math.min(maxTreeDepth, io.count('L', Infinity, 'level'))
  const isListed = (option: string, name: string): boolean =>
    options.all(option).some((list) => list.split('|').some((pattern) => fnmatch(pattern, name)))
  let [directories, files, code] = [0, 0, 0]
  const visit = (directory: string, indent: string, depth: number): void => {
    const entries = fs
      .tryReaddir(directory)
      .map((name) => ({ name, path: joinPath(directory, name) }))
      .map((entry) => ({ ...entry, isDirectory: fs.tryStat(entry.path)?.type === 'directory' }))
      .filter(({ name }) => (options.has('a') || !name.startsWith('.')) && !isListed('I', name))
      .filter(
        ({ name, isDirectory }) => isDirectory || (!options.has('d') && (!options.has('P') || isListed('P', name))),
      )
      .sort((a, b) => (options.has('dirsfirst') ? Number(b.isDirectory) - Number(a.isDirectory) : 0))
    for (const [at, { name, path, isDirectory }] of entries.entries()) {
      const [isLast, stat] = [at + 1 === entries.length, fs.lstat(path)]
      const link = stat.type === 'symlink' ? ` -> ${fs.readlink(path)}` : ''
      io.print(
        `${indent}${isLast ? '└──' : '├──'} ${options.has('p') ? `[${modeString(stat)}]  ` : ''}${options.has('f') ? path : name}${link}`,
      )
      if (isDirectory) directories++
      else files++
      if (stat.type === 'directory' && depth < maxDepth) visit(path, indent + (isLast ? '    ' : '│   '), depth + 1)
    }
  }
  for (const path of io.operands.length > 0 ? io.operands : ['.']) {
    const isReadable = Array.isArray(attempt(() => fs.readdir(path)))
    io.print(isReadable ? path : `${path}  [error opening dir]`)
    if (!isReadable) code = 2
    else if (fs.readdir(path).length > 0) directories++
    visit(path, '', 1)
  }
  const fileCount = options.has('d') ? '' : `, ${files} file${files === 1 ? '' : 's'}`
  if (!options.has('noreport')) io.print(`\n${directories} director${directories === 1 ? 'y' : 'ies'}${fileCount}`)
  return code
})

export const commands: Commands = { file, tree }
