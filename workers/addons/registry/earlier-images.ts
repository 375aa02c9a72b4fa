// The names, tags and versions that the registry had up to 1.0.0. They serve only the saved runs of those releases: do not correct them.
import type { KnownImage } from '../../images/known-image.ts'

const words = (text: string): string[] => text.split(/\s+/)

export const earlierOfficialNames: ReadonlySet<string> = new Set(
  words(`adminer aerospike almalinux amazoncorretto amazonlinux arangodb archlinux backdrop bash bonita buildpack-deps caddy
  cassandra chronograf cirros clearlinux clojure composer convertigo couchbase couchdb crate dart docker drupal eclipse-mosquitto
  eclipse-temurin eggdrop elasticsearch elixir emqx erlang fedora flink fluentd friendica gazebo gcc geonetwork ghost
  golang gradle groovy haproxy haskell haxe hitch ibmjava influxdb irssi jetty joomla jruby julia kapacitor kibana kong krakend
  lightstreamer liquibase logstash mageia mariadb matomo maven mediawiki mongo-express consul nats nats-streaming vault jenkins java mono monica neo4j neurodebian
  nextcloud notary odoo open-liberty openjdk opensuse oraclelinux orientdb percona photon php phpmyadmin plone
  postfixadmin pypy r-base rabbitmq rakudo-star rapidoid redmine rethinkdb rocket.chat rockylinux ros ruby rust sapmachine
  satosa silverpeas solr sonarqube spark spiped storm swift swipl telegraf thrax tomcat tomee unit varnish
  websphere-liberty wordpress xwiki yourls zookeeper`),
)

const variants = words('bookworm trixie bullseye slim slim-bookworm slim-trixie bookworm-slim alpine')
const nginx = {
  releases: words(
    '1.29.3 1.28.0 1.27.5 1.26.3 1.25.5 1.23.4 1.22.1 1.21.6 1.20.2 1.19.10 1.17.10 1.16.1 1.15.12 1.14.2 1.7.12',
  ),
  aliases: { stable: '1.28' },
  tags: words('stable mainline alpine perl'),
  variants: words('alpine alpine-slim alpine-perl perl bookworm trixie otel'),
}
/** Argon is 4, and each later LTS line is the next even number. */
const nodeNames = Object.fromEntries(
  words('argon boron carbon dubnium erbium fermium gallium hydrogen iron jod krypton').flatMap((name, at) =>
    [name, `lts-${name}`].map((tag) => [tag, `${4 + 2 * at}`]),
  ),
)

export const earlierTags: Readonly<Record<string, Partial<KnownImage>>> = {
  'registry.k8s.io/e2e-test-images/agnhost': { versions: ['2.1', '2.99'] },
  'gcr.io/google-samples/cassandra': { versions: ['8', '14'] },
  'registry.k8s.io/guestbook': { versions: ['3', '3'] },
  'gcr.io/google-samples/gb-frontend': { versions: ['3', '6'] },
  'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend': { versions: ['5', '6'] },
  'gcr.io/google-samples/gb-redis-follower': { versions: ['1', '2'] },
  'us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower': { versions: ['1', '2'] },
  'docker.io/library/httpd': { releases: ['2.4.65', '2.2.34'], versions: ['2.2', '2.4'], variants },
  'docker.io/library/memcached': { versions: ['1.4', '1.6'], variants },
  'docker.io/library/mongo': {
    releases: words('8.2.2 8.0.16 7.0.26 6.0.26 5.0.31 4.4.29'),
    versions: ['2.6', '8.2'],
    variants: ['noble', 'jammy', 'focal'],
  },
  'docker.io/library/mysql': {
    releases: words('9.5.0 8.4.7 8.0.44 5.7.44 5.6.51'),
    aliases: { lts: '8.4' },
    tags: ['lts', 'innovation', 'oracle'],
    versions: ['5.5', '9.5'],
    variants: ['oracle', 'oraclelinux9', 'debian'],
  },
  'docker.io/library/nginx': { ...nginx, versions: ['1.7', '1.29'] },
  'docker.io/nginxinc/nginx-unprivileged': { ...nginx, versions: ['1.15', '1.29'] },
  'docker.io/bprashanth/nginxhttps': { versions: ['1.0', '1.0'] },
  'docker.io/library/busybox': {
    tags: words('stable unstable glibc musl uclibc'),
    versions: ['1.21', '1.37'],
    variants: ['glibc', 'musl', 'uclibc'],
  },
  'docker.io/library/alpine': {
    releases: words('3.22.2 3.21.5 3.20.8 3.19.9 3.18.12'),
    tags: ['edge'],
    versions: ['2.6', '3.23'],
  },
  'docker.io/library/ubuntu': {
    releases: ['24.04', '22.04', '20.04'],
    aliases: { jammy: '22.04', focal: '20.04', plucky: '25.04', questing: '25.10', rolling: '25.10', devel: '26.04' },
    tags: words('noble jammy focal rolling devel plucky questing'),
    versions: ['12.04', '26.04'],
  },
  'docker.io/library/debian': {
    releases: words('13 12 11 10'),
    aliases: { bookworm: '12', bullseye: '11', buster: '10' },
    tags: words('stable testing unstable sid trixie bookworm bullseye buster'),
    versions: ['7', '13'],
    variants: ['slim'],
  },
  'registry.k8s.io/build-image/debian-base': { tags: ['bookworm', 'bullseye'], variants: ['v1'] },
  'docker.io/library/centos': {
    releases: ['8', '7'],
    aliases: { centos7: '7' },
    tags: ['centos7', 'centos8'],
    versions: ['5', '8'],
  },
  'gcr.io/google-containers/busybox': { versions: ['1.24', '1.27'] },
  'docker.io/library/perl': { releases: ['5.42.0', '5.34.3'] },
  'docker.io/library/postgres': {
    releases: words('18.1 17.7 16.11 15.15 14.20 13.23 12.22 9.6.24'),
    versions: ['9.0', '18'],
    variants,
  },
  'docker.io/library/redis': {
    releases: words('8.4.0 8.2.3 7.4.7 7.2.12 7.0.15 6.2.21 5.0.14'),
    versions: ['2.6', '8.4'],
    variants,
  },
  'registry.k8s.io/redis': { releases: ['2.8.19'], aliases: { v1: '2.8.19' }, tags: ['e2e'] },
  'docker.io/library/registry': { releases: words('3.0.0 2.8.3 2.7.1 2.6.2'), versions: ['2', '3.0'] },
  'docker.io/library/node': {
    releases: words('24.11.0 22.21.1 20.19.5 18.20.8'),
    aliases: nodeNames,
    tags: ['lts', 'current', ...Object.keys(nodeNames)],
    versions: ['4', '25'],
    variants,
  },
  'docker.io/library/python': {
    releases: words('3.14.0 3.13.9 3.12.12 3.11.14 3.10.19 3.9.25 2.7.18'),
    versions: ['2.7', '3.14'],
    variants,
  },
  'docker.io/library/hello-world': { tags: ['linux'] },
  'docker.io/polinux/stress': { versions: ['1.0', '1.0'] },
  'registry.k8s.io/echoserver': { versions: ['1.3', '1.10'] },
  'gcr.io/google-samples/hello-go-gke': { versions: ['1.0', '1.0'] },
  'gcr.io/google-samples/hello-frontend': { versions: ['1.0', '1.0'] },
  'gcr.io/google-samples/hello-app': { versions: ['1.0', '2.0'] },
  'us-docker.pkg.dev/google-samples/containers/gke/hello-app': { versions: ['1.0', '2.0'] },
}
