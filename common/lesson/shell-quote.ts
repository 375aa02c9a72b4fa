export function shellQuote(text: string): string {
  return /^[\w./:=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}

/** A name of the editor's as one word, which means the same in any working directory. */
export function quotePath(name: string): string {
  return name.startsWith('/') ? shellQuote(name) : name === '' ? '~' : `~/${shellQuote(name)}`
}

/** kubectl and Helm read the value of `-f` as CSV. */
export function csvField(text: string): string {
  return /[,"]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/** Like {@link quotePath}, for such a value. */
export function quoteListedPath(name: string): string {
  const field = csvField(name)
  if (field === name) return quotePath(name)
  // A tilde is expanded only at the start of a word, where the field's quote is.
  return name.startsWith('/') ? shellQuote(field) : `\\"$HOME/${shellQuote(field.slice(1))}`
}

/** Feeds `text` to a command unchanged. */
export function hereDocument(command: string, text: string): string {
  let end = 'EOF'
  while (text.includes(end)) end += '_'
  return `${command} <<'${end}'\n${text.replace(/\n$/, '')}\n${end}`
}
