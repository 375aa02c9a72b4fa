/** A task's text ends with its constraints: a paragraph after the goals. */
export function splitConstraints(text: string): { readonly goals: string; readonly constraints?: string } {
  const [, goals, constraints] = /^(.*)\n\n(?!\d+\. |[-*] |[\s|>#])((?:(?!\n\n|```).)+)$/s.exec(text.trim()) ?? []
  return goals && constraints ? { goals, constraints } : { goals: text }
}
