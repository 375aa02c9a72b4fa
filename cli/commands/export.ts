import { cpSync, existsSync, readdirSync, statSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import type { Command } from '../command.ts'
import { UsageError } from '../flags.ts'
import { builtSite } from '../site.ts'

export const exportCommand: Command = {
  usage: `Write the page and the widget as a static site that works under any path.

Usage: wheelhouse export DIR [flags]

Flags:
  --course DIR    Add the lessons in or below DIR to the catalog
  --force         Write into a directory that is not empty. Files of the same name are replaced; none is deleted.`,
  flags: { course: '', force: false },
  takesOperands: true,
  async run(flags, io) {
    const [directory, ...others] = flags.operands
    if (!directory || others.length > 0) throw new UsageError('export needs exactly one directory')
    if (existsSync(directory)) {
      if (!statSync(directory).isDirectory()) throw new Error(`${directory} is not a directory`)
      if (readdirSync(directory).length > 0 && !flags.has('force'))
        throw new Error(`${directory} is not empty. Use --force to write into it`)
    }
    const { courseFiles, writeFiles } = await import('../lessons/add-course.ts')
    // First, so that a malformed lesson leaves the directory untouched.
    const course = flags.has('course') && courseFiles(builtSite(), flags.text('course'))
    cpSync(builtSite(), directory, { recursive: true, filter: (path) => !basename(path).startsWith('.') })
    if (course) writeFiles(directory, course)
    io.stdout(`Exported the site to ${resolve(directory)}\n`)
    return 0
  },
}
