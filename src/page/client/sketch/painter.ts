import { colors, sheet, type Point, type Stroke } from './entries.ts'
import { beginOnSheet, placeLabels } from './labels.ts'
import { tracePath } from './path.ts'
import type { Pointer } from './client.ts'

const pointerRadius = 16
const trailWidth = 6

type Overlay = { own: Stroke | null; pen: Point | null; others: ReadonlyMap<string, Pointer> }

/** The names for strokes and pointers, by author id. It is empty if names are hidden. */
export type Names = ReadonlyMap<string, string>

/** The colors to paint with: pens, the sheet, and what is written on it. */
export type Palette = { pens: readonly string[]; card: string; ink: string; font: string }

/** Height of a name's letters on the screen, in CSS pixels. */
const nameSize = 13

/** Paints on three stacked canvases: permanent strokes, moving things, and the strokes' name labels. */
export class Painter {
  readonly #still: HTMLCanvasElement
  readonly #moving: HTMLCanvasElement
  readonly #labels: HTMLCanvasElement
  #palette: Palette = { pens: [], card: '', ink: '', font: '' }
  /** The font size of names, in the sheet's units. */
  #nameSize = nameSize
  #strokes: readonly Stroke[] = []
  /** The strokes on the canvas, in order. */
  #painted: readonly Stroke[] = []
  #names: Names = new Map()
  #labelsAreDue = false
  #overlay: Overlay = { own: null, pen: null, others: new Map() }
  /** Other people's strokes in progress, shown until the complete stroke arrives. */
  readonly #trails = new Map<string, { drawing: number; points: Point[] }>()
  #frame: number | null = null

  constructor(still: HTMLCanvasElement, moving: HTMLCanvasElement, labels: HTMLCanvasElement) {
    this.#still = still
    this.#moving = moving
    this.#labels = labels
  }

  /** Call this after the size or the colors change. */
  fit(): void {
    this.#palette = paletteOf(this.#still, 'pen')
    for (const canvas of [this.#still, this.#moving, this.#labels]) {
      const { width, height } = canvas.getBoundingClientRect()
      this.#nameSize = (nameSize * sheet.width) / Math.max(1, width)
      canvas.width = Math.round(width * devicePixelRatio)
      canvas.height = Math.round(height * devicePixelRatio)
    }
    this.#painted = []
    this.#labelsAreDue = true
    this.#paint()
  }

  showStrokes(strokes: readonly Stroke[]): void {
    if (strokes === this.#strokes) return
    this.#strokes = strokes
    this.#labelsAreDue = true
    this.#ask()
  }

  showNames(names: Names): void {
    this.#names = names
    this.#labelsAreDue = true
    this.#ask()
  }

  showOverlay(change: Partial<Overlay>): void {
    this.#overlay = { ...this.#overlay, ...change }
    if (change.others) this.#followTrails(change.others)
    this.#ask()
  }

  #followTrails(others: ReadonlyMap<string, Pointer>): void {
    for (const [name, { drawing }] of this.#trails)
      if (others.get(name)?.drawing !== drawing) this.#trails.delete(name)
    for (const [name, { x, y, drawing }] of others) {
      if (drawing === 0 || x === null || y === null) continue
      const trail = this.#trails.get(name) ?? { drawing, points: [] }
      const last = trail.points.at(-1)
      if (last?.x !== x || last.y !== y) trail.points.push({ x, y })
      this.#trails.set(name, trail)
    }
  }

  #ask(): void {
    this.#frame ??= requestAnimationFrame(() => this.#paint())
  }

  #paint(): void {
    if (this.#frame !== null) cancelAnimationFrame(this.#frame)
    this.#frame = null
    this.#paintStill()
    if (this.#labelsAreDue) this.#paintLabels()
    this.#labelsAreDue = false
    this.#paintMoving()
  }

  /** Paints appended strokes on top. Any other change repaints everything. */
  #paintStill(): void {
    const isMore = this.#painted.every((stroke, index) => stroke === this.#strokes[index])
    const context = contextOf(this.#still, !isMore || this.#painted.length === 0)
    if (!context) return
    for (const stroke of isMore ? this.#strokes.slice(this.#painted.length) : this.#strokes)
      paintStroke(context, this.#palette, stroke)
    this.#painted = this.#strokes
  }

  #paintLabels(): void {
    const context = contextOf(this.#labels, true)
    if (context) paintNames(context, this.#palette, this.#strokes, this.#names, this.#nameSize)
  }

  #paintMoving(): void {
    const context = contextOf(this.#moving, true)
    if (!context) return
    const { own, pen, others } = this.#overlay
    for (const [name, { by, color, x, y }] of others) {
      const trail = this.#trails.get(name)
      context.globalAlpha = 0.6
      if (trail) paintStroke(context, this.#palette, { points: trail.points, color, width: trailWidth })
      context.globalAlpha = 1
      if (x === null || y === null) continue
      this.#paintPointer(context, { x, y }, color, true)
      const text = this.#names.get(by)
      if (text !== undefined) this.#paintPointerName(context, text, { x, y })
    }
    if (own) paintStroke(context, this.#palette, own)
    if (pen) this.#paintPointer(context, pen, own?.color ?? 0, own !== null)
  }

  #paintPointerName(context: CanvasRenderingContext2D, text: string, { x, y }: Point): void {
    const size = this.#nameSize
    context.font = fontOf(this.#palette, size)
    const begin = beginOnSheet(x + 1.5 * pointerRadius, context.measureText(text).width, size)
    paintText(context, this.#palette, text, { x: begin, y: Math.max(size, y - 1.5 * pointerRadius) }, size)
  }

  #paintPointer(context: CanvasRenderingContext2D, { x, y }: Point, color: number, filled: boolean): void {
    context.beginPath()
    context.arc(x, y, pointerRadius, 0, 2 * Math.PI)
    context.lineWidth = 5
    context.strokeStyle = context.fillStyle = this.#palette.pens[color] ?? ''
    context.globalAlpha = 0.35
    if (filled) context.fill()
    context.globalAlpha = 1
    context.stroke()
  }
}

/** The page's colors for the screen (`pen`) or for paper (`ink`). */
export function paletteOf(element: Element, kind: 'pen' | 'ink'): Palette {
  const styles = getComputedStyle(element)
  const value = (name: string): string => styles.getPropertyValue(name)
  const pens = Array.from({ length: colors }, (_, index) => value(`--${kind}-${index}`))
  const font = value('--sans')
  return kind === 'pen'
    ? { pens, font, card: value('--card'), ink: value('--ink') }
    : { pens, font, card: '#fff', ink: pens[0] ?? '' }
}

export function paintStroke(
  context: CanvasRenderingContext2D,
  { pens }: Palette,
  { points, color, width }: Pick<Stroke, 'points' | 'color' | 'width'>,
): void {
  context.strokeStyle = pens[color] ?? ''
  context.lineWidth = width
  context.lineCap = context.lineJoin = 'round'
  context.beginPath()
  tracePath(context, points)
  context.stroke()
}

/** Paints the strokes' name labels; `size` is in the sheet's units. */
export function paintNames(
  context: CanvasRenderingContext2D,
  palette: Palette,
  strokes: readonly Stroke[],
  names: Names,
  size: number,
): void {
  if (names.size === 0) return
  context.font = fontOf(palette, size)
  const measure = (text: string): number => context.measureText(text).width
  for (const { text, at } of placeLabels(strokes, names, { size, measure }))
    paintText(context, palette, text, at, size)
}

export const fontOf = ({ font }: Palette, size: number): string => `600 ${size}px ${font}`

/** Paints text outlined in the sheet's color, so that it is legible on any stroke. */
function paintText(
  context: CanvasRenderingContext2D,
  palette: Palette,
  text: string,
  { x, y }: Point,
  size: number,
): void {
  context.font = fontOf(palette, size)
  context.lineJoin = 'round'
  context.lineWidth = size / 3
  context.strokeStyle = palette.card
  context.strokeText(text, x, y)
  context.fillStyle = palette.ink
  context.fillText(text, x, y)
}

/** Returns a context scaled to the sheet's units. */
function contextOf(canvas: HTMLCanvasElement, clear: boolean): CanvasRenderingContext2D | null {
  const context = canvas.getContext('2d')
  context?.setTransform(canvas.width / sheet.width, 0, 0, canvas.height / sheet.height, 0, 0)
  if (clear) context?.clearRect(0, 0, sheet.width, sheet.height)
  return context
}
