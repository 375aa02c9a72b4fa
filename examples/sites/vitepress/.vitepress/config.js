export default {
  title: 'Notes',
  head: [['script', { src: '/wheelhouse/embed/wheelhouse-cluster.classic.js' }]],
  markdown: { languageAlias: { wheelhouse: 'sh' } },
}
