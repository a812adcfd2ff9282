import type { JSX } from 'preact'
import type { Pen } from './board.tsx'
import { widths } from './entries.ts'
import { t } from './texts.ts'

/** The formats for saving a picture, by file extension. */
export type Format = 'png' | 'svg'

const formats: readonly Format[] = ['png', 'svg']

type ToolsProps = {
  pen: Pen
  onPen: (pen: Pen) => void
  /** Each action is null while it is unavailable. */
  undo: (() => void) | null
  redo: (() => void) | null
  clear: (() => void) | null
  save: ((format: Format) => void) | null
}

const colorNames = (['ink', 'red', 'orange', 'green', 'blue', 'violet'] as const).map((key) =>
  t(`colors.${key}`),
)
const widthNames = (['fine', 'medium', 'broad'] as const).map((key) => t(`widths.${key}`))

export function Tools({ pen, onPen, undo, redo, clear, save }: ToolsProps): JSX.Element {
  return (
    <div class="tools" role="group" aria-label={t('tools')}>
      <fieldset>
        <legend>{t('color')}</legend>
        <div class="choices">
          {colorNames.map((name, color) => (
            <input
              key={name}
              type="radio"
              name="color"
              class={`swatch pen-${color}`}
              aria-label={name}
              title={name}
              checked={pen.color === color}
              onChange={() => onPen({ ...pen, color })}
            />
          ))}
        </div>
      </fieldset>
      <fieldset>
        <legend>{t('width')}</legend>
        <div class="choices">
          {widths.map((width, index) => (
            <input
              key={width}
              type="radio"
              name="width"
              class={`nib nib-${index}`}
              aria-label={widthNames[index]}
              title={widthNames[index]}
              checked={pen.width === width}
              onChange={() => onPen({ ...pen, width })}
            />
          ))}
        </div>
      </fieldset>
      <div class="row">
        <button type="button" aria-disabled={undo === null} onClick={() => undo?.()}>
          {t('undo')}
        </button>
        <button type="button" aria-disabled={redo === null} onClick={() => redo?.()}>
          {t('redo')}
        </button>
        <button type="button" aria-disabled={clear === null} onClick={() => clear?.()}>
          {t('clear')}
        </button>
      </div>
      <div class="row" role="group" aria-labelledby="save">
        <span id="save" class="caption">
          {t('save')}
        </span>
        {formats.map((format) => (
          <button
            key={format}
            type="button"
            aria-label={t('saveAs', { format: format.toUpperCase() })}
            aria-disabled={save === null}
            onClick={() => save?.(format)}
          >
            {format.toUpperCase()}
          </button>
        ))}
      </div>
    </div>
  )
}
