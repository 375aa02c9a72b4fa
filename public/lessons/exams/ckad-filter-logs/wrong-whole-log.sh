kubectl -n {{NS}} logs importer > /opt/answers/errors.log
