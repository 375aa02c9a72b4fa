kubectl -n {{NS}} logs -l run=importer --tail=-1 | awk '/ERROR/' | tee /opt/answers/errors.log
