// Runs what the command line names.
import type { Invocation, ProcessFacts } from '../../workers/programs/system-calls.ts'
import { declareAbsentMethods } from './absent-api.ts'
import { compile, createRequire, hasModuleSyntax, isEsModule, load } from './commonjs.ts'
import { console, inspector } from './console.ts'
import { prepareModule } from './es-modules.ts'
import { Handle, rejections } from './event-loop.ts'
import { evaluate } from './natives.ts'
import { process } from './process.ts'
import { image, path, readSource, resolve } from './resolve.ts'
import { call, defineLazily, facts, unsupported } from './system.ts'
import { throwLater } from './timers.ts'
import { fallback } from './units.ts'

const unsettledAwaitCode = 13

export function start(given: ProcessFacts, invocation: Invocation): void {
  const { version, script, code, args, imports, mode } = invocation
  Object.assign(facts, given)
  Object.assign(process.env, facts.env)
  const argv = [process.execPath, ...(script ? [path.resolve(script)] : []), ...args]
  Object.assign(process, {
    version: `v${version}`,
    versions: { node: version },
    pid: facts.pid,
    ppid: facts.ppid,
    argv,
    execArgv: invocation.options,
  })
  image.mayLackFiles = invocation.mayLackFiles
  const require = createRequire(path.resolve('[eval]'))
  fallback.require = script ? createRequire(path.resolve(script, '[main]')) : require
  for (const specifier of imports) require(specifier)
  if (script) return runFile(resolve(path.resolve(script), ''), mode === 'check')
  Object.assign(globalThis, { require, module: { exports: {} }, __dirname: '.' })
  defineLazily(globalThis, 'dns events fs http https os path stream url util', require)
  if (code !== undefined) runCode(code, invocation)
  else if (facts.isTerminal) repl()
  else {
    let text = ''
    readInput(
      (chunk) => (text += chunk),
      () => runCode(text, invocation),
    )
  }
}

function runFile(file: string, isCheck: boolean): void {
  if (!isEsModule(file)) return void (isCheck ? compile(readSource(file), file) : load(file))
  if (isCheck) unsupported('node --check for an ES module')
  runModule(readSource(file), file)
}

function runCode(code: string, { isModule, mode }: Invocation): void {
  if (mode === 'check') return void compile(code, '[stdin]')
  if (isModule || hasModuleSyntax(code)) return runModule(code, path.resolve('[eval]'))
  declareAbsentMethods(code)
  const result = evaluate(code, '[eval]')
  if (mode === 'print') console.log(result)
}

function runModule(source: string, file: string): void {
  const unsettled = (): void => void (process.exitCode ??= unsettledAwaitCode)
  const fail = (error: unknown): void => {
    // The engine's own promises for the module were rejected too.
    for (const [promise, reason] of rejections) if (reason === error) rejections.delete(promise)
    throwLater(error)
  }
  process.on('beforeExit', unsettled)
  void (async () => evaluate(prepareModule(source, file), file, 'module'))()
    .catch(fail)
    .then(() => process.off('beforeExit', unsettled))
}

function readInput(onText: (text: string) => void, onEnd: () => void): void {
  const handle: Handle = new Handle(
    (id) => call('readInput', id),
    (event) => {
      if (event.type === 'data') return onText(event.text)
      handle.close()
      onEnd()
    },
  )
}

function repl(): void {
  call('write', 1, `Welcome to Node.js ${process.version}.\nEach line runs by itself. Type ".exit" to leave.\n> `)
  readInput((line) => {
    if (line.trim() === '.exit') process.exit()
    try {
      if (line.trim()) console.log(inspector().inspect(evaluate(line, 'REPL')))
    } catch (error) {
      console.log(`Uncaught ${error}`)
    }
    call('write', 1, '> ')
  }, process.exit)
}
