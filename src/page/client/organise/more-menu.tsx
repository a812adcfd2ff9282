import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { t } from './texts.ts'

/**
 * A page's rare acts, as links and buttons, for its `.page-head`. Closing it hides only those, so that an act's dialog and
 * its outcome stay in sight. `label` takes the place of "More".
 */
export function MoreMenu({
  label,
  children,
}: {
  label?: JSX.Element
  children: ComponentChildren
}): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const opener = useRef<HTMLButtonElement>(null)
  const menu = useRef<HTMLDivElement>(null)
  const close = (): void => {
    opener.current?.focus()
    setOpen(false)
  }
  useLayoutEffect(() => {
    if (!isOpen) return
    const closeOutside = ({ target }: Event): void => {
      if (target !== opener.current && !menu.current?.contains(target as Node)) setOpen(false)
    }
    const closeOnEscape = ({ key }: KeyboardEvent): void => {
      if (key === 'Escape') close()
    }
    for (const type of ['pointerdown', 'focusin']) addEventListener(type, closeOutside)
    addEventListener('keydown', closeOnEscape)
    return () => {
      for (const type of ['pointerdown', 'focusin']) removeEventListener(type, closeOutside)
      removeEventListener('keydown', closeOnEscape)
    }
  }, [isOpen])
  return (
    <>
      <button type="button" ref={opener} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {label ?? (
          <>
            {t('more')} <span aria-hidden="true">▾</span>
          </>
        )}
      </button>
      <div
        ref={menu}
        class={isOpen ? 'more-menu open' : 'more-menu'}
        onClickCapture={() => isOpen && close()}
      >
        {children}
      </div>
    </>
  )
}
