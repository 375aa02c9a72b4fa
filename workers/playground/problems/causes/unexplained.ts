// What the cluster reports, in its own words, where no other cause applies.
import type { ObjectKey } from '#workers/contract/problems.ts'
import { defineCause } from './cause.ts'
import { code, koreanKind } from './wording.ts'

type Quotation = { object: ObjectKey; name: string; message: string }

export const unexplainedCauses = {
  'failing-condition': defineCause<Quotation>({
    summary: 'A condition has reported a failure for 90 seconds, and no other cause explains it.',
    basis: 'cluster',
    isWarning: true,
    title: ({ object, name, message }) => ({
      en: `The ${object.kind} ${code(object.name)} reports ${code(name)}${message && `: ${code(message)}`}.`,
      ko: `${code(object.name)} ${koreanKind(object.kind, 'subject')} ${code(name)} 상태를 보고합니다${message && `: ${code(message)}`}.`,
    }),
  }),
  'repeated-warning': defineCause<Quotation>({
    summary: 'A Warning Event has kept recurring for 90 seconds, and no other cause explains it.',
    basis: 'cluster',
    isWarning: true,
    title: ({ object, name, message }) => ({
      en: `The ${object.kind} ${code(object.name)} keeps getting the warning ${code(name)}: ${code(message)}.`,
      ko: `${code(object.name)} ${koreanKind(object.kind)}에 ${code(name)} 경고가 반복됩니다: ${code(message)}.`,
    }),
  }),
}
