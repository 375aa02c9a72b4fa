// Facts about popular images that run as stand-ins. A stand-in exits where they prove it, and the others feed notes. The comment above a row names the
// GitHub repository with the Dockerfile or entrypoint that says so. Add no row without one.
import { parseImageReference } from '../apimachinery/image-reference.ts'
import { canonicalRepository } from './image-aliases.ts'

export type ImageFacts = {
  /** Its default ports, the main one first. */
  readonly ports?: readonly number[]
  /** It exits unless each of these finds a variable. `name` is the usual one. */
  readonly requires?: readonly { readonly name: string; readonly orAny?: RegExp }[]
  /** The directory that it writes to, as a user other than root. */
  readonly data?: readonly [path: string, user: number]
  /** Its default command is a shell or a tool, which ends at once. */
  readonly ends?: true
  /** It takes the variable that Kubernetes sets for a Service of this name as a setting, and fails. */
  readonly failsBeside?: string
  /** Its variables for a database login, each with the value that it has if it is unset. */
  readonly defaults?: Readonly<Record<string, string>>
}

const wordpressDefaults = {
  WORDPRESS_DB_HOST: 'mysql',
  WORDPRESS_DB_USER: 'example username',
  WORDPRESS_DB_PASSWORD: 'example password',
  WORDPRESS_DB_NAME: 'wordpress',
}

/** The patterns match `repository:tag`. Every matching row adds its facts. */
const table: readonly (readonly [RegExp, ImageFacts])[] = [
  // MariaDB/mariadb-docker
  [/^mariadb:/, { ports: [3306] }],
  // percona/percona-docker
  [
    /^(percona:(?!psmdb)|percona\/percona-server:)/,
    { ports: [3306, 33060], requires: [{ name: 'MYSQL_ROOT_PASSWORD', orAny: /^MYSQL_.*(ROOT|EMPTY)_PASSWORD/ }] },
  ],
  // postgis/docker-postgis, which builds on docker-library/postgres
  [
    /^postgis\/postgis:/,
    { ports: [5432], requires: [{ name: 'POSTGRES_PASSWORD', orAny: /^POSTGRES_HOST_AUTH_METHOD$/ }] },
  ],
  // microsoft/mssql-docker
  [
    /^mcr\.microsoft\.com\/mssql\/server:/,
    { ports: [1433], requires: [{ name: 'ACCEPT_EULA' }, { name: 'MSSQL_SA_PASSWORD', orAny: /^SA_PASSWORD$/ }] },
  ],
  // bitnami/containers
  [/^bitnami(legacy)?\/postgresql:/, { ports: [5432], data: ['/bitnami/postgresql', 1001] }],
  [/^bitnami(legacy)?\/redis:/, { ports: [6379] }],
  [/^bitnami(legacy)?\/nginx:/, { ports: [8080, 8443] }],
  // bitnami/bitnami-docker-mysql
  [
    /^bitnami(legacy)?\/mysql:/,
    {
      ports: [3306],
      data: ['/bitnami/mysql', 1001],
      requires: [{ name: 'MYSQL_ROOT_PASSWORD', orAny: /PASSWORD|_REPLICATION_MODE$/ }],
    },
  ],
  // apache/couchdb-docker. It needs an administrator from 3.0 on.
  [/^couchdb:(?!.*nouveau)/, { ports: [5984, 4369, 9100] }],
  [/^couchdb:(latest|[3-9][\d.]*)$/, { requires: [{ name: 'COUCHDB_PASSWORD' }] }],
  // pgadmin-org/pgadmin4, pkg/docker
  [
    /^dpage\/pgadmin4:/,
    { ports: [80, 443], requires: [{ name: 'PGADMIN_DEFAULT_EMAIL' }, { name: 'PGADMIN_DEFAULT_PASSWORD' }] },
  ],
  // confluentinc/kafka-images
  [
    /^confluentinc\/cp-zookeeper:/,
    { requires: [{ name: 'ZOOKEEPER_CLIENT_PORT', orAny: /^ZOOKEEPER_SECURE_CLIENT_PORT$/ }] },
  ],
  [
    /^confluentinc\/cp-kafka:/,
    { failsBeside: 'kafka', requires: [{ name: 'KAFKA_ADVERTISED_LISTENERS', orAny: /^KAFKA_PROCESS_ROLES$/ }] },
  ],
  // confluentinc/schema-registry-images
  [/^confluentinc\/cp-schema-registry:/, { failsBeside: 'schema-registry' }],
  // joeferner/redis-commander, docker/entrypoint.sh
  [/^(rediscommander|ghcr\.io\/joeferner)\/redis-commander:/, { failsBeside: 'redis' }],
  // wurstmeister/kafka-docker
  [/^wurstmeister\/kafka:/, { failsBeside: 'kafka', requires: [{ name: 'KAFKA_ZOOKEEPER_CONNECT' }] }],
  // docker-library/wordpress, wp-config-docker.php. Until 5.6, the entrypoint logged in as root and created the database.
  [/^wordpress:(?!$|cli|[34]\b|5\.[0-6]\b)/, { defaults: wordpressDefaults }],
  // docker-library/wordpress, docker-library/drupal, nextcloud/docker and phpmyadmin/docker, which build on docker-library/php
  [/^(wordpress|drupal|nextcloud|(phpmyadmin\/)?phpmyadmin):(?!$|cli|.*fpm)/, { ports: [80] }],
  [/^(wordpress|drupal|nextcloud|(phpmyadmin\/)?phpmyadmin):.*fpm/, { ports: [9000] }],
  // TimWolla/docker-adminer
  [/^adminer:(?!$|.*fastcgi)/, { ports: [8080] }],
  [/^adminer:.*fastcgi/, { ports: [9000] }],
  // mongo-express/mongo-express-docker, and docker-library/docs for the default
  [/^mongo-express:/, { ports: [8081], defaults: { ME_CONFIG_MONGODB_SERVER: 'mongo' } }],
  // docker-library/tomcat
  [/^tomcat:/, { ports: [8080] }],
  // docker-library/ghost
  [/^ghost:/, { ports: [2368] }],
  // odoo/docker
  [/^odoo:/, { ports: [8069, 8071, 8072] }],
  // docker-library/rabbitmq
  [/^rabbitmq:/, { ports: [5672, 15672, 5671, 15671, 15691, 15692, 25672, 4369] }],
  // influxdata/influxdata-docker
  [/^influxdb:[12]\b(?!.*meta)/, { ports: [8086] }],
  [/^influxdb:3\b/, { ports: [8181] }],
  // neo4j/docker-neo4j
  [/^neo4j:/, { ports: [7474, 7687, 7473] }],
  // jenkinsci/docker
  [/^(jenkins\/)?jenkins:/, { ports: [8080, 50000], data: ['/var/jenkins_home', 1000] }],
  // SonarSource/docker-sonarqube
  [/^sonarqube:(?!.*search)/, { ports: [9000], data: ['/opt/sonarqube/data', 1000] }],
  // sonatype/docker-nexus3
  [/^sonatype\/nexus3:/, { data: ['/nexus-data', 200] }],
  // grafana/grafana
  [/^grafana\/grafana(-oss|-enterprise)?:/, { ports: [3000], data: ['/var/lib/grafana', 472] }],
  // prometheus/prometheus
  [/^(prom|quay\.io\/prometheus)\/prometheus:/, { ports: [9090], data: ['/prometheus', 65534] }],
  // elastic/dockerfiles
  [
    /^(docker\.elastic\.co\/elasticsearch\/|elastic\/)?elasticsearch(-oss)?:/,
    { ports: [9200, 9300], data: ['/usr/share/elasticsearch/data', 1000] },
  ],
  [/^(docker\.elastic\.co\/kibana\/|elastic\/)?kibana(-oss)?:/, { ports: [5601] }],
  // keycloak/keycloak, quarkus/container, at version 22. The older images on WildFly start their server.
  [/^(quay\.io\/)?keycloak\/keycloak:(latest|2[2-9]|[3-9]\d)/, { ends: true }],
  // minio/minio
  [/^(quay\.io\/)?minio\/minio:/, { ends: true }],
  // docker-library/golang, docker-library/ruby, docker-library/openjdk, adoptium/containers and carlossg/docker-maven
  [/^(golang|ruby|openjdk|eclipse-temurin|maven):/, { ends: true }],
]

/** `nginx` for `docker.io/library/nginx:1.27`. */
export function shortRepository(image: string): string {
  return canonicalRepository(parseImageReference(image)?.repository ?? '').replace(/^docker\.io\/(library\/)?/, '')
}

export function factsOf(image: string): ImageFacts {
  const name = `${shortRepository(image)}:${parseImageReference(image)?.tag ?? ''}`
  return Object.assign({}, ...table.flatMap(([pattern, facts]) => (pattern.test(name) ? facts : []))) as ImageFacts
}

/** The variables that the image requires, and that are not among those with a value. */
export function missingVariables(image: string, names: readonly string[]): string[] {
  const given = names.map((name) => name.replace(/_FILE$/, ''))
  return (factsOf(image).requires ?? []).flatMap(({ name, orAny }) =>
    given.some((one) => one === name || orAny?.test(one)) ? [] : name,
  )
}
