// What controllers do to workloads and their dependents.
import type { Autoscaling } from '#workers/contract/autoscaling.ts'
import { explainAutoscaling } from '../en/autoscaling.ts'
import * as en from '../en/phrases.ts'
import { explainAutoscaling as explainInKorean } from '../ko/autoscaling.ts'
import { josa } from '../ko/josa.ts'
import { kindName } from '../ko/kind-name.ts'
import * as ko from '../ko/phrases.ts'
import { defineStep } from './step.ts'

export const controllerSteps = {
  'create-replica-set': defineStep<{ to: number; ownerKind: string; name: string }>({
    subjects: ['name'],
    en: [
      'A controller creates a ReplicaSet',
      (v) => `The ${en.controller(v)} notices and creates a ReplicaSet for ${en.count(v.to, 'replica')}.`,
    ],
    ko: [
      '컨트롤러가 레플리카셋 생성',
      (v) => `${kindName(v.ownerKind)} 컨트롤러가 이를 감지하고 레플리카가 ${v.to}개인 레플리카셋을 만듭니다.`,
    ],
  }),
  'create-job': defineStep<{ schedule: string; name: string }>({
    subjects: ['name'],
    en: [
      'A controller creates a Job',
      (v) => `The schedule “${v.schedule}” is due, so the CronJob controller creates Job ${v.name}.`,
    ],
    ko: ['컨트롤러가 잡 생성', (v) => `“${v.schedule}” 일정이 되어 크론잡 컨트롤러가 ${v.name} 잡을 만듭니다.`],
  }),
  'new-replica-set': defineStep<{ name: string; to: number }>({
    subjects: ['name'],
    en: [
      'A new ReplicaSet is created',
      (v) =>
        `The pod template changed, so the Deployment controller creates a new ReplicaSet, ${v.name}, with ${en.count(v.to, 'replica')}.`,
    ],
    ko: [
      '새 레플리카셋 생성',
      (v) => `파드 템플릿이 바뀌어 디플로이먼트 컨트롤러가 레플리카가 ${v.to}개인 새 레플리카셋을 만듭니다.`,
    ],
  }),
  'scale-up': defineStep<{ name: string; from: number; to: number }>({
    subjects: ['name'],
    en: [
      'The current ReplicaSet scales up',
      (v) => `The Deployment controller scales ReplicaSet ${v.name} up from ${v.from} to ${v.to}.`,
    ],
    ko: [
      '현재 레플리카셋 확장',
      (v) => `디플로이먼트 컨트롤러가 ${v.name} 레플리카셋을 ${v.from}개에서 ${v.to}개로 늘립니다.`,
    ],
  }),
  'new-pod-ready': defineStep<{ name: string }>({
    subjects: ['name'],
    en: ['A new pod is Ready', (v) => `Pod ${v.name} has the current template and is Ready.`],
    ko: ['새 파드 준비 완료', (v) => `현재 템플릿으로 만든 ${v.name} 파드가 Ready가 되었습니다.`],
  }),
  'scale-down': defineStep<{ strategy: string; isUnavailable: boolean; from: number; to: number; name: string }>({
    subjects: ['name'],
    en: [
      'The old ReplicaSet scales down',
      (v) =>
        `${v.strategy === 'Recreate' ? 'With Recreate, old pods stop first:' : v.isUnavailable ? 'Unavailable pods go first, so' : 'Enough pods are available, so'} the Deployment controller scales the outgoing ReplicaSet down from ${v.from} to ${v.to}.`,
    ],
    ko: [
      '이전 레플리카셋 축소',
      (v) =>
        `${v.strategy === 'Recreate' ? 'Recreate 전략이므로 먼저' : v.isUnavailable ? '사용할 수 없는 파드가 있어' : '사용 가능한 파드가 충분하므로'} 디플로이먼트 컨트롤러가 기존 레플리카셋을 ${v.from}개에서 ${v.to}개로 줄입니다.`,
    ],
  }),
  repeat: defineStep({
    subjects: [],
    weight: 'detail',
    en: ['The same steps repeat', () => 'This continues until every replica has the current template.'],
    ko: ['같은 과정 반복', () => '모든 레플리카가 현재 템플릿으로 바뀔 때까지 이 과정을 반복합니다.'],
  }),
  shrink: defineStep<{ name: string; from: number; to: number }>({
    subjects: ['name'],
    en: [
      'The ReplicaSet scales down',
      (v) => `The Deployment controller scales ReplicaSet ${v.name} down from ${v.from} to ${v.to}.`,
    ],
    ko: [
      '레플리카셋 축소',
      (v) => `디플로이먼트 컨트롤러가 ${v.name} 레플리카셋을 ${v.from}개에서 ${v.to}개로 줄입니다.`,
    ],
  }),
  'roll-back': defineStep<{ revision: number; name: string }>({
    subjects: ['name'],
    en: [
      'An earlier ReplicaSet is reused',
      (v) =>
        `The template equals that of revision ${v.revision}, so the Deployment controller rolls back to ReplicaSet ${v.name}.`,
    ],
    ko: [
      '이전 레플리카셋 재사용',
      (v) => josa`템플릿이 리비전 ${v.revision}과 같아 디플로이먼트 컨트롤러가 ${v.name} 레플리카셋으로 롤백합니다.`,
    ],
  }),
  autoscale: defineStep<Autoscaling & { kind: string; name: string }>({
    subjects: ['name'],
    en: [
      'The autoscaler decides',
      (v) => `The autoscaler scales ${en.object(v)} from ${v.from} to ${v.to}. ${explainAutoscaling(v)}`,
    ],
    ko: [
      '오토스케일러의 결정',
      (v) => josa`오토스케일러가 ${ko.object(v)}를 ${v.from}개에서 ${v.to}개로 조정합니다. ${explainInKorean(v)}`,
    ],
  }),
  collect: defineStep<{ ownerKind: string; isOwnerGone: boolean; kind: string; name: string }>({
    subjects: ['name'],
    weight: 'routine',
    en: [
      'The garbage collector deletes a dependent',
      (v) =>
        `The garbage collector deletes ${en.object(v)}, because the ${v.ownerKind} that owned it ${v.isOwnerGone ? 'is gone' : 'is being deleted'}.`,
    ],
    ko: [
      '가비지 수집기가 종속 오브젝트 삭제',
      (v) =>
        josa`소유자인 ${kindName(v.ownerKind)}가 ${v.isOwnerGone ? '사라져' : '삭제 중이어서'} 가비지 수집기가 ${ko.object(v)}를 삭제합니다.`,
    ],
  }),
  purge: defineStep<{ namespace: string; kind: string; name: string }>({
    subjects: ['name'],
    en: [
      'The namespace is emptied',
      (v) => `The namespace controller deletes everything in ${v.namespace}, such as ${en.object(v)}.`,
    ],
    ko: [
      '네임스페이스 비우기',
      (v) => `네임스페이스 컨트롤러가 ${ko.object(v)} 등 ${v.namespace}의 모든 오브젝트를 삭제합니다.`,
    ],
  }),
  adopt: defineStep<{ ownerKind: string; owner: string; kind: string; name: string }>({
    subjects: ['name'],
    en: [
      (v) => `${v.kind} ${v.name} is adopted`,
      (v) => `The labels of ${en.object(v)} match the selector of ${v.ownerKind} ${v.owner}, which adopts it.`,
    ],
    ko: [
      (v) => `${ko.object(v)} 입양`,
      (v) => josa`${ko.object(v)}의 레이블이 셀렉터와 일치해 ${v.owner} ${kindName(v.ownerKind)}가 소유자가 됩니다.`,
    ],
  }),
  release: defineStep<{ ownerKind: string; kind: string; name: string }>({
    subjects: ['name'],
    en: [
      (v) => `${v.kind} ${v.name} is released`,
      (v) => `The labels of ${en.object(v)} no longer match the selector of its ${v.ownerKind}, which releases it.`,
    ],
    ko: [
      (v) => `${ko.object(v)} 소유 해제`,
      (v) => josa`${ko.object(v)}의 레이블이 셀렉터와 달라져 ${kindName(v.ownerKind)}가 소유권을 내려놓습니다.`,
    ],
  }),
  orphan: defineStep<{ ownerKind: string; kind: string; name: string }>({
    subjects: ['name'],
    en: [
      'A dependent is orphaned',
      (v) => `The garbage collector removes the owner reference of ${en.object(v)}, so it outlives its ${v.ownerKind}.`,
    ],
    ko: [
      '종속 오브젝트 분리',
      (v) =>
        josa`가비지 수집기가 ${ko.object(v)}의 소유자 참조를 지웁니다. ${kindName(v.ownerKind)}가 삭제되어도 남습니다.`,
    ],
  }),
}
