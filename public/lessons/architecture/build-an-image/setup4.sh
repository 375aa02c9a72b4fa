# The prediction depends on both workers having the first image.
for node in worker-1 worker-2; do ssh -n $node sudo crictl pull registry.example.com/menu:1 || true; done
