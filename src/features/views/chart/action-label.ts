/** The first two words of a command, without kubectl, flags or a command substitution. */
export function actionLabel(command: string): string {
  return command
    .replace(/^(kubectl|k) (-n \S+ )?/, '')
    .replace(/( -| "?\$\(|=\$\().*/s, '')
    .split(' ')
    .slice(0, 2)
    .join(' ')
}
