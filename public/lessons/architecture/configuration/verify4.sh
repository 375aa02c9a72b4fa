did 'read secrets default/(payment|\*)' && did 'ok \S+ (base64 (-d|--decode)|.*(base64decode|@base64d).*)' && { did 'ok \S+ kubectl .*API_KEY.*' || ! did 'ok \S+ kubectl .*\.data\.[A-Za-z].*'; }
check 'You have tried to read API_KEY' 'API_KEY 읽어 보기'
