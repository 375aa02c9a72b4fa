// Debian's web servers. Their programs are in images/server-packages.ts.
import { binaries, binary } from '../fs/executable.ts'
import { serviceUnit } from '../systemd/install-service.ts'
import type { Package } from './package.ts'

const apacheProgram = { text: binary('apache2'), mode: 0o755 }

export const webServerPackages: readonly Package[] = [
  {
    name: 'apache2',
    version: '2.4.65-2',
    description: 'Apache HTTP Server',
    service: 'apache2.service',
    files: {
      ...Object.fromEntries(['apache2', 'apache2ctl', 'apachectl'].map((name) => [`/usr/sbin/${name}`, apacheProgram])),
      ...Object.fromEntries(
        ['a2enmod', 'a2dismod', 'a2ensite', 'a2dissite', 'a2enconf'].map((name) => [
          `/usr/sbin/${name}`,
          { text: binary('not-simulated'), mode: 0o755 },
        ]),
      ),
      '/etc/apache2/sites-available': {},
      '/etc/apache2/sites-enabled': {},
      '/var/log/apache2': {},
      '/var/www/html/index.html': '<html><body><h1>Apache2 Default Page</h1><p>It works!</p></body></html>\n',
      '/usr/lib/systemd/system/apache2.service': serviceUnit(
        'The Apache HTTP Server',
        'ExecStart=/usr/sbin/apache2 -DFOREGROUND',
      ),
    },
  },
  {
    name: 'nginx',
    version: '1.29.3-1',
    description: 'web server and reverse proxy',
    service: 'nginx.service',
    files: {
      ...binaries('/usr/sbin', ['nginx']),
      '/etc/nginx/conf.d': {},
      '/etc/nginx/mime.types':
        'types {\n    text/html html htm;\n    text/css css;\n    application/javascript js;\n    application/json json;\n}\n',
      '/etc/nginx/nginx.conf':
        'pid /run/nginx.pid;\nevents {}\nhttp {\n    include /etc/nginx/mime.types;\n    include /etc/nginx/conf.d/*.conf;\n    include /etc/nginx/sites-enabled/*;\n}\n',
      '/etc/nginx/sites-available/default':
        'server {\n    listen 80 default_server;\n    root /var/www/html;\n    index index.html index.nginx-debian.html;\n}\n',
      // A symlink in the real package.
      '/etc/nginx/sites-enabled/default': 'include /etc/nginx/sites-available/default;\n',
      '/var/cache/nginx': {},
      '/var/log/nginx': {},
      '/var/www/html/index.nginx-debian.html': '<html><body><h1>Welcome to nginx!</h1></body></html>\n',
      '/usr/lib/systemd/system/nginx.service': serviceUnit(
        'nginx web server',
        'ExecStart=/usr/sbin/nginx -g "daemon off;"\nExecReload=/usr/sbin/nginx -s reload',
      ),
    },
  },
]
