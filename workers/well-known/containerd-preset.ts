/** The /etc/containerd/config.toml of a preset node. containerd recognizes it without loading a TOML parser. */
export const presetContainerdConfig = `version = 3

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
  runtime_type = 'io.containerd.runc.v2'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = true
`
