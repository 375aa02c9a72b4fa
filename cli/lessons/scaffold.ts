import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'

/** Writes a small lesson that passes `wheelhouse lesson test`. */
export function scaffoldLesson(directory: string): void {
  if (existsSync(directory) && (!statSync(directory).isDirectory() || readdirSync(directory).length > 0))
    throw new Error(`${directory} exists and is not an empty directory`)
  const index = {
    title: basename(resolve(directory)),
    description: 'Scale a Deployment.',
    details: {
      intro: { text: 'intro.md', background: 'setup.sh' },
      steps: [{ title: 'Scale the Deployment', text: 'step1.md', verify: 'verify1.sh' }],
      finish: { text: 'finish.md' },
    },
    wheelhouse: {
      topology: 'single',
      workers: 2,
      variables: { APP: ['web', 'shop', 'blog'] },
      steps: [
        {
          hints: ['See `kubectl scale --help`.'],
          solution: 'kubectl scale deployment {{APP}} --replicas=3',
          wrong: 'kubectl run {{APP}}-2 --image=nginx',
          focus: ['Deployment/{{APP}}'],
          explanation: 'You changed the desired state. The ReplicaSet controller created the missing pods.',
        },
      ],
    },
  }
  const files = {
    'index.json': JSON.stringify(index, null, 2),
    'intro.md': 'The Deployment `{{APP}}` runs one pod.\n\n```\nkubectl get pods\n```{{exec}}',
    'setup.sh': 'kubectl create deployment "$APP" --image=nginx\nkubectl rollout status deployment "$APP"',
    'step1.md': 'Make `{{APP}}` run three pods.',
    'verify1.sh': `[ "$(kubectl get deployment "$APP" -o jsonpath='{.status.readyReplicas}')" = 3 ]\ncheck "$APP has three ready pods"`,
    'finish.md': 'A Deployment keeps as many pods running as you ask for.',
  }
  mkdirSync(directory, { recursive: true })
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), `${text}\n`)
}
