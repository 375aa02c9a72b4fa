#!/usr/bin/env node
// The `wheelhouse` executable.
import { runProcess } from './command.ts'
import { dispatch } from './commands/dispatch.ts'

void runProcess(dispatch)
