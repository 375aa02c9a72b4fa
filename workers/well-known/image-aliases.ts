/** The repository that a former name or a well-known mirror stands for. */
export function canonicalRepository(repository: string): string {
  return repository
    .replace(/^(k8s\.gcr\.io|(gcr\.io|registry\.aliyuncs\.com)\/google_containers)\//, 'registry.k8s.io/')
    .replace(/^registry\.k8s\.io\/coredns$/, '$&/coredns')
    .replace('gcr.io/google_samples/', 'gcr.io/google-samples/')
    .replace('public.ecr.aws/nginx/nginx', 'docker.io/library/nginx')
    .replace(/^(public\.ecr\.aws\/docker|mirror\.gcr\.io)\/library\//, 'docker.io/library/')
}
