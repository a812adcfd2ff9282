import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { TextField } from './strip.tsx'
import { words } from './words.ts'

const pauseMs = 700

type TypedFieldProps = {
  id: string
  label: string
  stored: string
  limit: number
  isLong?: boolean
  onSave: (value: string) => void
}

/** A field that saves after each short pause in typing. Other people's changes appear while the user is not typing. */
export function TypedField({ stored, onSave, ...field }: TypedFieldProps): JSX.Element {
  const [typed, type] = useState<string | null>(null)
  const latest = useRef({ typed, onSave })
  latest.current = { typed, onSave }
  const isUnsaved = typed !== null && typed.trim() !== stored
  useEffect(() => {
    if (!isUnsaved) return
    const timer = setTimeout(() => latest.current.onSave(typed), pauseMs)
    return () => clearTimeout(timer)
  }, [typed])
  // Save the typed text even if the item is closed first.
  useEffect(
    () => () => {
      const { typed: last, onSave: save } = latest.current
      if (last !== null && last.trim() !== storedNow.current) save(last)
    },
    [],
  )
  const storedNow = useRef(stored)
  storedNow.current = stored
  return (
    <div onFocusOut={() => (isUnsaved ? onSave(typed) : type(null))}>
      <TextField {...field} value={typed ?? stored} onWrite={type} />
      {/* The line keeps its height; otherwise a click that blurs the field would miss its target below. */}
      <p class="hint">{typed === null ? '\u00a0' : isUnsaved ? words.saving : words.saved}</p>
    </div>
  )
}
