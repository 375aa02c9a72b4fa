// `npx`, which also stands behind the commands of installed packages. None of those is bundled.
import type { Program } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import type { ProgramContext } from '../context.ts'

export function npx(context: ProgramContext): Program {
  return async (host) => {
    if (host.args[0] === 'cross-env') return host.processes.replace(['env', ...host.args.slice(1)])
    const [name = ['npx', ...host.args].join(' '), ...operands] = host.args.filter((word) => !word.startsWith('-'))
    const hasOtherOptions = host.args.some((word) => /^-(?!L$|y$|-legacy-watch$|-inspect)/.test(word))
    if (name !== 'nodemon' || hasOtherOptions) return context.withoutFeature(host, `The command ${name}`)
    reportNoEffect(host, 'Watching files with nodemon')
    return host.processes.replace([
      'node',
      ...host.args.filter((word) => word.startsWith('--inspect')),
      ...(operands.length > 0 ? operands : ['.']),
    ])
  }
}
