import { type Ack, roughSize } from '@keeper/proto/wire'
import { limits } from '../limits.js'

const acksPerFrame = 64

export function* framesOf(acks: readonly Ack[]): Generator<Ack[]> {
  let [frame, bytes]: [Ack[], number] = [[], 0]
  for (const ack of acks) {
    const size = roughSize(ack)
    if (frame.length === acksPerFrame || (frame.length > 0 && bytes + size > limits.sentFrameBytes)) {
      yield frame
      frame = []
      bytes = 0
    }
    frame.push(ack)
    bytes += size
  }
  if (frame.length > 0) yield frame
}
