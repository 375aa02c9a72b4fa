did 'read secrets default/(payment|\*)' && did 'ok \S+ (base64 (-d|--decode)|.*(base64decode|@base64d).*)'
check 'You have tried to read the key' '키를 읽어 보기'
