/**
 * The page colors derived from an accent, as `#rrggbb`. `main` is the primary button's color, `onMain` its
 * label's.
 */
export type Accent = Readonly<{ accent: string; soft: string; on: string; main: string; onMain: string }>

/** An accent's colors in light and in dark mode. */
export type Accents = Readonly<{ light: Accent; dark: Accent }>

/** WCAG 2.2's minimum contrast for text of any size (1.4.3). */
export const minContrast = 4.5

/**
 * The backgrounds of an accent (src/page/client/kit/style/tokens.css), and the color mixed in to make it readable
 * on them.
 */
export const schemes = {
  light: {
    paper: '#f6f4ef',
    card: '#fffefb',
    ink: '#1c2320',
    danger: '#a3201c',
    toward: '#000000',
    on: '#ffffff',
    softness: 0.12,
  },
  dark: {
    paper: '#121614',
    card: '#1a201d',
    ink: '#e9ebe5',
    danger: '#ff9c92',
    toward: '#ffffff',
    on: '#0c1a15',
    softness: 0.15,
  },
} as const

/** Colors closer than this look the same unless they are side by side. */
export const minDifference = 0.12

const steps = 100

/**
 * Adapts a custom accent color to light and dark mode. It is darkened or lightened as needed until text in it
 * and on it has a contrast of 4.5:1. If it resembles the danger color, primary buttons use the text color
 * instead.
 *
 * @param color `#rrggbb`
 */
export function accentsOf(color: string): Accents {
  return { light: fit(color, schemes.light), dark: fit(color, schemes.dark) }
}

function fit(color: string, scheme: (typeof schemes)[keyof typeof schemes]): Accent {
  for (let step = 0; ; step++) {
    const accent = mix(color, scheme.toward, step / steps)
    const soft = mix(scheme.card, accent, scheme.softness)
    const readable = [scheme.paper, scheme.card, soft, scheme.on].every(
      (other) => contrast(accent, other) >= minContrast,
    )
    // The last step is pure black or white, which is readable on any of these backgrounds.
    if (!readable && step < steps) continue
    const isAlarming = difference(accent, scheme.danger) < minDifference
    const [main, onMain] = isAlarming ? [scheme.ink, scheme.paper] : [accent, scheme.on]
    return { accent, soft, on: scheme.on, main, onMain }
  }
}

/** The contrast of two colors, from 1 to 21 (WCAG 2.2, "contrast ratio"). */
export function contrast(one: string, other: string): number {
  const [light = 0, dark = 0] = [luminance(one), luminance(other)].sort((a, b) => b - a)
  return (light + 0.05) / (dark + 0.05)
}

/** How different two colors look, from 0 to about 1: their distance in Oklab (CSS Color 4, 9.2 and 12.1). */
export function difference(one: string, other: string): number {
  const [a, b] = [oklab(one), oklab(other)]
  return Math.hypot(...a.map((part, index) => part - (b[index] ?? 0)))
}

function oklab(color: string): number[] {
  const [red = 0, green = 0, blue = 0] = linear(color)
  const long = Math.cbrt(0.4122214708 * red + 0.5363325363 * green + 0.0514459929 * blue)
  const medium = Math.cbrt(0.2119034982 * red + 0.6806995451 * green + 0.1073969566 * blue)
  const short = Math.cbrt(0.0883024619 * red + 0.2817188376 * green + 0.6299787005 * blue)
  return [
    0.2104542553 * long + 0.793617785 * medium - 0.0040720468 * short,
    1.9779984951 * long - 2.428592205 * medium + 0.4505937099 * short,
    0.0259040371 * long + 0.7827717662 * medium - 0.808675766 * short,
  ]
}

/** Converts sRGB channels to linear light. */
const linear = (color: string): number[] =>
  channels(color).map((channel) => {
    const part = channel / 255
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
  })

/** WCAG 2.2, "relative luminance". */
function luminance(color: string): number {
  const [red = 0, green = 0, blue = 0] = linear(color)
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

function mix(one: string, other: string, part: number): string {
  const others = channels(other)
  const mixed = channels(one).map((channel, index) =>
    Math.round(channel + ((others[index] ?? 0) - channel) * part),
  )
  return `#${mixed.map((channel) => channel.toString(16).padStart(2, '0')).join('')}`
}

const channels = (color: string): number[] =>
  [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16))
