// Claims that get no volume. The storage view's query knows the state of a claim; this words the states that never resolve.
import { claimsOf } from '../../../apis/core/pod/volume-claims.ts'
import type { PersistentVolumeClaim, Pod } from '../../../apis/core/types.ts'
import type { Sentence } from '../../../contract/problems.ts'
import type { StorageModel, VolumeMismatch } from '../../../contract/view-models/storage.ts'
import { queryStorage } from '../../views/storage/query-storage.ts'
import { code, describeCommand, type Finding, keyFor, sentence } from '../finding.ts'
import { missingObject } from '../missing-object.ts'
import { storageClassStandIn } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'

type Cause = Pick<Finding, 'cause' | 'title'> & Partial<Finding> & { readonly claimField: string }

/** Its volume or class may come later in the same file. */
const graceMs = 3000
const provisioningMs = 45_000

const mismatches: Readonly<Record<VolumeMismatch, readonly [en: string, ko: string, field: string]>> = {
  taken: ['is bound to another claim', '다른 클레임에 바인딩되어 있습니다', 'spec'],
  released: [
    'is still reserved for a deleted claim: remove its `claimRef`',
    '삭제된 클레임에 예약되어 있습니다. `claimRef`를 제거하세요',
    'spec',
  ],
  class: ['has another class', '클래스가 다릅니다', 'spec.storageClassName'],
  size: ['is too small', '용량이 부족합니다', 'spec.resources.requests.storage'],
  'access-mode': ['lacks the access mode', '접근 모드가 맞지 않습니다', 'spec.accessModes'],
  'volume-mode': ['has another volume mode', '볼륨 모드가 다릅니다', 'spec.volumeMode'],
  labels: ['does not match the selector', '셀렉터와 맞지 않습니다', 'spec.selector'],
}

export function* claimProblems(survey: Survey): Iterable<Finding> {
  const { context } = survey
  for (const claim of context.list<PersistentVolumeClaim>('PersistentVolumeClaim')) {
    const { name, namespace } = claim.metadata
    if (claim.status?.phase === 'Bound' || survey.ageMs(claim) < graceMs) continue
    const model = queryStorage(context, `${namespace}/${name}`)?.model
    const cause = model && causeOf(survey, claim, model)
    if (!cause) continue
    const pods = context.list<Pod>('Pod', namespace).filter((pod) => claimsOf(pod).includes(name))
    const { claimField, ...finding } = cause
    yield {
      evidence:
        model.message ||
        (cause.cause !== 'no-volume' && survey.lastEvent(claim, /Provisioning/)?.message) ||
        `Status: ${model.claim.phase}`,
      ...origin(survey, claim, pods[0], claimField),
      ...finding,
      command: describeCommand(claim),
      pods,
      effects: [
        {
          object: keyFor(claim),
          text: sentence(
            `The claim ${code(name)} is ${model.claim.phase}.`,
            `${code(name)} 클레임이 ${model.claim.phase} 상태입니다.`,
          ),
        },
      ],
    }
  }
}

/** The claims of a StatefulSet come from its template, so that is where the fault is. */
function origin(
  survey: Survey,
  claim: PersistentVolumeClaim,
  pod: Pod | undefined,
  field: string,
): Pick<Finding, 'object' | 'field'> {
  const owner = pod && survey.appOf(pod)?.object
  const { spec } = (owner ?? {}) as {
    readonly spec?: { readonly volumeClaimTemplates?: readonly PersistentVolumeClaim[] }
  }
  const index =
    spec?.volumeClaimTemplates?.findIndex(
      ({ metadata }) => claim.metadata.name === `${metadata.name}-${pod?.metadata.name}`,
    ) ?? -1
  return owner && index >= 0
    ? { object: keyFor(owner), field: `spec.volumeClaimTemplates[${index}].${field}` }
    : { object: keyFor(claim), field }
}

function causeOf(survey: Survey, claim: PersistentVolumeClaim, model: StorageModel): Cause | undefined {
  const { state, storageClass, candidates } = model
  const name = code(claim.metadata.name)
  const className = storageClass?.name ?? ''
  const [closest] = candidates
  const isLocal = survey.apps.some((app) => app.name === 'local-path-provisioner')
  const noVolume = (): Cause => ({
    cause: 'no-volume',
    title: sentence(`No PersistentVolume suits the claim ${name}.`, `${name} 클레임에 맞는 퍼시스턴트볼륨이 없습니다.`),
    advice: closest && mismatchAdvice(closest.name, closest.mismatch),
    claimField: closest ? mismatches[closest.mismatch][2] : 'spec',
  })
  switch (state) {
    case 'no-class':
      // Volumes that are made by hand need no StorageClass.
      if (closest && closest.mismatch !== 'class' && closest.mismatch !== 'taken') return noVolume()
      return {
        ...missingObject(survey, { kind: 'StorageClass', namespace: '', name: className }),
        standIn: isLocal ? storageClassStandIn(className, false) : undefined,
        claimField: 'spec.storageClassName',
      }
    case 'no-volume':
      return noVolume()
    case 'named-volume':
      return {
        cause: 'no-volume',
        title: sentence(
          `The claim ${name} cannot be bound to the volume ${code(claim.spec.volumeName ?? '')}.`,
          `${name} 클레임을 ${code(claim.spec.volumeName ?? '')} 볼륨에 바인딩할 수 없습니다.`,
        ),
        claimField: 'spec.volumeName',
      }
    case 'lost':
      return {
        cause: 'lost-volume',
        title: sentence(`The volume of the claim ${name} is gone.`, `${name} 클레임의 볼륨이 사라졌습니다.`),
        claimField: 'spec',
      }
    case 'provisioning-failed':
      return {
        cause: 'provisioning-failed',
        title: sentence(
          `No volume can be provisioned for the claim ${name}.`,
          `${name} 클레임의 볼륨을 프로비저닝할 수 없습니다.`,
        ),
        claimField: /ReadWriteOnce|access ?mode/i.test(model.message) ? 'spec.accessModes' : 'spec',
      }
    case 'provisioning': {
      const provisioner = storageClass?.provisioner ?? ''
      const isKnown = provisioner === 'rancher.io/local-path' ? isLocal : survey.get('CSIDriver', '', provisioner)
      if (isKnown || survey.ageMs(claim) < provisioningMs) return undefined
      return {
        cause: 'no-provisioner',
        subject: className,
        title: sentence(
          `The provisioner ${code(provisioner)} of the StorageClass ${code(className)} is not installed.`,
          `${code(className)} 스토리지클래스의 프로비저너 ${code(provisioner)}이(가) 설치되어 있지 않습니다.`,
        ),
        standIn: isLocal ? storageClassStandIn(className, true, provisioner) : undefined,
        claimField: 'spec.storageClassName',
      }
    }
    default:
      return undefined
  }
}

function mismatchAdvice(volume: string, mismatch: VolumeMismatch): Sentence {
  const [en, ko] = mismatches[mismatch]
  return sentence(`The volume ${code(volume)} ${en}.`, `${code(volume)} 볼륨은 ${ko}.`)
}
