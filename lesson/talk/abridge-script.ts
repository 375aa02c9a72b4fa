/** Four slides. */
const maxLines = 24
const keptLines = 3
const hereDocument = /((?<!<)<<-?[ \t]*['"\\]?([\w-]+).*\n)([\s\S]*?)(?=^\t*\2$)/gm

/** Replaces a long here-document with the names of its objects, or else with its first lines. For display only. */
export function abridgeScript(script: string): string {
  return script.replace(hereDocument, (whole, opening: string, _, body: string) => {
    const lines = body.trimEnd().split('\n')
    if (lines.length <= maxLines) return whole
    const objects = body.split(/^---.*$/m).flatMap(objectName)
    const kept = objects.length > 0 ? objects.map((name) => `${name} …`) : [...lines.slice(0, keptLines), '…']
    return `${opening}${kept.join('\n')}\n`
  })
}

/** A here-document need not be valid YAML before the shell has expanded it. */
function objectName(document: string): string[] {
  const kind = /^kind: *["']?(\w+)/m.exec(document)?.[1]
  const name = /^metadata:.*\n(?=( +))(?: .*\n)*?\1name: *["']?([^\s"']+)/m.exec(document)?.[2]
  return kind ? [name ? `${kind}/${name}` : kind] : []
}
