import { existsSync } from 'node:fs'
import { suite } from 'node:test'
import { fileURLToPath } from 'node:url'

// Pages use the device's font, so what fits depends on it. DejaVu Sans is unusually wide, and Noto Sans unusually tall.

export type Font = {
  family: string
  /** Why tests in this font are skipped, or false. */
  missing: string | false
  /** The variables that make it a browser's system font. Where it is missing, the machine chooses. */
  env: Record<string, string>
}

function debianFont(family: string, name: string, file: string): Font {
  if (!existsSync(`/usr/share/fonts/truetype/${name}/${file}`))
    return { family, missing: `there is no ${family} here (package fonts-${name}-core of Debian)`, env: {} }
  const folder = fileURLToPath(new URL('fonts', import.meta.url))
  return {
    family,
    missing: false,
    env: { FONTCONFIG_PATH: folder, FONTCONFIG_FILE: `${folder}/${name}.conf` },
  }
}

/** Browsers have this font unless a test asks for another. */
export const dejaVu = debianFont('DejaVu Sans', 'dejavu', 'DejaVuSans.ttf')
export const noto = debianFont('Noto Sans', 'noto', 'NotoSans-Regular.ttf')

/** Declares a suite about layout once for each font. */
export function suiteInEachFont(
  name: string,
  { skip }: { skip: string | false },
  declare: (font: Font) => Promise<void>,
): void {
  for (const font of [dejaVu, noto])
    suite(`${name}, with ${font.family}`, { skip: skip || font.missing }, () => declare(font))
}
