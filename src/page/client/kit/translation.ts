import { options } from 'preact'

// A browser that translates a page replaces its text nodes by its own, or spreads a sentence over them. Preact goes on
// writing to the nodes that it made, so the page would keep an old title, or say "Vote Yes" and cast No. Therefore an
// element whose own children change is written afresh, which the browser then translates. The build runs this in every page.

/** Preact's node, by the short names that it keeps from release to release: DOM node, children and parent. */
type Drawn = { type: unknown; props: unknown; __e: Element | Text; __k?: (Drawn | null)[]; __?: Drawn }

const hooks = options as unknown as {
  diffed?: (drawn: Drawn) => void
  __c?: (root: Drawn, queue: unknown) => void
}
const { diffed, __c: committed } = hooks

/** What Preact last put into each element: its nodes, and their texts. */
const contents = new WeakMap<Node, unknown[]>()
const touched: Drawn[] = []

const isElement = ({ type }: Drawn): boolean => typeof type === 'string'

const elementAround = ({ __: parent }: Drawn): Drawn | undefined =>
  parent && (isElement(parent) ? parent : elementAround(parent))

/** The elements and texts directly inside, whichever components have made them. */
const childrenOf = ({ __k: children }: Drawn): Drawn[] =>
  (children ?? []).flatMap((child) =>
    typeof child?.type === 'function' ? childrenOf(child) : child?.__e ? child : [],
  )

function rewrite(element: Drawn): void {
  const { __e: parent } = element
  const children = childrenOf(element)
  const own = new Set<Node>(children.map(({ __e }) => __e))
  for (const node of Array.from(parent.childNodes)) if (!own.has(node)) node.remove()
  // What is in its place is not moved, since it would lose the focus.
  let next = parent.firstChild
  for (const { type, props, __e: node } of children) {
    if (!type && node.nodeValue !== String(props)) node.nodeValue = String(props)
    if (node === next) next = next.nextSibling
    else parent.insertBefore(node, next)
  }
  // A translator may also have put a copy in the place of the element itself.
  const around = elementAround(element)
  if (around && !parent.isConnected) rewrite(around)
}

function rewriteIfChanged(element: Drawn): void {
  const before = contents.get(element.__e)
  const now = childrenOf(element).flatMap(({ type, props, __e }) => [__e, type ?? props])
  contents.set(element.__e, now)
  if (before && (before.length !== now.length || before.some((one, at) => one !== now[at]))) rewrite(element)
}

hooks.diffed = (drawn) => {
  if (isElement(drawn)) touched.push(drawn)
  diffed?.(drawn)
}

hooks.__c = (root, queue) => {
  // A component that is drawn by itself changes the element around it.
  for (const element of [...touched.splice(0), elementAround(root)])
    if (element?.__e) rewriteIfChanged(element)
  committed?.(root, queue)
}
