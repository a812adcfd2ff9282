import type { JSX } from 'preact'
import { useFieldText } from '../kit/field-text.ts'
import { maxName, type Picture } from './entries.ts'
import { t } from './texts.ts'

type NamesProps = {
  picture: Picture
  /** The reader's own name, '' for none; null if they may not draw. */
  own: string | null
  isShown: boolean
  onShow: (show: boolean) => void
  onName: (name: string) => void
}

/** Controls to show the strokes' authors, and to set one's own name. */
export function NamesView({ picture, own, isShown, onShow, onName }: NamesProps): JSX.Element {
  return (
    <div class="names">
      <label class="choice">
        <input
          type="checkbox"
          checked={isShown}
          onChange={({ currentTarget }) => onShow(currentTarget.checked)}
        />
        {t('showNames')}
      </label>
      {isShown && <Drawers picture={picture} />}
      {isShown && own !== null && <OwnName own={own} onName={onName} />}
    </div>
  )
}

/** Lists the authors of the visible strokes with their counts. Anonymous authors are combined. */
function Drawers({ picture }: Pick<NamesProps, 'picture'>): JSX.Element | null {
  const counts = new Map<string, number>()
  for (const { by } of picture.strokes) {
    const name = picture.names.get(by) ?? ''
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  if (counts.size === 0) return null
  return (
    <ul>
      {Array.from(counts, ([name, strokes]) => (
        <li key={name}>
          {name === '' ? <i>{t('nameless')}</i> : <bdi>{name}</bdi>}: {t('strokes', { strokes })}
        </li>
      ))}
    </ul>
  )
}

function OwnName({ own, onName }: { own: string; onName: (name: string) => void }): JSX.Element {
  const [name, setName] = useFieldText(own)
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        onName(name)
      }}
    >
      <label for="own-name">{t('ownName')}</label>
      <div class="row">
        <input
          id="own-name"
          type="text"
          autocomplete="name"
          maxLength={maxName}
          value={name}
          aria-describedby="own-name-hint"
          onInput={({ currentTarget }) => setName(currentTarget.value)}
        />
        <button type="submit">{t('useName')}</button>
      </div>
      <p id="own-name-hint" class="hint">
        {t('ownNameHint')}
      </p>
    </form>
  )
}
