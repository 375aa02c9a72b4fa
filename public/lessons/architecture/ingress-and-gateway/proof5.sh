failed=$(for _ in $(seq 100); do curl -s shop.example; done | grep -c unhealthy)
((failed >= 2 && failed <= 22)); happened 0
((failed >= 35)); happened 1
((failed == 0)); happened 2
[ "$FAILURE_CAUSES" = http-error ]
check "Only version 3 fails: $FAILURE_CAUSES"
