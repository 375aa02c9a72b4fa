// Scenarios publish their solutions for people to read, under `<details><summary>Solution</summary>`.
import { blocksIn, type CodeBlock, isExecutable } from './code-blocks.ts'
import { hereDocument } from './shell-quote.ts'

/** From a heading such as `**Alternative: …**` to the next numbered step. */
const alternative =
  /^(#{2,}|\*\*).{0,12}\b(alternativ|(method|option|approach) (2|3|B|C)\b)[\s\S]*?(?=^(#{2,}|\*\*).{0,12}\bstep \d|(?![\s\S]))/gim
const editor = /^(sudo )?(?:vi|vim|nano) (\S+)\s*$/m
const apply = /^k(?:ubectl)? (?:apply|create|replace)\b.* -f ([^\s-]\S*)/m

/** The solution as a script. A complete manifest in it is written to the file that the text edits or applies. */
export function solutionIn(markdown: string): string | undefined {
  const blocks = [...markdown.matchAll(/<summary>([\s\S]*?)<\/summary>([\s\S]*?)(?:<\/details>|$)/gi)]
    .filter(([, summary = '']) => /solution|answer/i.test(summary))
    .flatMap(([, , body = '']) => blocksToFollow(body))
    .filter((block) => isManifest(block) || isCommand(block))
  const commands: string[] = []
  for (const [index, block] of blocks.entries()) {
    if (!isManifest(block)) {
      commands.push(block.code)
      continue
    }
    const [edit, sudo = '', edited] = editor.exec(commands.at(-1) ?? '') ?? []
    const next = blocks[index + 1]
    const file = edited ?? (next && !isManifest(next) ? apply.exec(next.code)?.[1] : undefined)
    if (file === undefined) continue
    const write = hereDocument(`${sudo}tee ${file} >/dev/null`, block.code)
    commands.push(edit ? (commands.pop() ?? '').replace(edit, () => write) : write)
  }
  return commands.length === 0 ? undefined : commands.join('\n')
}

/** The first way that the text offers, unless that is an edit which only a person can make. */
function blocksToFollow(body: string): CodeBlock[] {
  const first = blocksIn(body.replace(alternative, ''))
  const [other] = body.match(alternative) ?? []
  const isFragment = (block: CodeBlock): boolean => /^ya?ml$/.test(block.language) && !isManifest(block)
  const second = other === undefined ? [] : blocksIn(other)
  const isScripted = second.some(isCommand) && !second.some(isFragment) && !first.some(isManifest)
  if (other === undefined || !first.some(isFragment) || !isScripted) return first
  const at = body.indexOf(other)
  return [
    ...blocksIn(body.slice(0, at)),
    ...second,
    ...blocksIn(body.slice(at + other.length).replace(alternative, '')),
  ]
}

function isManifest({ code }: CodeBlock): boolean {
  const isAbridged = /^\s*(#\s*)?\.\.\./m.test(code)
  return /^(\s*(#.*|---)?\n)*apiVersion:/.test(code) && /^kind:/m.test(code) && /^metadata:/m.test(code) && !isAbridged
}

function isCommand(block: CodeBlock): boolean {
  const { language, action, code } = block
  // Tables of expected output are often marked as bash too.
  if (/^NAME\s/.test(code)) return false
  return isExecutable(block) || /^(bash|sh|shell)$/.test(language) || (language === '' && action === 'copy')
}
