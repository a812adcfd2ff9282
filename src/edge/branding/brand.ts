import { Buffer } from 'node:buffer'
import { dirname, resolve } from 'node:path'
import type { Context } from 'hono'
import * as v from 'valibot'
import { type Accents, accentsOf } from './accent.ts'
import { decodeJson } from '../files/json-file.ts'
import { LogoError, type LogoType, logoType } from './logo.ts'
import { nearest } from '../text/nearest.ts'
import { printable } from '../text/printable.ts'
import { maxSettingBytes, readBytes } from '../files/read-file.ts'
import { FileError } from '../files/text-file.ts'

/** The association's branding. `logo.url` is a `data:` URL. */
export type Brand = Readonly<{
  name: string
  logo: Readonly<{ url: string; type: LogoType; bytes: number }> | null
  accents: Accents | null
}>

/** The brand is unusable. The message is one line, names the flag and the file, and says what to do. */
export class BrandError extends Error {}

const maxName = 80
const maxFileBytes = 16 * 1024
const names = ['name', 'logo', 'accent']
const example = '{ "name": "Your association", "logo": "logo.svg", "accent": "#175c4c" }'

const fields = v.strictObject({
  name: v.string(),
  logo: v.optional(v.string()),
  accent: v.optional(v.string()),
})

/**
 * Reads the -brand file and the logo that it refers to, and checks that pages can show them.
 *
 * @throws BrandError
 */
export function readBrand(path: string): Brand {
  const refuse = (reason: string): never => {
    throw new BrandError(`-brand: ${path} ${reason}`)
  }
  const given = parseFile(path, refuse)
  return {
    name: given.name,
    logo: given.logo === null ? null : readLogo(resolve(dirname(path), given.logo)),
    accents: given.accent === null ? null : accentsOf(given.accent),
  }
}

type Given = { name: string; logo: string | null; accent: string | null }

function parseFile(path: string, refuse: (reason: string) => never): Given {
  let json: unknown
  try {
    json = decodeJson(readBytes(path, maxFileBytes), { maxBytes: maxFileBytes }).json
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return refuse(
      error.fault === 'unreadable' ? error.message : `${error.message}; it is to be like ${example}`,
    )
  }
  const parsed = v.safeParse(fields, json)
  if (!parsed.success) {
    const [{ path }] = parsed.issues
    const key = path?.[0]?.key
    if (typeof key !== 'string') return refuse(`has to hold one object: like ${example}`)
    if (names.includes(key)) return refuse(`needs text for "${key}": like ${example}`)
    const meant = nearest(key, names)
    return refuse(
      `has ${printable(key.slice(0, 40))}, which it may not: ${meant ? `did you mean "${meant}"?` : `"name", "logo" and "accent" may stand there`}`,
    )
  }
  const { name, logo, accent } = parsed.output
  const [shown, color] = [name.trim(), accent?.trim()]
  if (shown === '' || Array.from(shown).length > maxName || unshowable.test(shown))
    return refuse(`needs a "name" of 1 to ${maxName} characters, on one line`)
  if (logo !== undefined && (logo.trim() === '' || logo.includes('\0')))
    return refuse('has an empty "logo": name a file, relative to this one, or leave it out')
  if (color !== undefined && !/^#(?:[\da-f]{3}|[\da-f]{6})$/i.test(color))
    return refuse(`has the "accent" ${printable(color.slice(0, 40))}: write it as #rrggbb, like "#175c4c"`)
  return { name: shown, logo: logo ?? null, accent: color === undefined ? null : longColor(color) }
}

/** Control characters, lone surrogates, line separators and bidirectional controls. */
const unshowable = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/u

const longColor = (color: string): string =>
  (color.length === 4 ? color.replaceAll(/[\da-f]/gi, '$&$&') : color).toLowerCase()

function readLogo(path: string): Brand['logo'] {
  try {
    const bytes = readBytes(path, maxSettingBytes)
    const type = logoType(bytes)
    return { type, bytes: bytes.length, url: `data:${type};base64,${Buffer.from(bytes).toString('base64')}` }
  } catch (error) {
    if (!(error instanceof LogoError || error instanceof FileError)) throw error
    throw new BrandError(`-brand: the logo ${path} ${error.message}`, { cause: error })
  }
}

/** Describes for the operator what the pages will show. */
export function describeBrand({ name, logo, accents }: Brand): string {
  const picture = logo
    ? `a logo (${logo.type === 'image/png' ? 'PNG' : 'SVG'}, ${(logo.bytes / 1024).toFixed(1)} KiB)`
    : 'no logo'
  const color = accents
    ? `the accent ${accents.light.accent} on light screens and ${accents.dark.accent} on dark ones`
    : "Plenum's own accent"
  return `pages show the name ${printable(name)}, ${picture} and ${color}`
}

const variable = 'brand'

/** Makes the brand available to the request's handlers. */
export function setBrand(c: Context, brand: Brand | null): void {
  c.set(variable, brand)
}

/** The brand for this request; null if none is set. */
export const brandOf = (c: Context): Brand | null => (c.get(variable) as Brand | null | undefined) ?? null

/** The CSS that applies the brand's accent, on screens only; '' if it has no accent. */
export function brandStyle({ accents }: Brand): string {
  if (!accents) return ''
  const { light, dark } = accents
  const colors = ({ accent, soft, on, main, onMain }: typeof light): string =>
    `:root{--accent:${accent};--accent-soft:${soft};--on-accent:${on};--main:${main};--on-main:${onMain}}`
  return `@media screen{${colors(light)}}@media screen and (prefers-color-scheme:dark){${colors(dark)}}`
}
