import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, parse } from 'node:path'
import { decodeBytesLossy } from '../../common/lesson/decode-bytes.ts'
import type { Command } from '../command.ts'
import { OperandError, UsageError } from '../flags.ts'
import type { FigureBrowser } from '../render/figure-browser.ts'
import { markdownFences } from '../render/markdown-fences.ts'

export const renderCommand: Command = {
  usage: `Draw each wheelhouse block of Markdown files as an SVG, for pages that run no scripts.

Usage: wheelhouse render FILE... --out DIR [flags]

The second block of post.md becomes DIR/post-2.svg. The views sequence, path and storage need no browser. Others need Playwright.

Flags:
  --out DIR      Where to write the pictures. Files of the same name are replaced.
  --width N      Width in pixels, from 320 to 1920 (default 720)
  --theme THEME  light, dark, or system for both, unless a block sets its own (default light)
  --lang LANG    en or ko, unless a block sets its own (default en)
  --cpu-limit N  Seconds of CPU time for each command or manifest (default 30)`,
  flags: { out: '', width: '720', theme: 'light', lang: 'en', 'cpu-limit': '30' },
  takesOperands: true,
  async run(flags, io) {
    if (flags.operands.length === 0) throw new UsageError('render needs at least one Markdown file')
    const directory = flags.text('out')
    if (!directory) throw new UsageError('render needs --out DIR')
    const options = {
      width: flags.integer('width', 320, 1920),
      theme: flags.choice('theme', ['light', 'dark', 'system']),
      language: flags.choice('lang', ['en', 'ko']),
      cpuLimitMs: flags.integer('cpu-limit', 1, 86_400) * 1000,
    }
    const files = readFiles(flags.operands)
    if (files.length === 0) throw new Error(`no wheelhouse block in ${flags.operands.join(', ')}`)
    const { renderFigure } = await import('../render/render-figure.ts')
    let browser: Promise<FigureBrowser> | undefined
    const openBrowser = () => (browser ??= import('../render/figure-browser.ts').then((one) => one.openFigureBrowser()))
    let hasFailed = false
    try {
      mkdirSync(directory, { recursive: true })
      for (const { path, name, fences } of files)
        for (const [index, fence] of fences.entries()) {
          const rendered = await renderFigure(path, fence, options, openBrowser)
          if ('problems' in rendered) {
            hasFailed = true
            io.stderr(`${rendered.problems.join('\n')}\n`)
            continue
          }
          const target = join(directory, `${name}-${index + 1}.svg`)
          writeFileSync(target, rendered.svg)
          io.stdout(`${target}\n`)
        }
    } finally {
      await (await browser?.catch(() => undefined))?.close()
    }
    return hasFailed ? 1 : 0
  },
}

/** Those that have a figure. */
function readFiles(paths: readonly string[]) {
  const files = [...new Set(paths)]
    .map((path) => ({ path, name: parse(path).name, fences: markdownFences(readMarkdown(path)) }))
    .filter(({ fences }) => fences.length > 0)
  for (const file of files) {
    const first = files.find(({ name }) => name.toLowerCase() === file.name.toLowerCase())
    if (first !== file)
      throw new OperandError(
        `the pictures of ${first?.path} and ${file.path} would have the same names. Render them to different directories`,
      )
  }
  return files
}

function readMarkdown(path: string): string {
  try {
    const text = decodeBytesLossy(readFileSync(path))
    if (markdownFences(text.replaceAll('\0', '')).length > markdownFences(text).length)
      throw new Error('its encoding is unknown. Save it as UTF-8')
    return text
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new OperandError(`cannot read ${path}: ${code === 'ENOENT' ? 'no such file or directory' : message}`)
  }
}
