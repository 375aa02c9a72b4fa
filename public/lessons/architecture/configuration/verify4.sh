did 'read secrets default/(payment|\*)' && did 'ok \S+ .*base64.*'
check 'You have tried to read API_KEY' 'API_KEY 읽어 보기'
