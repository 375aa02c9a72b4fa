./etcdctl get ships/1 | grep -q cargo
check 'You overwrite the key' '키 덮어쓰기'
did 'ok \S+ etcdctl(?=.* (ships/1|--prefix)( |$)) .*--rev\S*'
check 'You read an earlier revision' '이전 리비전 읽기'
for revision in $(./etcdctl get ships/1 -w json | jq '.kvs[0] | .create_revision, .mod_revision - 1'); do
  fact revision "$revision" "$(./etcdctl get ships/1 --rev="$revision" --print-value-only)"
done
