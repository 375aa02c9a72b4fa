// Small chunks that share a file, to keep an export under its budget of files. The keys name the files, and the values are
// modules by the end of their paths. Each takes along the modules that only its group imports.
//
// Evaluating a listed module must have no side effect, because it now loads with the others. To keep the first command fast,
// the modules of a group are either all needed by a first visit, a figure or a link to a lesson, or none of them is.

export type MergedChunks = Readonly<Record<string, readonly string[]>>

export const mergedWorkerChunks: MergedChunks = {
  'apiserver-parts': [
    'kube-apiserver/authentication/impersonation',
    'kube-apiserver/endpoints/delete-options',
    'kube-apiserver/health-checks',
    'kube-apiserver/options/config-file',
    'kube-apiserver/registry/virtual-resources',
    'well-known/bootstrap-signature',
  ],
  'cel-types': ['admissionregistration/expression-types', 'apiextensions/cel/(evaluation-error|schema-types)'],
  checks: ['playground/check/(build-report|page-queries|sort-findings)', 'playground/draft-description'],
  'component-parts': [
    'client-go/network-agent',
    'cluster/cloud-controller-manager',
    'component-base/dockershim',
    'cron-job/schedule',
    'replica-set/deletion-ranking',
  ],
  'container-parts': ['containerd/core/(exec|read-logs)', 'images/bind', 'oci/image-format'],
  'database-parts': ['images/database/(access|init-scripts|sql|tables/(errors|table-file))', 'images/mongo/accounts'],
  'flag-catalogs': ['component-base/config-fields', 'flag-catalog'],
  'lesson-files': ['lesson/(json-field|lesson-files)'],
  'local-cluster-parts': [
    'cluster/explain/chart-release',
    'cluster/local-cluster/tool-setup',
    'os/local-cluster/(docker-proxy|storage)',
  ],
  'network-policy': ['client-go/network-policy-filter', 'cluster/policy-agent'],
  'runtime-client': ['runtime-client/(command-line|connection|container-config|image-archive|streams)'],
  'session-parts': [
    'download/(skipped-files|url-policy)',
    'lib/read-zip',
    'playground/(files/user-files|playback/moments|rehearsal/application|run-outcome|saved/standby|unpack-directory)',
    'playground/(check-directory|described-workloads|explain/causes/failing-calls)',
    'protocols/git-snapshot',
  ],
  'shared-values': ['playground/share/(figure-run|values/replace-values)'],
  'shell-parts': ['os/(shell/invocation|tools/(format/parse-date|modules|regex/regex))'],
  'tool-helpers': [
    'lib/cobra/(execute|find-command|usage)',
    'os/(net/commands/ip-view|systemd/journalctl)',
    'os/tools/(archive/gzip|encoding/dumps|system/terminal)',
  ],
  'tool-parts': [
    'client-go/patch/merge-edit',
    'clients/(kubectl/apply/edit-base|ssh/keys)',
    'os/(admin/pattern|net/nfs-tree|systemd/enablement)',
    'os/tools/(encoding/digests|line-reader|process/child)',
  ],
  trials: ['playground/(experiment/(plan-experiment|read-value|run-trial)|rehearsal/rehearse|trial/trial)'],
  'view-helpers': ['cluster/explain/(leaves|merge)', 'playground/views/(apply/apply-request|newest-pod)'],
}

export const mergedPageChunks: MergedChunks = {
  // A first visit and a figure load these.
  'bar-parts': ['actions/(bar/use-problems|choose-action|table/nodes)', 'explain/(command-text|path-button)'],
  'caption-parts': ['explain/(sequence-button|subject)', 'i18n/explain/ships', 'narration/closed-parts'],
  wording: ['wording/(en/errors|error-text|pick)'],
  // A figure loads these.
  console: ['explain/script/(console-cue|console-lines|script-console)'],
  // A link to a lesson loads these.
  'lesson-helpers': ['lesson/run-actions', 'simulation/random', 'ui/qr-(code|screen)'],
  // The rest load on demand.
  'diagram-cards': [
    'diagram/cards/(components/controller-list|machines/tag-list|rare-cards)',
    'diagram/(controls/group-key|overlays/name-tag-layer)',
  ],
  'diagram-overlays': [
    'diagram/canvas/bands/band-layer',
    'diagram/overlays/(endpoint-marks|reference-layer|scheduling/pod-placement|scheduling/pod-scheduling)',
  ],
  'editor-parts': [
    'manifest-editor/(apply/add-on-offer|command-bar|code/plain-file-editor|program/deploy-bar|run-file)',
  ],
  'editor-requests': ['manifest-editor/(apply/apply-batch|examples-dialog|file-notice|moved-line|serve-request)'],
  'figure-parts': ['embed/(frame/open-in-application|playback/misspelled-focus)'],
  'lesson-bars': ['lessons/(exam/exam-notice|player/concealed-bar|player/status-bar)'],
  legend: ['diagram/controls/legend(-signs)?'],
  menus: ['app/layout/view-menu-popup', 'explain/add/add-popup', 'timeline/time-menu'],
  notices: ['app/notices/(no-effect|runaway)-notice', 'bridge/restart-notice', 'share/exercise-notice'],
  'other-captions': ['explain/(moment-caption|past-caption|record-caption|result-caption)'],
  'panel-texts': ['i18n/panels/(add|files|time-actions|trace)'],
  'picture-parts': ['picture/(clip-range|faces|paint-svg|settle-picture)', 'i18n/panels/picture-errors'],
  'run-parts': [
    'app/runs/(open-dropped|recover-files)',
    'bridge/rebuild-past',
    'sessions/(read-session-file|size-notices|storage/migrate-set-aside)',
  ],
  'script-helpers': [
    'lesson/(command-limit|step-timing|talk/note-cards|user-objects|without-generated-names)',
    'lessons/talk/run-trial',
  ],
  sheet: ['drawing/(kit/draw-shapes|sheet|svg)'],
  'state-helpers': [
    'bridge/files/share-run',
    'recording/(credentials|credential-fields)',
    'i18n/panels/file-lists',
    'state/(downloads|files/with-drafts|input/describe-images)',
    'views/rehearsal/play-clip',
    'ui/(diff-text|record-row|size-text)',
  ],
  students: ['lessons/student/student-(button|choice|dialog)'],
  'traffic-parts': ['views/traffic/(client-dialogs|concealed-traffic|request-dialog)'],
  'view-kit': ['drawing/flow/flow', 'views/kit/grow-from-selection'],
  waits: ['explain/(node-outage|scale-down-wait|wait-button)'],
}
