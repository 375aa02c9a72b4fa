times=($(kubectl get pods -l job-name=refunds --sort-by=.metadata.creationTimestamp -o jsonpath='{range .items[*]}{.metadata.creationTimestamp} {..terminated.finishedAt} {end}'))
first=$(($(date -d "${times[2]}" +%s) - $(date -d "${times[1]}" +%s)))
second=$(($(date -d "${times[4]}" +%s) - $(date -d "${times[3]}" +%s)))
((first >= 9 && first <= 12 && second >= 19 && second <= 22))
check "The Job waits 10 and 20 seconds: $first, $second"
