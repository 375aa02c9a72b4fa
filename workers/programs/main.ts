// The commands that come with Node.js. docs/programs.md says what they can do.
import type { Program } from '../simulation/host.ts'
import { packagedNodeVersion } from '../well-known/node-commands.ts'
import { failWithout, type ProgramContext } from './context.ts'
import { node } from './node.ts'
import { npm } from './npm/npm.ts'
import { npx } from './npm/npx.ts'
import { tini } from './tini.ts'

const packaged: ProgramContext = { version: packagedNodeVersion, mayLackFiles: false, withoutFeature: failWithout }

export function nodeCommand(name: string, overrides?: Partial<ProgramContext>): Program {
  if (name === 'tini') return tini
  const context = { ...packaged, ...overrides }
  return name === 'node' ? node(context) : name === 'npx' ? npx(context) : npm(context, name === 'yarn')
}
