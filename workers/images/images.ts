// All images that behave in a way of their own; any other runs as a stand-in.
import { canonicalRepository } from '../lib/image-aliases.ts'
import { agnhostImage, hostnameImage, noNewPrivilegesImage, updateDemoImages } from './agnhost/agnhost.ts'
import type { ImageBehaviour } from './behaviour.ts'
import { cassandraImage } from './cassandra.ts'
import { guestbookImages } from './guestbook.ts'
import { httpdImage } from './httpd.ts'
import { mongoImage } from './mongo/image.ts'
import { mysqlImage } from './mysql/image.ts'
import { networkPluginImages } from './network-plugins.ts'
import { nginxImages } from './nginx/nginx.ts'
import { baseImages } from './operating-systems.ts'
import { pauseImage } from './pause.ts'
import { perlImage } from './perl.ts'
import { postgresImage } from './postgres/image.ts'
import { memcachedImage, redisImage } from './redis.ts'
import { runtimeImages } from './runtimes.ts'
import { shopImage } from './shop.ts'
import { argocdImage } from './stand-in/argocd.ts'
import { stressImage } from './stress.ts'
import { toolboxImages } from './toolboxes.ts'
import { echoImages } from './web-apps.ts'
import { zookeeperImage } from './zookeeper.ts'

const images: readonly ImageBehaviour[] = [
  agnhostImage,
  argocdImage,
  hostnameImage,
  ...updateDemoImages,
  ...baseImages,
  cassandraImage,
  ...echoImages,
  ...guestbookImages,
  httpdImage,
  memcachedImage,
  mongoImage,
  mysqlImage,
  ...networkPluginImages,
  ...nginxImages,
  noNewPrivilegesImage,
  pauseImage,
  perlImage,
  postgresImage,
  redisImage,
  ...runtimeImages,
  shopImage,
  stressImage,
  ...toolboxImages,
  zookeeperImage,
]

const byRepository = new Map(images.flatMap((image) => image.repositories.map((name) => [name, image] as const)))

export function behaviourOf(repository: string): ImageBehaviour | undefined {
  return byRepository.get(repository) ?? byRepository.get(canonicalRepository(repository))
}
