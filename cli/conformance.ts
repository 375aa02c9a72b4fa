// `npm run conformance`
import { runCommand, runProcess } from './command.ts'
import { conformanceCommand } from './conformance/command.ts'

await runProcess((args, io) => runCommand(conformanceCommand, args, io))
