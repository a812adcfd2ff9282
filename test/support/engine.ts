import { until } from './until.ts'

/** One window of a browser that playwright cannot drive: firefox.ts and webkit.ts. */
export type Engine = {
  goto: (url: string) => Promise<void>
  /** Evaluates an expression in the page. The value must be a string, a number or a boolean. */
  evaluate: (expression: string) => Promise<unknown>
  clickAt: (x: number, y: number) => Promise<void>
  resize: (size: { width: number; height: number }) => Promise<void>
  /** Waits for a second tab, does this in it, and closes it. */
  inNewTab: (look: () => Promise<void>) => Promise<void>
  /** A PNG in Base64. */
  screenshot: () => Promise<string>
  close: () => Promise<void>
}

/** What it takes to open a page, read it and press on it. */
export type Window = Pick<Engine, 'goto' | 'evaluate' | 'clickAt'>

/** A click as WebDriver describes it, in its classic form and in BiDi. */
export const clicking = (x: number, y: number): object[] => [
  {
    type: 'pointer',
    id: 'mouse',
    actions: [
      { type: 'pointerMove', x, y },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ],
  },
]

/** Runs in the page. Gives the middle of the control whose first line is this text, once nothing loads or covers it. */
const middleOf = `(text) => {
  const control = [...document.querySelectorAll('button, a, label')].find((one) =>
    one.getClientRects().length > 0 && one.innerText.trim().split('\\n')[0] === text && !one.matches(':disabled, [aria-disabled=true]'))
  if (!control || document.querySelector('[aria-busy=true]')) return ''
  const box = control.getClientRects()[0]
  const middle = [box.x + box.width / 2, box.y + box.height / 2].map(Math.round)
  return control.contains(document.elementFromPoint(...middle)) ? middle.join() : ''
}`

/** Runs in the page. Notes whether the next click misses the control with this text. */
const noteMiss = `(text) => {
  window.hasMissed = false
  const note = ({ target }) => {
    window.hasMissed = target.closest('button, a, label')?.innerText.trim().split('\\n')[0] !== text
  }
  addEventListener('click', note, { capture: true, once: true })
  return true
}`

/** Waits until an expression is truthy in the page, which may be loading meanwhile. A failure says what the page shows. */
async function waitFor(engine: Window, what: string, expression: string): Promise<string> {
  let value: unknown
  try {
    await until(
      what,
      async () => Boolean((value = await engine.evaluate(expression).catch(() => ''))),
      20_000,
    )
  } catch (cause) {
    throw new Error(`${what}, in: ${String(await engine.evaluate('document.body.innerText'))}`, { cause })
  }
  return String(value)
}

/** Clicks a control once, where it is, without scrolling. */
export async function press(engine: Window, text: string): Promise<void> {
  const middle = await waitFor(engine, `"${text}" is in sight`, `(${middleOf})(${JSON.stringify(text)})`)
  const [x = 0, y = 0] = middle.split(',').map(Number)
  await engine.evaluate(`(${noteMiss})(${JSON.stringify(text)})`)
  await engine.clickAt(x, y)
  // A page that is being left cannot answer.
  if ((await engine.evaluate('window.hasMissed === true').catch(() => false)) === true)
    throw new Error(`"${text}" moved or was covered under the press`)
}

export async function shows(engine: Window, text: string): Promise<void> {
  await waitFor(engine, `"${text}" is shown`, `document.body.innerText.includes(${JSON.stringify(text)})`)
}
