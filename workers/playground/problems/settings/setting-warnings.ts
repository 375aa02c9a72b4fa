// Settings that are valid, but rarely do what their author meant. They are read from the objects, so they hold for stand-ins too.
import type { Finding } from '../finding.ts'
import type { Survey } from '../survey.ts'
import { commandLineRemarks } from './command-lines.ts'
import { definedContainers, remarksOn } from './containers-of-apps.ts'
import { databaseVariableRemarks } from './database-variables.ts'
import { mountRemarks } from './mounts.ts'
import { roleWarnings } from './roles.ts'
import { routingWarnings } from './routing.ts'
import { literalRemarks, sourceRemarks } from './variables.ts'
import { workloadWarnings } from './workloads.ts'

export function* settingWarnings(survey: Survey): Iterable<Finding> {
  yield* remarksOn(definedContainers(survey), [
    sourceRemarks,
    literalRemarks,
    databaseVariableRemarks,
    commandLineRemarks,
    mountRemarks,
  ])
  yield* roleWarnings(survey)
  yield* routingWarnings(survey)
  yield* workloadWarnings(survey)
}
