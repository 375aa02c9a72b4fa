// `npm run test:compatibility`
import { runCommand, runProcess } from './command.ts'
import { compatibilityCommand } from './compatibility/command.ts'

await runProcess((args, io) => runCommand(compatibilityCommand, args, io))
