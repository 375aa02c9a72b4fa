import { addOnImages } from '../addons/registry/add-on-images.ts'
import { clusterImages } from '../addons/registry/cluster-images.ts'
import { parseImageReference } from '../apimachinery/image-reference.ts'
import type { Container } from '../apis/core/types.ts'
import { canonicalRepository } from '../well-known/image-aliases.ts'
import { networkImages } from '../well-known/network-images.ts'

const coreImage = /^registry\.k8s\.io\/(pause|etcd|coredns|kube-)/

/** The real image of an add-on may serve ports and paths that its model lacks. */
export function isModeledAddOn({ image = '' }: Container): boolean {
  const repository = canonicalRepository(parseImageReference(image)?.repository ?? '')
  if (networkImages.some(({ repositories }) => repositories.includes(repository))) return true
  return !coreImage.test(repository) && [...clusterImages, ...addOnImages].some((one) => one.repository === repository)
}
