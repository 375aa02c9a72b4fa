// Standalone databases, with the value names, object names and Secret keys of Bitnami's charts.
// Unlike those, they run the official images, and an init script creates the user.
import {
  type ChartSource,
  claimSpec,
  fullName,
  header,
  indented,
  namespace,
  nameValues,
  persistenceValues,
  podValues,
  service,
  when,
  workload,
} from './parts.ts'

/** A key of the Secret, the value under `auth` that sets it, and the variable that gets it. */
type Password = readonly [key: string, value: string, variable: string]

type Database = {
  readonly name: string
  readonly title: string
  readonly repository: string
  readonly port: number
  /** The values of the workload are under `primary`, and it is a StatefulSet. Otherwise it is a Deployment. */
  readonly hasPrimary: boolean
  readonly mountPath: string
  /** The defaults under `auth`, besides the passwords and the user. */
  readonly auth: string
  readonly passwords: readonly [admin: Password, user: Password]
  readonly env: string
  /** The file name and text of the script that creates `auth.username`, if the image does not. */
  readonly userScript?: readonly [name: string, text: string]
}

const variable = (name: string, value: string): string => `- name: ${name}\n  value: {{ ${value} | quote }}\n`
/** `global.postgresql.auth` takes precedence over `auth`. `postgres` is the administrator, so it names no further user. */
const prelude = `{{- $auth := merge (deepCopy (dig .Chart.Name "auth" dict (.Values.global | default dict))) .Values.auth }}
{{- if and (eq .Chart.Name "postgresql") (eq (toString $auth.username) "postgres") }}
{{- $_ := set $auth "postgresPassword" ($auth.password | default $auth.postgresPassword) }}
{{- $_ := set $auth "username" "" }}
{{- end }}
{{- $hasAuth := ne (toString $auth.enabled) "false" }}
{{- $secret := $auth.existingSecret | default (include "fullname" .) }}
`

function valuesOf({ name, port, hasPrimary, auth, passwords }: Database): string {
  const server = `resources: {}
extraEnvVars: []
${podValues}service:
  type: ClusterIP
  annotations: {}
  ports:
    ${name}: ${port}
  nodePorts:
    ${name}: ""
${persistenceValues}`
  return `${nameValues}
image:
  # Only its major and minor version are used. Defaults to the chart's appVersion.
  tag: ""

auth:
${indented(2, auth)}  username: ""
  # Default: random passwords, which upgrades keep.
${passwords.map(([, value]) => `  ${value}: ""\n`).join('')}  # A Secret with the keys ${passwords.map(([key]) => key).join(' and ')}.
  existingSecret: ""

${hasPrimary ? `primary:\n${indented(2, server)}` : server}`
}

function forPasswords({ passwords: [admin, user] }: Database, render: (password: Password) => string): string {
  return when('$hasAuth', render(admin) + when('$auth.username', render(user)))
}

function serverOf(database: Database, values: string, component: string): string {
  const { name, repository, port, hasPrimary, mountPath, env, userScript } = database
  const storage = `${values}.persistence`
  const ifOwnClaim = (text: string): string => when(`and ${storage}.enabled (not ${storage}.existingClaim)`, text)
  const secrets = forPasswords(
    database,
    ([key, , target]) => `- name: ${target}\n  valueFrom:\n    secretKeyRef: {name: {{ $secret }}, key: ${key}}\n`,
  )
  const ifScript = (text: string): string => (userScript ? when('and $hasAuth $auth.username', text) : '')
  const server = workload({
    kind: hasPrimary ? 'StatefulSet' : 'Deployment',
    component,
    values,
    spec: hasPrimary
      ? `replicas: 1\nserviceName: ${headlessName(database)}\n${ifOwnClaim(`volumeClaimTemplates:\n  - metadata: {name: data}\n${indented(4, claimSpec(storage))}`)}`
      : 'replicas: 1\nstrategy: {type: Recreate}\n',
    pod: `volumes:
{{- if not ${storage}.enabled }}
  - {name: data, emptyDir: {}}
{{- else${hasPrimary ? ` if ${storage}.existingClaim` : ''} }}
  - name: data
    persistentVolumeClaim:
      claimName: {{ ${storage}.existingClaim | default (include "fullname" .) }}
{{- end }}
${ifScript(`  - name: init\n    configMap: {name: ${fullName}-init}\n`)}`,
    emptyDirs: ['/tmp'],
    container: `name: ${name}
image: ${repository}:{{ regexFind "^[0-9]+([.][0-9]+)?" (.Values.image.tag | default .Chart.AppVersion | toString) | default "latest" }}
env:
${indented(2, env + secrets)}  {{- with ${values}.extraEnvVars }}
  {{- toYaml . | nindent 12 }}
  {{- end }}
ports:
  - name: ${name}
    containerPort: ${port}
readinessProbe:
  tcpSocket: {port: ${name}}
  periodSeconds: 5
volumeMounts:
  - {name: data, mountPath: ${mountPath}}
${ifScript('  - {name: init, mountPath: /docker-entrypoint-initdb.d}\n')}`,
  })
  const [file = '', script = ''] = userScript ?? []
  const claim = hasPrimary ? '' : ifOwnClaim(`---\n${header('PersistentVolumeClaim')}${claimSpec(storage)}`)
  return (
    server +
    claim +
    ifScript(`---\n${header('ConfigMap', `${fullName}-init`)}data:\n  ${file}: |\n${indented(4, script)}`)
  )
}

function headlessName({ name }: Database): string {
  return `${fullName}-${name === 'postgresql' ? 'hl' : 'headless'}`
}

function chartOf(database: Database): ChartSource {
  const { name, title, port, hasPrimary, passwords } = database
  const [values, component] = hasPrimary ? ['.Values.primary', 'primary'] : ['.Values', name]
  const servicePort = `{{ ${values}.service.ports.${name} }}`
  const secret = `{{- $existing := lookup "v1" "Secret" .Release.Namespace $secret }}
${header('Secret')}data:
${forPasswords(database, ([key, value]) => `  ${key}: {{ $auth.${value} | default "" | toString | b64enc | default (dig "data" "${key}" (randAlphaNum 10 | b64enc) $existing) | quote }}\n`)}`
  const headless = service(headlessName(database), component, '$headless', [name, `${port}`])
  return {
    description: `A single ${title} server`,
    files: {
      'values.yaml': valuesOf(database),
      'templates/secret.yaml': prelude + when('and $hasAuth (not $auth.existingSecret)', secret),
      'templates/server.yaml': prelude + serverOf(database, values, component),
      'templates/svc.yaml': service(fullName, component, `${values}.service`, [
        name,
        servicePort,
        `${values}.service.nodePorts.${name}`,
      ]),
      ...(hasPrimary && {
        'templates/svc-headless.yaml': `{{- $headless := dict "type" "ClusterIP" }}\n${headless}  clusterIP: None\n`,
      }),
      'templates/NOTES.txt': `${prelude}
${title} is at ${fullName}.${namespace}.svc.cluster.local:${servicePort}.
${when('ne (.Values.architecture | default "standalone") "standalone"', 'The value "architecture" has no effect in this simulation: there is one server.\n')}${when('$hasAuth', `To print the administrator's password:\n  kubectl --namespace ${namespace} get secret {{ $secret }} -o jsonpath='{.data.${passwords[0][0]}}' | base64 -d\n`)}`,
    },
  }
}

export const postgresql: ChartSource = chartOf({
  name: 'postgresql',
  title: 'PostgreSQL',
  repository: 'postgres',
  port: 5432,
  hasPrimary: true,
  mountPath: '/bitnami/postgresql',
  auth: 'database: ""\n',
  passwords: [
    ['postgres-password', 'postgresPassword', 'POSTGRES_PASSWORD'],
    ['password', 'password', 'USER_PASSWORD'],
  ],
  env: variable('PGDATA', '"/bitnami/postgresql/data"') + variable('POSTGRES_DB', '$auth.database'),
  userScript: [
    'user.sh',
    `quote="'"\npsql -U postgres -c "CREATE USER \\"{{ $auth.username }}\\" WITH PASSWORD '\${USER_PASSWORD//$quote/$quote$quote}'"\n{{- if $auth.database }}\npsql -U postgres -d "$POSTGRES_DB" -c 'GRANT ALL ON SCHEMA public TO "{{ $auth.username }}" WITH GRANT OPTION'\n{{- end }}\n`,
  ],
})

export const mysql: ChartSource = chartOf({
  name: 'mysql',
  title: 'MySQL',
  repository: 'mysql',
  port: 3306,
  hasPrimary: true,
  mountPath: '/var/lib/mysql',
  auth: 'database: my_database\n',
  passwords: [
    ['mysql-root-password', 'rootPassword', 'MYSQL_ROOT_PASSWORD'],
    ['mysql-password', 'password', 'MYSQL_PASSWORD'],
  ],
  env: variable('MYSQL_DATABASE', '$auth.database') + variable('MYSQL_USER', '$auth.username'),
})

export const mongodb: ChartSource = chartOf({
  name: 'mongodb',
  title: 'MongoDB',
  repository: 'mongo',
  port: 27_017,
  hasPrimary: false,
  mountPath: '/data/db',
  auth: 'enabled: true\nrootUser: root\ndatabase: ""\n',
  passwords: [
    ['mongodb-root-password', 'rootPassword', 'MONGO_INITDB_ROOT_PASSWORD'],
    ['mongodb-passwords', 'password', 'USER_PASSWORD'],
  ],
  env:
    variable('MONGO_INITDB_DATABASE', '$auth.database') +
    when('$hasAuth', variable('MONGO_INITDB_ROOT_USERNAME', '$auth.rootUser')),
  userScript: [
    'user.sh',
    `mongosh "$MONGO_INITDB_DATABASE" --eval "db.createUser({user: '{{ $auth.username }}', pwd: '$USER_PASSWORD', roles: ['readWrite']})"\n`,
  ],
})
