// Runs commands inside the test process: a child process would spend seconds on loading the engine.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { pendingOutcome } from '../../workers/playground/outcome.ts'
import { dispatch } from '../commands/dispatch.ts'

/** Runs a command to its end. `line` is split at spaces; `paths` are appended as they are. */
export async function invoke(line: string, paths: readonly string[] = [], main = dispatch) {
  let [stdout, stderr] = ['', '']
  const code = await main([...line.split(' '), ...paths], {
    stdout: (text) => (stdout += text),
    stderr: (text) => (stderr += text),
    interrupted: async () => {},
  })
  return { code, stdout, stderr }
}

/** Starts a command that serves, and resolves when it has printed its URL. */
export function startServer(line: string, paths: readonly string[] = []) {
  const { outcome, settle: interrupt } = pendingOutcome<void>()
  return new Promise<{ url: string; stop(): Promise<number> }>((resolve, reject) => {
    const stop = (): Promise<number> => {
      interrupt()
      return exited
    }
    const exited = dispatch([...line.split(' '), ...paths], {
      stdout(text) {
        const [url] = /http:\S+/.exec(text) ?? []
        if (url) resolve({ url, stop })
      },
      stderr: (text) => reject(new Error(text)),
      interrupted: () => outcome.result,
    })
  })
}

/** A directory with the given files, removed after the test. */
export function temporaryDirectory(files: Readonly<Record<string, string>> = {}): string {
  const directory = mkdtempSync(join(tmpdir(), 'wheelhouse '))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true })
    writeFileSync(join(directory, name), text)
  }
  return directory
}
