export type ZipEntry = Readonly<{
  name: string
  pieces: Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>
}>

/** Packs files as fast as the archive is read, and holds one piece at a time. */
export async function* zipOf(entries: AsyncIterable<ZipEntry>): AsyncGenerator<Uint8Array> {
  const { Zip, ZipDeflate } = await import('fflate')
  const packed: Uint8Array[] = []
  const zip = new Zip((error, chunk) => {
    if (error) throw error
    packed.push(chunk)
  })
  for await (const { name, pieces } of entries) {
    const file = new ZipDeflate(name, { level: 1 })
    // A file of Unix, as `unzip` garbles accents in the names of DOS.
    file.os = 3
    file.attrs = 0o100644 << 16
    zip.add(file)
    for await (const piece of pieces) {
      file.push(typeof piece === 'string' ? Buffer.from(piece) : piece)
      yield* packed.splice(0)
    }
    file.push(new Uint8Array(), true)
  }
  zip.end()
  yield* packed
}
