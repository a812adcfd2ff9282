import { mayLeaveForms } from '../kit/leave-warning.ts'
import { replaceAddress } from '../kit/tab.ts'

/** Only Back and Forward lead to an entry of the history that has this mark. */
const visited = { isVisited: true }
const isVisited = (): boolean => (history.state as typeof visited | null)?.isVisited === true
const markVisited = (): void => void replaceAddress(location.href, { ...history.state, ...visited })

/** Calls back when another section is to be shown. A link, Back and Forward ask first if that would lose something. */
export function followSections(onMoved: () => void): void {
  markVisited()
  addEventListener('click', (event) => {
    // A form's own "Cancel" needs no question.
    const isToSection = (event.target as Element).closest('a[href^="#"]:not(form .foot a)') !== null
    if (isToSection && !event.defaultPrevented && !mayLeaveForms()) event.preventDefault()
  })
  addEventListener('hashchange', ({ oldURL }) => {
    if (isVisited() && !mayLeaveForms()) return history.pushState(visited, '', oldURL)
    markVisited()
    onMoved()
  })
}
