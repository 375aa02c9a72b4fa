import { runCommand } from '../cli/command.ts'
import { exportCommand } from '../cli/commands/export.ts'

/** Runs `wheelhouse export` on the current build. */
export async function exportSite(directory: string, ...flags: readonly string[]): Promise<void> {
  let output = ''
  const write = (text: string): void => {
    output += text
  }
  const code = await runCommand(exportCommand, [directory, ...flags], {
    stdout: write,
    stderr: write,
    interrupted: async () => {},
  })
  if (code !== 0) throw new Error(output)
}
