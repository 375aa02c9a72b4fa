export default {
  title: 'Notes',
  url: 'https://example.org',
  baseUrl: '/',
  trailingSlash: true,
  scripts: ['/wheelhouse/embed/wheelhouse-cluster.classic.js'],
  presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
  themeConfig: { navbar: { title: 'Notes' } },
}
