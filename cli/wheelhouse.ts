#!/usr/bin/env node
// The `wheelhouse` executable.
import module from 'node:module'
import { runProcess } from './command.ts'
import { dispatch } from './commands/dispatch.ts'

// Node.js has it since 22.8. It covers the simulation, which a subcommand loads later.
const { enableCompileCache } = module as { enableCompileCache?: () => unknown }
enableCompileCache?.()

void runProcess(dispatch)
