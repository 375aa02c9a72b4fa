kubectl -n {{NS}} logs importer | grep ERROR > /opt/answers/errors.log
