// Generates the files of an ordinary troubleshooting lesson, so that nothing else has to know about incidents.
import { strToU8 } from 'fflate'
import { Random } from '#workers/simulation/random.ts'
import { LessonError, type LessonFiles } from '../lesson-files.ts'
import { drawFaults } from './draw-faults.ts'
import type { Fault, Symptom, Translated } from './fault.ts'
import { currentEdition, type Incident, incidentKey } from './incident-key.ts'
import { firstEditionReports, reports } from './reports.ts'
import { briefing, setUpScript, traffic, verifyScript } from './shop.ts'

const difficultyNames = {
  easy: { en: 'easy', ko: '쉬움' },
  medium: { en: 'medium', ko: '보통' },
  hard: { en: 'hard', ko: '어려움' },
}

/** Enough for a rollout, and for the failures to show in the chart. */
const defaultDelaySeconds = 12

/** `faults` are in the order of injection. */
export function incidentFiles(incident: Incident, faults: readonly Fault[] = drawFaults(incident)): LessonFiles {
  if (incident.edition > currentEdition)
    throw new LessonError(incidentKey(incident), 'this incident needs a newer version of Wheelhouse')
  const { seed, difficulty } = incident
  const repairs = faults.toReversed()
  const title = {
    en: `Incident ${seed} (${difficultyNames[difficulty].en})`,
    ko: `장애 ${seed} (${difficultyNames[difficulty].ko})`,
  }
  const symptom = symptomOf(faults)
  const isVague = incident.edition === 1 && (faults.length > 1 || symptom === 'failing')
  const report = new Random(seed, 'incident/report').pick(isVague ? firstEditionReports : reports[symptom])
  const step = {
    title: { ko: title.ko },
    traffic,
    speed: 1,
    view: repairs[0]?.view,
    fault: 'fault.sh',
    solution: 'solution.sh',
    hints: repairs.flatMap((fault, index) => hintsOf(fault, index + 1, repairs.length)),
    explanation: translate((language) => repairs.map(({ explanation }) => explanation[language]).join('\n\n')),
  }
  const index = {
    title: title.en,
    details: { steps: [{ title: title.en, text: 'step1.md', background: 'setup.sh', verify: 'verify.sh' }] },
    wheelhouse: { title: { ko: title.ko }, troubleshooting: true, steps: [step] },
  }
  const injections = faults.map(({ inject, delaySeconds = defaultDelaySeconds }) => `${inject}\nsleep ${delaySeconds}`)
  const texts = {
    'index.json': JSON.stringify(index, null, 2),
    'step1.md': `A customer writes:\n\n> ${report.en}\n\n${briefing.en}`,
    'step1.ko.md': `고객 문의가 들어왔습니다.\n\n> ${report.ko}\n\n${briefing.ko}`,
    'setup.sh': setUpScript,
    'fault.sh': ['set -e', ...injections].join('\n'),
    'solution.sh': repairs.map(({ inspect, repair }) => `${inspect}\n${repair}`).join('\n'),
    'verify.sh': verifyScript,
  }
  return new Map(Object.entries(texts).map(([name, text]) => [name, strToU8(`${text.trim()}\n`)]))
}

/** In the order in which a request meets their faults. */
const maskingOrder: readonly Symptom[] = ['failing', 'refused', 'timeout', 'error']

/** One fault can mask another, so the report of several names the symptom that customers meet first. */
export function symptomOf(faults: readonly Fault[]): Symptom {
  const has = (symptom: Symptom): boolean => faults.some((fault) => fault.symptom === symptom)
  // Requests that a node drops never get as far as being refused.
  if (has('refused') && has('intermittent')) return 'failing'
  return maskingOrder.find(has) ?? 'intermittent'
}

function hintsOf({ question, direction, inspect, repair }: Fault, number: number, count: number): Translated[] {
  const label = { en: `**Fault ${number} of ${count}.** `, ko: `**원인 ${number}/${count}.** ` }
  const repairLabel = { en: 'This repairs it:', ko: '다음 명령으로 복구할 수 있습니다.' }
  const block = (commands: string): string => `\n\n\`\`\`\n${commands}\n\`\`\`{{exec}}`
  return [
    translate((language) => (count > 1 ? label[language] : '') + question[language]),
    translate((language) => direction[language] + block(inspect)),
    translate((language) => repairLabel[language] + block(repair)),
  ]
}

function translate(write: (language: keyof Translated) => string): Translated {
  return { en: write('en'), ko: write('ko') }
}
