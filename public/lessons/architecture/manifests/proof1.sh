lines=$(wc -l < stored.yaml)
[ "$lines" -gt 80 ] && [ "$lines" -lt 135 ]
check 'The pod has about 100 lines'
