import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useErrorBoundary } from 'preact/hooks'
import { t } from './talk/texts.ts'

type ContainedProps = {
  children: ComponentChildren
  /** What takes their place if they fail; otherwise a notice does. */
  instead?: ComponentChildren
  /** They are tried again when this changes. */
  until?: unknown
}

/** Lets a part of a page fail alone. Without it, an error in drawing any part leaves the ballot undrawn too. */
export function Contained({ children, instead, until }: ContainedProps): JSX.Element {
  const [error, retry] = useErrorBoundary((caught) => console.error(caught))
  useEffect(() => {
    if (error) retry()
  }, [until])
  if (!error) return <>{children}</>
  return (
    <>
      {instead ?? (
        <p class="trouble failed">
          {t('failed')}
          <button type="button" class="link" onClick={retry}>
            {t('tryNow')}
          </button>
        </p>
      )}
    </>
  )
}
