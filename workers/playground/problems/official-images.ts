import { isTypo } from '#workers/lib/similar-names.ts'
import { parseImageReference } from '../../apimachinery/image-reference.ts'

/** Stand-ins whose Dockerfiles set no `USER`, except in the variants `cli` and `ubi`. well-known/image-facts.ts names the sources. */
const rootImages =
  'drupal eclipse-temurin ghost golang mariadb nextcloud openjdk php rabbitmq ruby tomcat wordpress'.split(' ')

const popularImages =
  `alpine busybox cassandra debian drupal eclipse-temurin ghost golang httpd mariadb mongo mysql nextcloud nginx node
openjdk php postgres python rabbitmq redis ruby tomcat ubuntu wordpress zookeeper`.split(/\s/)

function officialName(image: string): string {
  return /^(?:docker\.io\/)?(?:library\/)?([^/:@]+)(?:[:@][^/]*)?$/.exec(image)?.[1] ?? ''
}

export function runsAsRoot(image: string): boolean {
  // A digest alone may be that of any variant.
  const tag = parseImageReference(image)?.tag
  return rootImages.includes(officialName(image)) && Boolean(tag) && !/wordpress:cli|mariadb:[^@]*ubi/.test(image)
}

export function isMisspelledImage(image: string): boolean {
  const name = officialName(image)
  return popularImages.some((known) => isTypo(name, known) || name === `${known}ql` || name === `${known}db`)
}
