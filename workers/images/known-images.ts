// What the registry serves for each image that has a model. It loads without the models, which images.ts lists.
import { metadata as agnhost } from './agnhost/metadata.ts'
import { metadata as cassandra } from './cassandra/metadata.ts'
import { metadata as guestbook } from './guestbook/metadata.ts'
import { metadata as httpd } from './httpd/metadata.ts'
import type { KnownImage } from './known-image.ts'
import { metadata as memcached } from './memcached/metadata.ts'
import { metadata as mongo } from './mongo/metadata.ts'
import { metadata as mysql } from './mysql/metadata.ts'
import { metadata as nginx } from './nginx/metadata.ts'
import { metadata as operatingSystems } from './operating-systems/metadata.ts'
import { metadata as perl } from './perl/metadata.ts'
import { metadata as postgres } from './postgres/metadata.ts'
import { metadata as redis } from './redis/metadata.ts'
import { metadata as registry } from './registry/metadata.ts'
import { metadata as runtimes } from './runtimes/metadata.ts'
import { metadata as shop } from './shop/metadata.ts'
import { metadata as stress } from './stress/metadata.ts'
import { metadata as toolboxes } from './toolboxes/metadata.ts'
import { metadata as webApps } from './web-apps/metadata.ts'
import { metadata as zookeeper } from './zookeeper/metadata.ts'

export const knownImages: readonly KnownImage[] = [
  agnhost,
  cassandra,
  guestbook,
  httpd,
  memcached,
  mongo,
  mysql,
  nginx,
  operatingSystems,
  perl,
  postgres,
  redis,
  registry,
  runtimes,
  shop,
  stress,
  toolboxes,
  webApps,
  zookeeper,
].flat()
