import type { Host } from '../../simulation/host.ts'

/** Five letters as Kubernetes draws them for names. */
export function randomSuffix({ random, choices }: Host): string {
  return choices.choose('name', 'kubectl', random.suffix())
}
