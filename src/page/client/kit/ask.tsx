import { render } from 'preact'
import { AskDialog, type Question } from './dialog.tsx'

/** Asks in a dialog from within an action, and returns whether the answer is yes. */
export function askInDialog(question: Omit<Question, 'onYes' | 'onClose'>): Promise<boolean> {
  const place = document.body.appendChild(document.createElement('div'))
  return new Promise((resolve) => {
    const close = (): void => {
      resolve(false)
      render(null, place)
      place.remove()
    }
    render(<AskDialog {...question} onYes={() => resolve(true)} onClose={close} />, place)
  })
}
