import type { ComponentChildren, JSX } from 'preact'

function icon(drawing: ComponentChildren): () => JSX.Element {
  return () => (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true" focusable="false">
      {drawing}
    </svg>
  )
}

export const Bell = /* @__PURE__ */ icon(
  <path d="M6 16.5V11a6 6 0 0 1 12 0v5.5l1.5 1.5h-15zM10 20.5a2.2 2.2 0 0 0 4 0" />,
)
export const BellOff = /* @__PURE__ */ icon(
  <path d="M8 6.6A6 6 0 0 1 18 11v4M6 9.8v6.7L4.5 18H17M10 20.5a2.2 2.2 0 0 0 4 0M4 4l16 16" />,
)
export const Speech = /* @__PURE__ */ icon(<path d="M4 5h16v11h-9l-4.5 4v-4H4zM8 9h8M8 12h5" />)
export const SpeechOff = /* @__PURE__ */ icon(<path d="M9 5h11v11h-2M15 16h-4l-4.5 4v-4H4V5h1M4 4l16 16" />)
export const Door = /* @__PURE__ */ icon(<path d="M13 4H5v16h8M10 12h10M16.5 8.5 20 12l-3.5 3.5" />)
export const Bars = /* @__PURE__ */ icon(<path d="M4 7h16M4 12h16M4 17h16" />)
export const Up = /* @__PURE__ */ icon(<path d="m6 14.5 6-6 6 6" />)
export const Down = /* @__PURE__ */ icon(<path d="m6 9.5 6 6 6-6" />)
export const Cross = /* @__PURE__ */ icon(<path d="m6.5 6.5 11 11m0-11-11 11" />)
export const Check = /* @__PURE__ */ icon(<path d="m5 12.5 4.5 4.5L19 7.5" />)
export const Bin = /* @__PURE__ */ icon(<path d="M5 7h14M10 4h4M7 7l1 13h8l1-13M10.5 11v5.5M13.5 11v5.5" />)
export const Pen = /* @__PURE__ */ icon(<path d="m5 19 .8-3.8L16.5 4.5l3 3L8.8 18.2zM14 7l3 3" />)
