/** The fields of a `keydown` event that determine its meaning. */
export type Press = Pick<
  KeyboardEvent,
  'key' | 'keyCode' | 'isComposing' | 'shiftKey' | 'ctrlKey' | 'metaKey'
>

/** The value of `keyCode` while an input method handles the key (UI Events, 7.3.1). */
const processedCode = 229

/**
 * Whether an input method uses this key to compose or confirm a word. Safari reports the confirming Enter after the
 * composition has ended, so only `keyCode` reveals it.
 */
export const isOfInputMethod = ({ isComposing, keyCode }: Pick<Press, 'isComposing' | 'keyCode'>): boolean =>
  isComposing || keyCode === processedCode

/**
 * Whether a key press sends the message. Enter sends, and Shift+Enter starts a new line. Touch keyboards cannot hold
 * Shift, so there Enter always starts a line. Ctrl+Enter and Cmd+Enter send everywhere.
 */
export function sends(press: Press, isTouch: boolean): boolean {
  if (press.key !== 'Enter' || isOfInputMethod(press)) return false
  return press.ctrlKey || press.metaKey || (!isTouch && !press.shiftKey)
}
