import { readFileSync } from 'node:fs'

/** The fenced code blocks of a Markdown file whose info string is `info`. */
export function codeBlocks(file: string, info: string): string[] {
  const blocks = [...readFileSync(file, 'utf8').matchAll(/^```(.*)\n([\s\S]*?)^```$/gm)]
  return blocks.filter((block) => block[1] === info).map((block) => block[2] ?? '')
}

/** The lines of those blocks, without comments. */
export function commandLines(file: string, info: string): string[] {
  return codeBlocks(file, info)
    .flatMap((block) => block.split('\n'))
    .map((line) => line.replace(/(^|\s+)#.*/, ''))
    .filter((line) => line !== '')
}
