kubectl -n {{NS}} logs -l run=importer | grep ERROR > /opt/answers/errors.log
