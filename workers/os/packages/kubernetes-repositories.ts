// The repositories of Kubernetes packages: one for each minor release at pkgs.k8s.io.
import { releasesOf, simulatedMinors } from '../../apimachinery/release.ts'
import { criToolsPackage, kubernetesPackages, kubernetesRepository } from './kubernetes-packages.ts'
import type { Package, PackageFormat } from './package.ts'

const byRepository: ReadonlyMap<string, readonly Package[]> = new Map(
  simulatedMinors
    .filter((minor) => minor >= 24)
    .map((minor) => [
      kubernetesRepository(`v1.${minor}.0`),
      [criToolsPackage(`v1.${minor}.0`), ...releasesOf(minor).flatMap(kubernetesPackages)],
    ]),
)

export const allKubernetesPackages: readonly Package[] = [...byRepository.values()].flat()

/** Newest versions first. Undefined if `repository`, a URL without a trailing slash, is not one of Kubernetes. */
export function kubernetesPackagesAt(repository: string, format: PackageFormat): readonly Package[] | undefined {
  return repository.endsWith(`/${format}`) ? byRepository.get(repository.slice(0, -4)) : undefined
}
