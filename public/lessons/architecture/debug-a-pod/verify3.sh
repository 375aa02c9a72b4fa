did 'read events (default/)?\*(?!.*\.name=(?!report\b))'
check 'You read the events' '이벤트 읽기'
# Only the start of a long listing is observed.
fact report "$(field pod/report '.status.conditions[*].message')"
