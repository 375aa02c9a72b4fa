// Visits the values that a command gives to an object or a release. They are found by their place in the command, so it does not
// matter whether the object still exists, or was ever created. The rest of a command is a program.
import { commandName } from '#common/recording/credential-names.ts'
import { isObject, parseJson, stringAt } from '#workers/apimachinery/json-value.ts'
import { mapFields, type Visitor } from './map-fields.ts'

const key = String.raw`\w[\w./[\]\\-]*`
/** Any further arguments of the same command. */
const gap = String.raw`\s(?:[^\n;&|]|\\\n)*?`
const valueOption = String.raw`\s--(from-literal|env|annotations|build-arg|set(?:-\w+)?)[= ]+`
const valueOperand = String.raw`\b(?:(set +env|annotate)${gap}(?<=\s)(?<!\s(?:-l|--selector) +)|docker${gap}-e +)`
/** The groups are the option or the subcommand, and the name. A quote opens before the name or after it. */
const start = `(?<=(?:${valueOption}|${valueOperand})['"]?(${key})=['"]?)`
const opened = (quote: string): string => `(?<=${quote}${key}=|(?<!['"]${key})=${quote})`
/** What the shell expands is no literal. */
const literal = String.raw`${opened("'")}[^']+(?=')|${opened('"')}[^"$\`]+(?=")|(?<==)(?<!['"]${key}=)[^\s'"$\`;&|()<>]+(?![^\s'";&|)<>])`
const assignedValue = new RegExp(`${start}(?:${literal})`, 'g')
/** Helm reads `a,b.c={d,e}` as three values. */
const listItem = new RegExp(`(?<=^|[,{])(?:(${key})=)?([^,{}]+)`, 'g')
/** A patch, overrides or a manifest. */
const inlineObject = /(?<=[\s=]')\{[^']*\}(?=')/g

export function mapCommand(script: string, visitor: Visitor): string {
  const owner = commandName(script)
  const mapValue = (text: string, option = '', subcommand = '', field = '', at = 0): string => {
    if (option === 'annotations' || subcommand === 'annotate') {
      const annotated = mapFields({ annotations: { [field]: text } }, visitor, owner)
      return stringAt(annotated, 'annotations', field)
    }
    if (/^set(-string)?$/.test(option))
      return text.replace(listItem, (item, own: string = field, value: string) => {
        return item.slice(0, -value.length) + visitor.value(value, { owner, field: own })
      })
    const isSecret = /\bsecret +generic\s[^;&|]*$/.test(script.slice(0, at))
    return option === 'set-file' ? text : visitor.value(text, { owner, field }, isSecret)
  }
  return script.replace(assignedValue, mapValue).replace(inlineObject, (text) => {
    const object = parseJson(text)
    if (!isObject(object)) return text
    // A patch has no kind.
    const kind = object['kind'] ?? (object['stringData'] ? 'Secret' : isObject(object['data']) ? 'ConfigMap' : '')
    const replaced = JSON.stringify({ ...mapFields({ ...object, kind }, visitor, owner), kind: object['kind'] })
    return replaced === JSON.stringify(object) ? text : replaced
  })
}
