pods=$(for i in $(seq 12); do curl -sS localhost:8080; done | grep -o 'shop-[a-z0-9]*-[a-z0-9]*' | sort -u | wc -l)
[ "$pods" -gt 1 ]; happened 0
[ "$pods" = 1 ]; happened 1
[ "$pods" = 0 ]; happened 2
