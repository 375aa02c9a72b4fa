set -e
cd
openssl genrsa -out "$PERSON.key" 2048
openssl req -new -key "$PERSON.key" -subj "/CN=$PERSON" -out "$PERSON.csr"
