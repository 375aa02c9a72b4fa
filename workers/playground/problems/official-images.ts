import { isTypo } from './similar-names.ts'

/** Docker Official Images that set no `USER`. Those that drop privileges do so in their entry point. */
const rootImages =
  `alpine busybox cassandra debian drupal eclipse-temurin ghost golang httpd mariadb mongo mysql nextcloud nginx node
openjdk php postgres python rabbitmq redis ruby tomcat ubuntu wordpress zookeeper`.split(/\s/)

function officialName(image: string): string {
  return /^(?:docker\.io\/)?(?:library\/)?([^/:@]+)(?:[:@][^/]*)?$/.exec(image)?.[1] ?? ''
}

export function runsAsRoot(image: string): boolean {
  return rootImages.includes(officialName(image))
}

export function isMisspelledImage(image: string): boolean {
  const name = officialName(image)
  return rootImages.some((known) => isTypo(name, known) || name === `${known}ql` || name === `${known}db`)
}
