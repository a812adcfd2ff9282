import type { RecordHead } from '../../store/record.ts'

/** This limit in code points leaves room for the suffix within a file name's 255 bytes, in any script. */
const maxName = 50

/** A name that is safe on any file system: no reserved characters, and no leading or trailing dot. It can be empty. */
export function safeFileName(name: string): string {
  const allowed = name.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}<>:"/\\|?*]+/gu, ' ').replaceAll(/\s+/gu, ' ')
  const short = Array.from(allowed).slice(0, maxName).join('')
  return short.replaceAll(/^[\s.]+|[\s.]+$/gu, '')
}

/** The base name of a record's files and printouts, such as `General assembly 2026-03-14`. */
export function baseName({
  meeting,
  name,
  day,
  opened,
  scheduled,
}: Pick<RecordHead, 'meeting' | 'name' | 'day' | 'opened' | 'scheduled'>): string {
  const tidy = safeFileName(name)
  return `${tidy === '' ? `Meeting ${meeting}` : tidy} ${(day ?? opened ?? scheduled).slice(0, 10)}`
}
