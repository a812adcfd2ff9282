/** Size of one piece of a response. A client that reads less within -requesttimeout counts as gone. */
export const pieceBytes = 16 * 1024

const encoder = new TextEncoder()

/**
 * Streams `pieces` as a response body with backpressure, in chunks of up to 16 KiB; `onRead` is called for
 * each. The generator is closed if the client disconnects. If it throws, `onError` must close the connection.
 */
export function streamOf(
  pieces: AsyncGenerator<string | Uint8Array>,
  { onRead, onError }: { onRead: () => void; onError: (error: unknown) => void },
): ReadableStream<Uint8Array> {
  let rest: Uint8Array = new Uint8Array()
  return new ReadableStream(
    {
      async pull(controller) {
        onRead()
        try {
          while (rest.length === 0) {
            const { done, value } = await pieces.next()
            if (done) return controller.close()
            rest = typeof value === 'string' ? encoder.encode(value) : value
          }
        } catch (error) {
          onError(error)
          return controller.close()
        }
        controller.enqueue(rest.subarray(0, pieceBytes))
        rest = rest.subarray(pieceBytes)
      },
      async cancel() {
        await pieces.return(undefined)
      },
    },
    // Nothing is read until it is requested, which a HEAD request never does.
    { highWaterMark: 0 },
  )
}
