processes=$(kubectl exec shop -- ps -e | tail -n +2)
[ "$(wc -l <<<"$processes")" = 2 ]
check 'Only the shop and ps run'
grep -Eq '^ *1 .*shop' <<<"$processes"
check 'The shop is process 1'
