// The repositories of Kubernetes packages: one for each minor release at pkgs.k8s.io.
import { releasesOf, simulatedMinors } from '../../apimachinery/release.ts'
import { criToolsPackage, kubernetesPackages, kubernetesRepository } from './kubernetes-packages.ts'
import type { Package, PackageRepository } from './package.ts'

const byRepository: ReadonlyMap<string, readonly Package[]> = new Map(
  simulatedMinors
    .filter((minor) => minor >= 24)
    .map((minor) => [
      kubernetesRepository(`v1.${minor}.0`),
      [criToolsPackage(`v1.${minor}.0`), ...releasesOf(minor).flatMap(kubernetesPackages)],
    ]),
)

export const kubernetesRepositories: readonly PackageRepository[] = [...byRepository].flatMap(([url, packages]) =>
  (['deb', 'rpm'] as const).map((format) => ({ url: new RegExp(`^${url}/${format}$`), format, packages })),
)
