// A save names the texts that its sender has seen, so that it erases no others. Pages import this file.

/** For each field, the stamp of the text that is to be replaced. The texts themselves might not fit into a frame. */
export type BaseStamps = Readonly<Record<string, number>>

type Fields = Readonly<Record<string, unknown>>

/** FNV-1a. It guards against accidents only: a sender may as well leave the base out. */
function stampOf(stored: unknown): number {
  const bytes = new TextEncoder().encode(typeof stored === 'string' ? stored : '')
  return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5)
}

const textFields = (sent: Fields): string[] =>
  Object.keys(sent).filter((field) => typeof sent[field] === 'string')

/** The fields, with the stamps of the texts in `seen` that they replace. */
export const withBase = <Sent extends Fields>(sent: Sent, seen: Fields): Sent & { base: BaseStamps } => ({
  ...sent,
  base: Object.fromEntries(textFields(sent).map((field) => [field, stampOf(seen[field])])),
})

/** Whether a save would replace a text that its sender has not seen. A field without a stamp replaces any. */
export const erasesUnseen = (sent: Fields, stored: Fields, base: BaseStamps = {}): boolean =>
  textFields(sent).some(
    (field) => field in base && sent[field] !== stored[field] && base[field] !== stampOf(stored[field]),
  )

/** For a form that is saved whole: one stamp of all that it replaces. */
export const formStamp = (stored: readonly unknown[]): number => stampOf(JSON.stringify(stored))
