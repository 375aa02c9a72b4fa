// Turns nft's input, from a file or from the command line, into commands without table blocks.
import { Failure } from '../../admin/command.ts'

/** `skipped` has the declarations of an `add table` block that are not simulated, such as `set allowed`. */
export type NftScript = { readonly commands: readonly string[]; readonly skipped: readonly string[] }

const tableHead = /^(add +)?table +(\S+(?: +\S+)?)$/
const chainHead = /^chain +(\S+)$/
const declaration =
  /^(set|map|flowtable|counter|quota|ct|limit|secmark|synproxy|flags|comment|include|(re|un)?define)\b/
const unexpectedEnd = (): Failure => new Failure('Error: syntax error, unexpected end of file')

/** Splits at line ends, semicolons and the braces of tables and chains. Other braces, such as a set's, stay in their statement. */
function statementsIn(text: string): string[] {
  const statements: string[] = []
  let statement = ''
  let depth = 0
  const end = (...next: string[]): void => {
    statements.push(statement.trim(), ...next)
    statement = ''
  }
  for (const [token] of text.matchAll(/"[^"\n]*"|#.*|[^"#{};\n]+|["{};\n]/g)) {
    if (token.startsWith('#')) continue
    if (depth === 0 && (token === ';' || token === '\n')) end()
    else if (depth === 0 && token === '}') end(token)
    else if (token === '{' && [tableHead, chainHead].some((head) => head.test(statement.trim()))) end(token)
    else {
      if (token === '{') depth++
      if (token === '}') depth--
      statement += token === '\n' ? ' ' : token
    }
  }
  if (depth > 0) throw unexpectedEnd()
  end()
  return statements.filter(Boolean)
}

/** A table's chains come before its rules, which may jump to later ones. */
export function parseNftScript(text: string): NftScript {
  const commands: string[] = []
  const rules: string[] = []
  const skipped: string[] = []
  let [table, chain, isAdded] = ['', '', false]
  const statements = statementsIn(text)
  for (const [index, statement] of statements.entries()) {
    if (statement === '{') continue
    if (statements[index + 1] === '{') {
      const [, verb, name] = tableHead.exec(statement) ?? []
      if (name) [table, isAdded] = [name, verb !== undefined]
      else chain = `${table} ${chainHead.exec(statement)?.[1]}`
      commands.push(name ? `add table ${table}` : `add chain ${chain}`)
    } else if (statement === '}' && chain) chain = ''
    else if (statement === '}') {
      commands.push(...rules.splice(0))
      table = ''
    } else if (chain && statement.startsWith('type '))
      commands[commands.lastIndexOf(`add chain ${chain}`)] = `add chain ${chain} { ${statement} }`
    else if (chain && statement.startsWith('policy ')) commands.push(`add chain ${chain} { ${statement} }`)
    else if (chain) rules.push(`add rule ${chain} ${statement}`)
    else if (table && isAdded) {
      if (!declaration.test(statement)) throw new Failure(`Error: syntax error, unexpected string\n${statement}`)
      skipped.push(statement.replace(/ *\{.*/, ''))
    } else commands.push(statement)
  }
  if (table) throw unexpectedEnd()
  return { commands, skipped }
}
