/** Like FindStatusCondition in apimachinery/pkg/api/meta, for any kind's type of condition. */
export function findCondition<Condition extends { readonly type?: string }>(
  status: { readonly conditions?: readonly Condition[] | undefined } | undefined,
  type: Condition['type'],
): Condition | undefined {
  return status?.conditions?.find((condition) => condition.type === type)
}
