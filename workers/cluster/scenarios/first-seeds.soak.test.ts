import { endTheSameUnder } from '../testing/story.ts'

endTheSameUnder(Array.from({ length: 10 }, (_, index) => 100 + index))
