// A variable that names a Service with a typo. An unknown host may well exist outside the cluster, so only a near miss counts.
import { distance } from '../../../clients/kubectl/suggestions.ts'
import { type ConfigMap, namedHosts } from '../../views/app/named-hosts.ts'
import { containersOf } from '../apps.ts'
import { code, type Finding, keyFor, keyText, sentence } from '../finding.ts'
import { missingObject } from '../missing-object.ts'
import type { Survey } from '../survey.ts'

const graceMs = 5000
const minLength = 6
const addressVariable = /(HOST(NAME)?|URL|URI|ADDR(ESS)?|ENDPOINT|SERVERS?)$/i

export function* misspelledHostProblems(survey: Survey): Iterable<Finding> {
  for (const app of survey.apps) {
    if (!app.isWanted || survey.ageMs(app.object) < graceMs) continue
    const { namespace } = app
    for (const { host, source } of namedHosts(app.spec, (name) =>
      survey.get<ConfigMap>('ConfigMap', namespace, name),
    )) {
      const missing = { kind: 'Service', namespace, name: host }
      if (host.includes('.') || host.length < minLength || !addressVariable.test(source)) continue
      if (survey.get('Service', namespace, host) || survey.rejected.has(keyText(missing))) continue
      const isTypo = survey.context
        .list('Service', namespace)
        .some(
          ({ metadata: { name } }) =>
            name.replace(/\d/g, '') !== host.replace(/\d/g, '') && distance(name, host) <= (host.length > 10 ? 2 : 1),
        )
      if (!isTypo) continue
      const [field = 'containers[0]'] = containersOf(app.spec).flatMap((placed) => {
        const index = placed.container.env?.findIndex(({ name }) => name === source) ?? -1
        return index < 0 ? [] : `${placed.field}.env[${index}].value`
      })
      const [object, caller] = [keyFor(app.object), code(app.name)]
      yield {
        ...missingObject(survey, missing),
        object,
        field: `${app.specField}.${field}`,
        evidence: `${source}: ${host}`,
        effects: [
          {
            object,
            text: sentence(
              `${caller} names it in ${code(source)}.`,
              `${caller}의 ${code(source)} 변수가 이 이름을 씁니다.`,
            ),
          },
        ],
      }
    }
  }
}
