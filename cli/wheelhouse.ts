#!/usr/bin/env node
// The `wheelhouse` executable.
import { runProcess } from './command.ts'
import { dispatch } from './commands/dispatch.ts'

// Not awaited: in the bundle, lazily loaded commands may import this module.
void runProcess(dispatch)
