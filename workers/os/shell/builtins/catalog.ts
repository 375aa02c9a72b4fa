// The builtins of each dialect.
import type { Shell } from '../state/shell.ts'
import type { Builtin } from './builtin.ts'
import { commandBuiltins } from './commands.ts'
import { controlBuiltins } from './control.ts'
import { declarationBuiltins } from './declare.ts'
import { directoryBuiltins } from './directories.ts'
import { getopts } from './getopts.ts'
import { jobBuiltins } from './jobs.ts'
import { outputBuiltins } from './output.ts'
import { inputBuiltins } from './read.ts'
import { resourceBuiltins } from './resources.ts'
import { optionBuiltins } from './set.ts'
import { testBuiltins } from './test.ts'

const all: ReadonlyMap<string, Builtin> = new Map(
  Object.entries({
    ...commandBuiltins,
    ...controlBuiltins,
    ...declarationBuiltins,
    ...directoryBuiltins,
    ...inputBuiltins,
    ...jobBuiltins,
    ...optionBuiltins,
    ...outputBuiltins,
    ...resourceBuiltins,
    ...testBuiltins,
    getopts,
  }),
)

const bashOnly = 'builtin caller compgen complete declare dirs disown logout mapfile popd pushd readarray shopt typeset'
const missing = {
  bash: new Set<string>(),
  ash: new Set(bashOnly.split(' ')),
  dash: new Set(`${bashOnly} help history let source`.split(' ')),
}

const special = new Set(
  '. : break continue eval exec exit export readonly return set shift source trap unset'.split(' '),
)

export function findBuiltin({ dialect }: Shell, name: string): Builtin | undefined {
  return missing[dialect].has(name) ? undefined : all.get(name)
}

export function builtinNames({ dialect }: Shell): string[] {
  return [...all.keys()].filter((name) => !missing[dialect].has(name))
}

/** In a POSIX shell, an error in one of these ends the script. */
export function isSpecialBuiltin(name: string): boolean {
  return special.has(name)
}
