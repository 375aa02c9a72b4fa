kubectl -n ops describe role,rolebinding reader
{{#FAULT=group}}kubectl -n ops patch role reader --type=json -p '[{"op":"replace","path":"/rules/0/apiGroups/0","value":"apps"}]'{{/FAULT}}{{#FAULT=subject}}kubectl -n ops patch rolebinding reader --type=json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"ops"}]'{{/FAULT}}
