export const relations = {
  title: '관계',
  nothing: '오브젝트의 소유 관계, 연결된 서비스, 실행 중인 노드를 보여 줍니다.',
  nothingHint: '다이어그램이나 표에서 파드, 디플로이먼트, 서비스, 노드를 선택하세요.',
  alone: '소유자, 종속 오브젝트, 연결된 서비스가 없습니다.',
  list: '관계 목록',
  more: (n: number) => `외 ${n}개`,
  card: (kind: string, name: string, state: string) => (state === '' ? `${kind} ${name}` : `${kind} ${name}: ${state}`),
  endpoints: (n: number) => `엔드포인트 ${n}개`,
  key: { owns: '소유', leads: '연결', runs: '실행 위치' },
  sentence: {
    owns: (from: string, to: string) => `소유: ${from} → ${to}`,
    leads: (from: string, to: string) => `연결: ${from} → ${to}`,
    runs: (from: string, to: string) => `실행 위치: ${from} → ${to}`,
  },
  zoomIn: '확대',
  zoomOut: '축소',
  fit: '화면에 맞추기',
}
