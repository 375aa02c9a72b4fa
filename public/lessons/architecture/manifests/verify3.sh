did 'read pods \S+ \S+ (app==?shop,env==?test|env==?test,app==?shop)'
check 'You try the selector' '셀렉터를 써 보기'
